package io.otedama.signer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.error.NodeException;
import io.otedama.signer.SignerNotice.Kind;
import io.otedama.signer.UnsignedTransaction.Output;
import io.otedama.signer.policy.Reward;
import io.otedama.spi.TxOutPoint;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SignerAlertsTest {
    private GuardedWallet wallet;

    @BeforeEach
    void start(@TempDir Path data) {
        wallet = new GuardedWallet(data).init();
        wallet.divide(Reward.OPENING, wallet.stranger(1), 100_000_000);
    }

    @AfterEach
    void stop() {
        wallet.close();
    }

    @Test
    @Tag(Tags.SLOW)
    void refusalIsReportedOncePerAddressAndDay() {
        refuse(2);
        refuse(2);
        refuse(3);
        assertThat(messages(Kind.REFUSED)).hasSize(2).first().asString().contains(wallet.stranger(2) + "=5000000");

        wallet.clock.advance(Duration.ofDays(1));
        refuse(2);
        assertThat(messages(Kind.REFUSED)).hasSize(3);
    }

    @Test
    void refusedScriptCannotStandInForAnotherSubject() {
        String txid = wallet.sendManually(wallet.utxos.get(1), wallet.stranger(3));
        String payment = wallet.payment(wallet.utxos.get(0), wallet.stranger(2), 1_000)
                .replace(
                        "0020" + PolicyKeys.script(wallet.guard.changeAddress()).substring(4), txid)
                .replace("22" + txid, "20" + txid);
        assertThatThrownBy(() -> wallet.call("signrawtransactionwithwallet", payment))
                .hasMessageContaining(txid);

        wallet.mine(1);
        pass(1);

        assertThat(messages(Kind.UNSIGNED_SEND)).singleElement().asString().contains(txid);
    }

    @Test
    void undividedRewardAndAbsentPoolAreReportedAfterAnHour() {
        String own = wallet.findBlock().txid().toString();
        String upstreams =
                wallet.mineTo(PolicyKeys.script(wallet.income)).txid().toString();
        wallet.mine(6);
        pass(0);
        pass(59);
        assertThat(wallet.notices).isEmpty();

        pass(1);
        pass(1);
        assertThat(messages(Kind.POOL_OFFLINE)).hasSize(1);
        assertThat(messages(Kind.UNDIVIDED))
                .singleElement()
                .asString()
                .contains(own)
                .doesNotContain(upstreams);

        wallet.mine(GuardedWallet.MATURITY);
        pass(0);
        pass(60);
        assertThat(messages(Kind.UNDIVIDED)).last().asString().contains(upstreams);
    }

    @Test
    void checksOfAStandbyDoNotStandInForThePool() {
        pass(59);
        wallet.call("getsignerinfo");
        pass(59);
        assertThat(messages(Kind.POOL_OFFLINE)).isEmpty();

        wallet.call("listunspent", 1, 9_999_999, List.of(), false);
        String income = wallet.call("getwalletinfo").path("income").toString();
        pass(1);

        assertThat(messages(Kind.POOL_OFFLINE)).hasSize(1);
        assertThat(income).contains(wallet.income.canonical());
    }

    @Test
    void poolThatWaitsForTheSignersNodeIsNotOffline() {
        pass(59);
        wallet.server.failCalls("getblockhash", 1, -28, "Loading block index");
        assertThatThrownBy(() -> wallet.call("getblockhash", 0)).hasMessageContaining("Loading");
        pass(59);

        assertThat(messages(Kind.POOL_OFFLINE)).isEmpty();
    }

    @Test
    void dailyReportHasThatDaysTotals() {
        wallet.pay(wallet.utxos.get(0), wallet.stranger(1), 101_000_000);
        wallet.mine(6);

        pass(24 * 60);
        pass(24 * 60);

        assertThat(messages(Kind.DAILY_REPORT)).hasSize(2);
        assertThat(messages(Kind.DAILY_REPORT).get(0))
                .contains("divided 1", "from 1 reward", "sent 1.01", "used 0.0101");
        assertThat(messages(Kind.DAILY_REPORT).get(1)).contains("from 0 reward");
    }

    @Test
    void nodeOutageIsReportedOnlyIfItLasts() {
        wallet.alerts.onFailure(new NodeException("down"));
        assertThat(wallet.notices).isEmpty();

        wallet.clock.advance(Duration.ofHours(1));
        wallet.alerts.onFailure(new NodeException("down"));
        wallet.alerts.onFailure(new NodeException("still down"));
        assertThat(messages(Kind.FAILING)).hasSize(1);
    }

    @Test
    void unsignedSendIsReportedOnceWhateverRestartsAndTimePassUntilItIsFinal() {
        wallet.sendManually(wallet.utxos.get(0), wallet.stranger(2));
        for (int block = 0; block < 7; block++) {
            wallet.mine(1);
            pass(12 * 60);
            wallet.restart();
        }

        assertThat(messages(Kind.UNSIGNED_SEND)).hasSize(1);
    }

    /** The wallet's history omits each of these sends, and only the last one leaves a UTXO. */
    @ParameterizedTest
    @ValueSource(strings = {"unspent", "locked", "spent as change", "sent away"})
    void feeOfASendWithOnlyChangeIsReported(String change) {
        String burn = sendAsChange(wallet.utxos.get(0), 1_000_000);
        TxOutPoint rest = new TxOutPoint(Hash256.ofDisplay(burn), 0);
        switch (change) {
            case "locked" -> wallet.daemon.call("lockunspent", false, List.of(Map.of("txid", burn, "vout", 0)));
            case "spent as change" -> sendAsChange(rest, 999_000);
            case "sent away" -> send(rest, wallet.stranger(2), 999_000);
            default -> {}
        }
        for (int block = 0; block < 7; block++) {
            wallet.mine(1);
            pass(1);
            wallet.restart();
        }

        assertThat(messages(Kind.UNSIGNED_SEND))
                .hasSize(change.equals("sent away") ? 2 : 1)
                .anyMatch(message -> message.contains("coins to itself") && message.contains(burn));
    }

    @Test
    void unconfirmedSendDoesNotHideOneWithOnlyChange() {
        String burn = sendAsChange(wallet.utxos.get(0), 1_000_000);
        wallet.mine(1);
        var unused = sendAsChange(new TxOutPoint(Hash256.ofDisplay(burn), 0), 999_000);

        pass(1);

        assertThat(messages(Kind.UNSIGNED_SEND)).singleElement().asString().contains(burn);
    }

    @Test
    void sendWithOnlyChangeIsNotReportedIfItsFeeIsOrdinaryOrItPrecedesTheSigner(@TempDir Path data) {
        wallet.close();
        wallet = new GuardedWallet(data);
        var unused = sendAsChange(wallet.utxos.get(0), 1_000_000);
        wallet.mine(1);
        wallet.init();
        unused = sendAsChange(wallet.utxos.get(1), wallet.reward() - 1_000);

        wallet.mine(1);
        pass(1);

        assertThat(messages(Kind.UNSIGNED_SEND)).isEmpty();
    }

    private String sendAsChange(TxOutPoint input, long amount) {
        return send(
                input,
                Address.parse(wallet.daemon.call("getrawchangeaddress").asText(), wallet.chain.network()),
                amount);
    }

    private String send(TxOutPoint input, Address payee, long amount) {
        String unsigned = Transactions.unsigned(List.of(input), List.of(new Output(PolicyKeys.script(payee), amount)));
        return wallet.daemon
                .call("sendrawtransaction", wallet.daemon.sign("signrawtransactionwithwallet", Hex.decode(unsigned)))
                .asText();
    }

    @Test
    void restartsNeitherRepeatNorPostponeALastingAlarm() {
        wallet.findBlock();
        wallet.mine(6);
        pass(0);
        for (int minutes : new int[] {40, 20, 0, 60, 60}) {
            wallet.restart();
            refuse(2);
            pass(minutes);

            assertThat(messages(Kind.REFUSED)).hasSize(1);
            assertThat(messages(Kind.UNDIVIDED)).hasSize(minutes == 40 ? 0 : 1);
            assertThat(messages(Kind.POOL_OFFLINE)).hasSize(minutes == 40 ? 0 : 1);
        }
    }

    @Test
    void nodeOutageIsReportedOnceAcrossRestarts() {
        for (int i = 0; i < 5; i++) {
            wallet.clock.advance(Duration.ofMinutes(40));
            wallet.alerts.onFailure(new NodeException("down"));
            wallet.alerts.onTick();
            wallet.restart();
        }

        assertThat(messages(Kind.FAILING)).hasSize(1);
    }

    @Test
    void failureIsReportedAgainOnlyIfARestartHadEndedIt() {
        for (int i = 0; i < 2; i++) {
            wallet.alerts.onFailure(new IllegalStateException("outdated"));
            wallet.restart();
        }
        assertThat(messages(Kind.FAILING)).hasSize(1);

        pass(1);
        wallet.alerts.onFailure(new IllegalStateException("outdated"));
        assertThat(messages(Kind.FAILING)).hasSize(2);
    }

    @Test
    void dailyReportSurvivesARestart() {
        pass(23 * 60);
        wallet.restart();
        pass(60);
        wallet.restart();
        pass(1);

        assertThat(messages(Kind.DAILY_REPORT)).singleElement().asString().contains("from 1 reward");
    }

    @Test
    void poolMayHaveReturnedWhileTheSignerWasDown() {
        pass(59);
        wallet.clock.advance(Duration.ofHours(5));
        wallet.restart();
        pass(59);
        assertThat(wallet.notices).isEmpty();

        pass(1);
        wallet.clock.advance(Duration.ofHours(5));
        wallet.restart();
        pass(60);
        assertThat(messages(Kind.POOL_OFFLINE)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "{}", "{\"runMillis\":"})
    void unusableAlertFileSilencesNothing(String content) throws IOException {
        Files.writeString(wallet.config.data().resolve("alerts.json"), content);
        Files.createDirectories(wallet.config.data().resolve("alerts.json.part/prevents-writing"));
        wallet.restart();
        refuse(2);
        refuse(2);

        assertThat(messages(Kind.REFUSED)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void foreignSpendOfASignedInputIsReported(boolean isSignatureClosed) {
        List<Output> outputs = List.of(
                new Output(PolicyKeys.script(wallet.stranger(1)), 1_000),
                new Output(PolicyKeys.script(wallet.guard.changeAddress()), 2 * wallet.reward() - 11_000));
        wallet.call("signrawtransactionwithwallet", Transactions.unsigned(wallet.utxos.subList(0, 2), outputs));
        if (isSignatureClosed) {
            wallet.pay(wallet.utxos.get(1), wallet.stranger(1), 1_000);
            wallet.mine(6);
            assertThat(wallet.status().openAnchors()).isEmpty();
        }

        String txid = wallet.sendManually(wallet.utxos.get(0), wallet.stranger(2));
        wallet.mine(1);
        pass(1);

        assertThat(messages(Kind.UNSIGNED_SEND)).singleElement().asString().contains(txid);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void foreignFeeBumpIsReportedOnlyBeyondTheDailyLimit(int excess) {
        wallet.sign(wallet.utxos.get(0), wallet.stranger(1), 1_000);
        byte[] version = Hex.decode(
                wallet.payment(wallet.utxos.get(0), wallet.stranger(1), 1_000, GuardedWallet.LIMIT + excess));
        wallet.daemon.call("sendrawtransaction", wallet.daemon.sign("signrawtransactionwithwallet", version), 0);
        wallet.mine(1);
        pass(1);

        assertThat(messages(Kind.UNSIGNED_SEND)).hasSize(excess);
    }

    private void refuse(int payee) {
        assertThatThrownBy(() -> wallet.sign(wallet.utxos.get(0), wallet.stranger(payee), 5_000_000))
                .hasMessageContaining("does not cover");
    }

    private void pass(int minutes) {
        wallet.clock.advance(Duration.ofMinutes(minutes));
        wallet.alerts.onRewardsDue(wallet.guard.rewardsDue());
        wallet.alerts.onTick();
    }

    private List<String> messages(Kind kind) {
        return wallet.notices.stream()
                .filter(notice -> notice.kind() == kind)
                .map(SignerNotice::message)
                .toList();
    }
}
