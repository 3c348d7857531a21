package io.otedama.accounting;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.ledger.Bucket;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.RecordView;
import io.otedama.testkit.Tags;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tags.SLOW)
class LateWeighingTest {
    private static final int ACCOUNTS = 3_000;
    private static final long VALUE = 5_000_000_000L;
    private static final Hash256 LATE = AccountingRig.hash(1);

    private static AccountingRig minedRig() {
        AccountingRig rig = new AccountingRig();
        rig.job(0x1d00ffff, VALUE);
        for (int change = 0; change < 7; change++) {
            rig.changeTerms(change % 2 == 0 ? "prop" : "pplns");
            for (int i = 0; i < ACCOUNTS; i++) {
                rig.share("miner" + i, 256 + i);
            }
        }
        return rig;
    }

    /** The writer crashes once between two of the records, and a snapshot is taken between two others. */
    @Test
    void weightsOfManyAccountsSpanSeveralRecords() {
        AccountingRig atOnce = minedRig();
        atOnce.block(Status.IN_CHAIN, LATE, "miner0", VALUE);
        AccountingRig rig = minedRig();
        List<RecordView> records;
        try (Accounting then = rig.replayed()) {
            records = then.weighLate(LATE, rig.account("miner0"), 1, 0).records(1);
        }
        assertThat(records).hasSizeGreaterThan(1);
        rig.share("later", 1L << 40);

        rig.append(records.get(0));
        rig.append(records.get(0));
        byte[] between = rig.accounting.state();
        records.stream().skip(1).forEach(rig::append);
        rig.block(Status.IN_CHAIN, LATE, "miner0", VALUE);

        assertThat(rig.accounting.shares(LATE)).isEqualTo(atOnce.accounting.shares(LATE));
        assertThat(rig.balance("later", Bucket.IMMATURE)).isZero();
        try (Accounting restored = rig.restored(between)) {
            assertThat(restored.state()).isEqualTo(rig.accounting.state());
        }
    }
}
