package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.spi.RecordType;
import io.otedama.testkit.Tags;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A pool loses its disk and its wallet, whose backup is older than its payments. */
@Tag(Tags.LONG)
class BackupOldWalletIT extends BackupOnLitecoin {
    private final BackupFeedConsumer feed = new BackupFeedConsumer();

    @Test
    void nobodyIsPaidTwiceAndPayoutsResume() throws Exception {
        Path oldWallet = directory.resolve("wallet.dat");
        chain.callPoolWallet("backupwallet", oldWallet.toString());
        BackupHost pool = host("data", chain.paying("automatic") + BackupChain.FUNDED_FPPS);
        pool.startProcess();
        chain.mineUntilPaid(pool, alice);
        chain.mineUntilPaid(pool, bob);
        chain.mineUntilPaid(pool, alice);
        assertThat(chain.hasUnconfirmedPayment()).isTrue();
        pool.loseDisk();

        chain.replacePoolWallet(oldWallet);
        chain.callPoolWallet("keypoolrefill", 20);
        chain.callPoolWallet("rescanblockchain");
        pool.restore();
        pool.startThread();
        chain.mineUntilPaid(pool, bob);

        feed.awaitPaidOnce(pool, chain, alice, bob);
        assertThat(pool.count(RecordType.PAYMENT_INTENT)).isEqualTo(4);
        pool.run("ledger", "verify");
        pool.awaitHealthy();
    }
}
