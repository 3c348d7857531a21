package io.otedama.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Hex;
import io.otedama.error.WalletException;
import io.otedama.spi.FeeRate;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.PreparedTransaction;
import io.otedama.spi.TransactionPlan;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.Wallet;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Failed attempts must not drain the keypool: a wallet restored from a backup only looks that far ahead. */
class ChangeAddressTest {
    @TempDir
    private Path directory;

    private RegtestDaemon daemon;

    @BeforeEach
    void start() {
        daemon = new RegtestDaemon(directory.resolve("chain"), RegtestDaemon.PASSPHRASE);
    }

    @AfterEach
    void stop() {
        daemon.close();
    }

    private TransactionPlan plan(long maxFee) {
        List<PaymentOutput> outputs = List.of(new PaymentOutput(daemon.stranger(), 700_000));
        return new TransactionPlan(outputs, FeeRate.fixed(2_000), FeePayer.WALLET, maxFee);
    }

    private int keypool() {
        return daemon.call("getwalletinfo").path("keypoolsize").asInt();
    }

    private static String change(PreparedTransaction transaction) {
        return Hex.encode(
                PaymentTransaction.parse(transaction.raw()).outputs().get(1).script());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "getrawchangeaddress", "getaddressinfo validateaddress"})
    void repeatedFailedAttemptsConsumeOnlyOneKey(String forbidden) {
        int before = keypool();
        daemon.server().forbid(Set.of(forbidden.split(" ")));
        try (CoreWallet withoutPassphrase = daemon.builder().build()) {
            for (int i = 0; i < 5; i++) {
                assertThatThrownBy(() -> withoutPassphrase.prepare(plan(1))).isInstanceOf(WalletException.class);
                assertThatThrownBy(() -> withoutPassphrase.prepare(plan(100_000)))
                        .isInstanceOf(WalletException.class);
            }
        }
        assertThat(keypool()).isEqualTo(before - 1);
    }

    @Test
    void theAddressChangesOnceATransactionPaysIt() {
        Wallet wallet = daemon.wallet();
        PreparedTransaction discarded = wallet.prepare(plan(100_000));
        wallet.unlock(discarded.inputs());
        PreparedTransaction sent = wallet.prepare(plan(100_000));
        assertThat(change(sent)).isEqualTo(change(discarded));
        wallet.broadcast(sent.raw(), sent.txid());
        assertThat(change(wallet.prepare(plan(100_000)))).isNotEqualTo(change(sent));
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "false", "null"})
    void theNextProcessReusesTheAddressOnlyIfTheWalletOwnsIt(String isMine) {
        Path file = directory.resolve("change");
        int before = keypool();
        daemon.server().forbid(Set.of("validateaddress"));
        for (int process = 0; process < 2; process++) {
            daemon.server().fakeAnswers("getaddressinfo", 1, "{\"ismine\":" + isMine + "}");
            try (CoreWallet wallet = daemon.builder().changeAddressFile(file).build()) {
                assertThatThrownBy(() -> wallet.prepare(plan(1))).isInstanceOf(WalletException.class);
            }
        }
        assertThat(before - keypool()).isEqualTo(isMine.equals("true") ? 1 : 2);
    }
}
