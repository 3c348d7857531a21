package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Network;
import io.otedama.spi.RecordType;
import io.otedama.testkit.Tags;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A pool that shares an upstream's payments loses its disk before it has paid them out. */
@Tag(Tags.LONG)
class BackupUpstreamReceiptsIT extends BackupOnLitecoin {
    /** More than the confirmations of a payment, so that the receipts mature one by one. */
    private static final int BLOCKS_BETWEEN_RECEIPTS = 10;

    private BackupHost pool;

    @Test
    void receiptIsSharedOnceWhetherOrNotItsRecordWasUploaded() throws Exception {
        String paysTo = chain.callPoolWallet("getnewaddress").asText();
        startPool(paysTo);
        // The first job may precede the node's template, and its work would then count for a later block.
        chain.generate(1);
        chain.mineShares(pool, alice, 3);
        chain.mineShares(pool, bob, 1);
        long first = chain.reward(chain.generateTo(paysTo));
        chain.generate(BLOCKS_BETWEEN_RECEIPTS);
        long second = chain.reward(chain.generateTo(paysTo));

        chain.generate(Network.COINBASE_MATURITY - BLOCKS_BETWEEN_RECEIPTS);
        awaitPayable(first);
        pool.awaitBackup();
        pool.loseDisk();
        pool.restore();
        assertThat(pool.count(RecordType.RECEIPT)).isOne();
        pool.startProcess();
        awaitPaid(first);

        pool.awaitBackup();
        unmountTarget();
        chain.generate(BLOCKS_BETWEEN_RECEIPTS);
        awaitPayable(second);
        pool.loseDisk();
        mountTarget();
        pool.restore();
        assertThat(pool.count(RecordType.RECEIPT)).isOne();
        pool.startThread();
        awaitPaid(first + second);

        assertThat(pool.run("ledger", "earnings")).contains("receipts=2 unassigned=0");
        pool.run("ledger", "verify");
        pool.awaitHealthy();
    }

    private void startPool(String paysTo) throws Exception {
        BackupHost upstream = track(new BackupHost(directory.resolve("upstream"), chain.mining()));
        upstream.startThread();
        // Without an address of its own, the pool has only the upstream's work.
        pool = host(
                "data",
                chain.paying("held").replaceFirst("address: .*\n", "") + """
                payout: "pplns:fee=0%%"
                upstreams:
                - {name: hub, url: "stratum+tcp://127.0.0.1:%d", user: %s, paysTo: %2$s, pays: blocks}
                """.formatted(upstream.stratumPort(), paysTo));
        pool.startProcess();
    }

    private void awaitPayable(long receipt) {
        await().pollInterval(BackupHost.POLL)
                .untilAsserted(() -> assertThat(pool.balance(bob, "payable")).isEqualTo(receipt / 4));
    }

    /** Approves payouts until the miners have received their parts of the receipts, and are owed nothing more. */
    private void awaitPaid(long receipts) throws IOException {
        await().pollInterval(BackupHost.POLL).untilAsserted(() -> {
            chain.confirmPayments();
            pool.admin("POST", "payout/approve", "{}").requireSuccess();
            assertThat(pool.balance(bob, "paid")).isEqualTo(receipts / 4);
        });
        assertThat(chain.received(alice)).isEqualTo(receipts / 4 * 3);
        assertThat(chain.received(bob)).isEqualTo(receipts / 4);
        assertThat(pool.balance(alice, "payable") + pool.balance(bob, "payable"))
                .isZero();
    }
}
