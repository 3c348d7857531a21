package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.LedgerAudit;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.Sha256d;
import io.otedama.chain.ShareTarget;
import io.otedama.internal.LittleEndian;
import io.otedama.pool.testkit.PerShareScheme;
import io.otedama.pool.testkit.TimeAndWorkerScheme;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.JobRecord;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerRecord;
import io.otedama.testkit.InMemoryLedgerStore;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/**
 * An older version recorded a block only after a restart, following another share. The plug-in's scheme decides whether
 * that affects payouts.
 */
class LateBlockOfPluginTest {
    private static final int OLDER_RULES = 3;
    private static final int HEIGHT = 10;
    private static final int BITS = 0x2000ffff;
    private static final long VALUE = 5_000_000_000L;
    private static final Hash256 BLOCK = Sha256d.of(new byte[1]);

    private final InMemoryJournal journal = new InMemoryJournal();

    @Test
    void auditIgnoresLateBlockUnderPayPerShare() {
        assertThat(audit(PerShareScheme.NAME).late()).isEmpty();
    }

    @Test
    void auditReportsLateBlockUnderAWeightedScheme() {
        assertThat(audit(TimeAndWorkerScheme.NAME).late())
                .extracting(LedgerAudit.LateBlock::fault)
                .containsExactly(LedgerAudit.LateBlock.Fault.WRONG_MOMENT);
    }

    private LedgerAudit audit(String scheme) {
        BlockTemplate template = BlockTemplate.builder()
                .previousBlock(Hash256.ZERO)
                .height(HEIGHT)
                .bits(BITS)
                .build();
        ShareTarget target = ShareTarget.of(Difficulty.of("0.000000002"), 1);
        boot(1);
        journal.append(new ConfigRecord().encodeKeeping(bytes(), 0, scheme, "", 0, 0, ""));
        journal.append(WorkerRecord.of(0, 1, "alice.rig", "alice"));
        journal.append(new JobRecord().encode(bytes(), 0, 1, template, VALUE));
        boot(2);
        journal.append(new ShareRecord().encode(bytes(), 0, 1, 1, 0, new byte[Hash256.BYTES], target, BITS));
        journal.append(
                new BlockRecord().encode(bytes(), 0, BlockRecord.Status.FOUND, HEIGHT, BLOCK, 1, 1, 0, VALUE, 0));

        LedgerAudit audit = LedgerAudit.run(journal, new InMemoryLedgerStore(), sequence -> {}, note -> {});
        assertThat(audit.ledger().blocks()).hasSize(1);
        return audit;
    }

    private void boot(long number) {
        journal.append(new BootRecord()
                .encode(bytes(), 0, number, Network.BITCOIN_REGTEST.id(), "otedama")
                .withRules(OLDER_RULES));
    }

    private static ByteBuffer bytes() {
        return LittleEndian.bytes(256);
    }
}
