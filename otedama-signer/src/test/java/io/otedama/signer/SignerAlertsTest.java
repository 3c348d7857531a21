package io.otedama.signer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.error.NodeException;
import io.otedama.signer.SignerNotice.Kind;
import io.otedama.signer.policy.Reward;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
