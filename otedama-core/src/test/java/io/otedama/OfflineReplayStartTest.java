package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.payment.PaymentPolicy;
import io.otedama.spi.BootRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.JobRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.RecordView;
import io.otedama.testkit.FakeWallet;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.InMemoryLedgerStore;
import io.otedama.testkit.PlainJob;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Offline commands read the journal from the newest snapshot onwards, and little else. */
class OfflineReplayStartTest {
    private static final Network CHAIN = Network.BITCOIN_REGTEST;
    private static final String ALICE = "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9";
    private static final String RESERVE = "pool:reserve";

    /** The number of trailing records that payments scan for the newest job. */
    private static final int LAST_RECORDS = 1_000;

    private final FaultyJournal journal = new FaultyJournal();
    private final InMemoryLedgerStore snapshots = new InMemoryLedgerStore();
    private final ByteBuffer bytes = ByteBuffer.allocate(4_096).order(ByteOrder.LITTLE_ENDIAN);

    /** Credits both accounts the same amount before and after the snapshot. */
    @BeforeEach
    void fund() {
        for (int start = 0; start <= LAST_RECORDS; start++) {
            append(new BootRecord().encode(bytes, 0, start, CHAIN.genesis(), "rig"));
        }
        creditBoth();
        long last = journal.durableSequence();
        try (Accounting accounting = new Accounting(journal);
                JournalCursor records = journal.readFrom(1)) {
            while (records.next()) {
                accounting.apply(records.record());
            }
            byte[] state = accounting.state();
            snapshots.save(new LedgerSnapshot(
                    last,
                    accounting.stateFormat(),
                    accounting.poolName(),
                    accounting.genesis(),
                    LedgerSnapshot.digest(state),
                    last + 1,
                    last + 1,
                    state));
        }
        creditBoth();
        append(new JobRecord().encode(bytes, 0, new PlainJob(1, Hash256.ZERO, 0x207fffff), 50, 50, 0));
        journal.oldestRead = Long.MAX_VALUE;
    }

    private void creditBoth() {
        append(new CorrectionRecord().encode(bytes, 0, 10_000, "chain", ALICE, "test"));
        append(new CorrectionRecord().encode(bytes, 0, 10_000, "chain", RESERVE, "test"));
    }

    private void append(RecordView record) {
        journal.append(record);
        journal.flush();
    }

    @Test
    void offlineCorrectionReplaysOnlyRecordsAfterSnapshot() {
        CorrectionReport report = new OfflineCorrections(snapshots, sequence -> {}, note -> {})
                .write(journal, new Correction(RESERVE, ALICE, null, "test"));
        assertThat(report.amount()).isEqualTo(20_000);
        assertThat(journal.oldestRead).isEqualTo(snapshots.sequences().get(0) + 1);
    }

    @Test
    void offlinePayoutReadsOnlyJournalTail() {
        PaymentPolicy policy = PaymentPolicy.defaults().withThreshold(10_000);
        try (OfflinePayouts payouts =
                OfflinePayouts.open(journal, snapshots, chain -> new FakeWallet(), policy, sequence -> {})) {
            assertThat(payouts.run().plan().total()).isEqualTo(20_000);
            await().until(() -> journal.oldestRead == journal.durableSequence() + 1 - LAST_RECORDS);
        }
    }
}
