package io.otedama.signer;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Address;
import io.otedama.chain.Hex;
import io.otedama.signer.SignerNotice.Kind;
import io.otedama.signer.policy.Reward;
import io.otedama.signer.policy.SignerPolicy;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A lost, damaged or outdated file never leads to a signature in silence. */
class SignerLogTest {
    @TempDir
    Path data;

    private GuardedWallet wallet;
    private Address eve;

    @BeforeEach
    void start() {
        wallet = new GuardedWallet(data);
        eve = wallet.stranger(1);
    }

    @AfterEach
    void stop() {
        wallet.close();
    }

    @Test
    void openingBalanceIncludesImmatureCoinsWhichAreNoRewardsOfTheirOwn() {
        wallet.findBlock();
        wallet.init().mine(GuardedWallet.MATURITY);

        assertThat(wallet.status().undivided()).containsOnly(entry(Reward.OPENING, 4 * wallet.reward()));
    }

    @Test
    void initWaitsForPendingSendsAndNeverOverwrites() {
        String pending = wallet.sendManually(wallet.utxos.get(1), eve);
        assertThatThrownBy(wallet::init).hasMessageContaining(pending);
        wallet.mine(1);
        wallet.init();

        assertThatThrownBy(wallet::init).hasMessageContaining("is never overwritten");
        assertThat(sign()).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            not on bitcoin-regtest | getblockhash      | "00"
            syncing                | getblockchaininfo | {"headers":20,"blocks":13}
            rescanning             | getwalletinfo     | {"scanning":{"progress":0.5}}
            encrypted              | getwalletinfo     | {"unlocked_until":0}
            no private keys        | getwalletinfo     | {"private_keys_enabled":false}
            income address         | getaddressinfo    | {"ismine":false}
            """)
    void initRejectsAnUnusableWallet(String reason, String method, String response) {
        wallet.server.fakeAnswers(method, 1, response);

        assertThatThrownBy(wallet::init).hasMessageContaining(reason);
        assertThat(wallet.file()).doesNotExist();
    }

    @Test
    void lostFileStopsTheRunningSignerAndItsRestart() throws IOException {
        Files.delete(wallet.init().file());

        assertSignsNothing("does not exist");
        assertThatThrownBy(wallet::restart).hasMessageContaining("does not exist");
    }

    @Test
    void olderCopyIsDetectedWhileRunningAndAfterARestart() throws IOException {
        byte[] copy = Files.readAllBytes(wallet.init().file());
        wallet.divide(Reward.OPENING, wallet.stranger(2), 1);

        Files.write(wallet.file(), copy);

        assertSignsNothing("shorter");
        wallet.restart();
        assertSignsNothing("0 of the signer's 1 decisions");
        assertThatThrownBy(() -> wallet.divide(Reward.OPENING, eve, 1)).hasMessageContaining("outdated");
        assertThatThrownBy(() -> Signer.allow(wallet.config, "x", List.of(entry(eve, 1L)), null))
                .hasMessageContaining("outdated");
    }

    @Test
    @Tag(Tags.SLOW)
    void fileOfAnEarlierInitIsOutdated() throws IOException {
        Path earlier = Files.move(wallet.init().file(), data.resolve("earlier"));
        wallet.init();

        Files.move(earlier, wallet.file(), StandardCopyOption.REPLACE_EXISTING);
        wallet.restart();

        assertSignsNothing("another signer");
    }

    @Test
    void olderCopyOfTheWholeHostIsDetectedByAForgottenPayment() throws IOException {
        byte[] copy = Files.readAllBytes(wallet.init().file());
        String txid = wallet.pay(wallet.utxos.get(1), eve, 1_000);

        Files.write(wallet.file(), copy);
        String id =
                new SignerLog(data, wallet.clock).locked(SignerPolicy::origin).id();
        new DecisionMark(wallet.daemon, wallet.config.network()).set(id, 0);
        wallet.restart();

        assertSignsNothing("lacks the signature of payment " + txid);
    }

    @Test
    void operatorsSendThatLooksLikeAPaymentNeedsTheirConfirmation() {
        byte[] withdrawal = Hex.decode(wallet.init().payment(wallet.utxos.get(1), eve, 1_000));
        String txid = wallet.daemon
                .call("sendrawtransaction", wallet.daemon.sign("signrawtransactionwithwallet", withdrawal))
                .asText();
        Address change = wallet.guard.changeAddress();
        Signer.allow(wallet.config, "another send", List.of(entry(change, 1L)), null);

        assertSignsNothing("you sent it from the wallet and named that address");

        Signer.allow(wallet.config, txid, List.of(entry(change, 1L)), null);
        assertThat(sign()).isNotEmpty();
        wallet.restart();
        assertThat(sign()).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource({"^02,01", "00fdffffff,00feffffff", "00000000$,01000000"})
    void sendThatNoSignerWouldSignIsNoForgottenPayment(String field, String value) {
        byte[] withdrawal = Hex.decode(
                wallet.init().payment(wallet.utxos.get(1), eve, 1_000).replaceFirst(field, value));
        wallet.daemon.call("sendrawtransaction", wallet.daemon.sign("signrawtransactionwithwallet", withdrawal));
        wallet.mine(1);

        assertThat(sign()).isNotEmpty();
        assertThat(wallet.notices).extracting(SignerNotice::kind).containsExactly(Kind.UNSIGNED_SEND);
    }

    /** A second lock within one process would throw. */
    @Test
    void statusTakesNoLockAndLeavesALineThatIsBeingWritten() throws IOException {
        wallet.init().divide(Reward.OPENING, eve, 5);
        Files.writeString(wallet.file(), "0badc0de", StandardOpenOption.APPEND);
        try (FileChannel writer = FileChannel.open(wallet.file(), StandardOpenOption.WRITE)) {
            writer.lock();

            assertThat(Signer.status(wallet.config).allowances()).containsOnly(entry(eve.toString(), 5L));
        }
        assertThat(wallet.file()).content().endsWith("0badc0de");
    }

    @Test
    void unknownEventWithAValidChecksumAsksForTheNewerVersion() throws IOException {
        List<String> lines = Files.readAllLines(wallet.init().file());
        String content = "2027-01-05T10:00:00Z Future {}";
        CRC32C crc = new CRC32C();
        crc.update((lines.get(lines.size() - 1).substring(0, 8) + content).getBytes(StandardCharsets.UTF_8));
        Files.writeString(wallet.file(), "%08x %s\n".formatted(crc.getValue(), content), StandardOpenOption.APPEND);

        assertThatThrownBy(() -> Signer.status(wallet.config))
                .hasMessageContainingAll("newer version", "line 4", "Future")
                .hasMessageNotContainingAny("damaged", "signer init");
    }

    @Test
    void chainIsReadFromTheFirstEventAlone() throws IOException {
        Files.writeString(wallet.init().file(), "damage\n", StandardOpenOption.APPEND);

        assertThat(Signer.chainOf(data)).isEqualTo("bitcoin-regtest");
        assertThatThrownBy(() -> Signer.status(wallet.config)).hasMessageContaining("damaged in line 4");
    }

    @Test
    void lockReadsOnlyTheTailUnlessAReplayedLineWasTakenBack() throws IOException {
        wallet.init();
        SignerLog command = new SignerLog(data, wallet.clock);
        SignerPolicy replayed = command.replay();
        byte[] before = Files.readAllBytes(wallet.file());
        wallet.divide(Reward.OPENING, eve, 5);
        assertThat(command.<SignerPolicy>locked(policy -> policy)).isSameAs(replayed);
        assertThat(replayed.decisions()).isOne();

        SignerLog early = new SignerLog(data, wallet.clock);
        assertThat(early.replay().decisions()).isOne();
        Files.write(wallet.file(), before);
        assertThat(early.locked(SignerPolicy::decisions)).isZero();
    }

    @Test
    void signatureIsWithheldUntilTheWalletHasMarkedIt() {
        wallet.init().server.failCalls("setlabel", 2, -4, "disk full");

        assertThatThrownBy(this::sign).hasMessageContaining("disk full");
        assertThatThrownBy(this::sign).hasMessageContaining("disk full");
        assertThat(sign()).isNotEmpty();
    }

    @Test
    @Tag(Tags.SLOW)
    void everyFlippedByteTruncationAndMissingLineIsDetected() throws IOException {
        wallet.init();
        sign();
        byte[] intact = Files.readAllBytes(wallet.file());
        String text = Files.readString(wallet.file());
        List<byte[]> damaged = new ArrayList<>();
        text.lines().forEach(line -> damaged.add(text.replace(line + "\n", "").getBytes(StandardCharsets.UTF_8)));
        for (int i = 0; i < intact.length; i++) {
            byte[] flipped = intact.clone();
            flipped[i] ^= (byte) (1 << (i % 8));
            damaged.add(flipped);
            damaged.add(Arrays.copyOf(intact, i));
        }

        for (byte[] content : damaged) {
            Files.write(wallet.file(), content);
            assertThatThrownBy(() -> {
                        wallet.restart();
                        sign();
                    })
                    .hasMessageContaining("Nothing is signed");
        }
    }

    @Test
    void interruptedWriteIsDiscarded() throws IOException {
        Files.writeString(wallet.init().file(), "0badc0de " + "x".repeat(100_000), StandardOpenOption.APPEND);

        wallet.restart();
        sign();

        assertThat(wallet.status().openAnchors()).containsExactly(wallet.utxos.get(0));
        assertThat(wallet.file()).content().endsWith("}\n");
    }

    /** The file has every event of its release, and must open in all later releases. */
    @Test
    void opensFormat1() throws IOException {
        try (InputStream stored = getClass().getResourceAsStream("format-1.txt")) {
            Files.copy(stored, wallet.file());
        }

        SignerStatus status = Signer.status(wallet.config);

        assertThat(status.allowances())
                .containsOnly(
                        entry(eve.toString(), 50_000L), entry(wallet.stranger(2).toString(), 10_000L));
        assertThat(status.budget()).isEqualTo(GuardedWallet.LIMIT - 9_000);
        assertThat(status.exposure()).isEqualTo(GuardedWallet.FEE);
        assertThat(status.undivided()).containsOnlyKeys(Reward.OPENING);
    }

    private String sign() {
        return wallet.sign(wallet.utxos.get(0), eve, 1_000);
    }

    private void assertSignsNothing(String reason) {
        assertThatThrownBy(this::sign).hasMessageStartingWith("503").hasMessageContaining(reason);
        assertThat(wallet.notices)
                .anyMatch(notice ->
                        notice.kind() == Kind.FAILING && notice.message().contains(reason));
    }
}
