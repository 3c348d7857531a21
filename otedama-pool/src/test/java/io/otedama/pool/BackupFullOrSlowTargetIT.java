package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.spi.RecordType;
import io.otedama.testkit.Tags;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A pool's bucket rejects uploads because it is full, or takes long for each. */
@Tag(Tags.LONG)
class BackupFullOrSlowTargetIT extends BackupThroughProxy {
    private final BackupFeedConsumer feed = new BackupFeedConsumer();
    private BackupHost pool;

    @BeforeEach
    void startPool() throws Exception {
        pool = hostOnS3("data", "automatic");
        pool.startProcess();
        pool.awaitBackup();
    }

    @Test
    void payoutsWaitWhileTargetIsFull() throws Exception {
        proxy.observe((request, isResponse) -> {
            if (!isResponse && request.startsWith("PUT ")) { // MinIO's error
                throw new BackupProxy.ErrorResponse(
                        "507 Insufficient Storage",
                        "XMinioStorageFull",
                        "Storage backend has reached its minimum free drive threshold.");
            }
        });
        chain.mineShares(pool, alice, 2);
        chain.generate(1);
        pool.awaitHealth("PAYMENTS_AWAIT_BACKUP", "BACKUP_BEHIND", "the storage is full", "Free some space");
        chain.mineShares(pool, bob, 2);
        chain.generate(1);
        assertThat(chain.received(alice)).isZero();
        assertThat(pool.count(RecordType.PAYMENT_INTENT)).isZero();

        proxy.observe(BackupProxy.PASS);
        feed.awaitPaidOnce(pool, chain, alice, bob);
        pool.awaitHealthy();
        assertRestoreOwesNothing();
    }

    /** Nine seconds outlast a payment's permit, and twelve also a request's wait. */
    @Test
    void payoutsAreMadeOnceWhileEveryUploadIsSlow() throws Exception {
        CountDownLatch recovered = new CountDownLatch(1);
        delayUploads(9, recovered);
        chain.mineUntilPaid(pool, alice);
        delayUploads(12, recovered);
        chain.mineUntilPaid(pool, bob);

        recovered.countDown();
        feed.awaitPaidOnce(pool, chain, alice, bob);
        assertThat(pool.count(RecordType.PAYMENT_INTENT)).isEqualTo(2);
        assertRestoreOwesNothing();
    }

    private void delayUploads(int seconds, CountDownLatch recovered) {
        proxy.observe((request, isResponse) -> {
            if (!isResponse && request.startsWith("PUT ")) {
                var unused = recovered.await(seconds, TimeUnit.SECONDS);
            }
        });
    }

    private void assertRestoreOwesNothing() throws Exception {
        pool.loseDisk();
        pool.restore();
        assertThat(pool.count(RecordType.SHARE)).isEqualTo(4);
        for (String address : new String[] {alice, bob}) {
            assertThat(pool.balance(address, "payable")).isZero();
            assertThat(pool.balance(address, "paid")).isEqualTo(chain.received(address));
        }
    }
}
