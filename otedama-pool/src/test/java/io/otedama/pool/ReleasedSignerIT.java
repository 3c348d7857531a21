package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.embed.Otedama;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A signer and its pool continue in the middle of a payment that release ff3b92f57 signed. */
class ReleasedSignerIT extends ReleasedDirectories {
    @Test
    void budgetAllowancesAndOpenSignatureAreAsTheReleaseLeftThem() throws IOException {
        try (ReleasedPools pools = new ReleasedPools(SIGNER, directory)) {
            pools.writeSignerSettings();

            assertThat(pools.run("signer status --config signer.yaml"))
                    .zipSatisfy(
                            pools.released.values("signer status"),
                            (line, released) -> assertThat(line).startsWith(released));
            assertThat(pools.run("signer allow " + BOB + "=500 --reference agreed --config signer.yaml"))
                    .containsExactly("signer: allowed=0");
        }
    }

    /** Bob's balance is far above the daily limit, so only the stored divisions let the signer pay it. */
    @Test
    @Tag(Tags.SLOW)
    void openPaymentConfirmsAndAStoredAllowanceIsPaid() throws Exception {
        try (ReleasedPools pools = new ReleasedPools(SIGNER, directory)) {
            try (CommandThread signer =
                            CommandThread.start("signer", "run", "--config=" + pools.writeSignerSettings());
                    Otedama pool = pools.pplnsPool("pool")
                            .wallet("signer://" + signer.awaitLine("signer: listening on "))
                            .walletKey(pools.root.resolve("signer/wallet.key"))
                            .payments(ReleasedPools.ON_REQUEST.withThresholds(Map.of(BOB, 1_000_000L)))
                            .start()) {
                pools.confirmPayments(pool);
                pools.payAndConfirm(pool);
            }

            assertThat(pools.run("ledger verify --data pool").get(0)).startsWith("ledger: equal");
            assertThat(balances(pools.root.resolve("pool")))
                    .isEqualTo(balances(pools.released.value("ledger after paying Bob")));
        }
    }
}
