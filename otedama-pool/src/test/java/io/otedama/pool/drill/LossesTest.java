package io.otedama.pool.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.ShareRecord;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The losses that a drill detects, in synthetic journals. */
class LossesTest {
    private static final Hash256 JOURNALED = Hash256.ofDisplay("11".repeat(Hash256.BYTES));
    private static final Hash256 MISSING = Hash256.ofDisplay("22".repeat(Hash256.BYTES));

    @Test
    void detectsMissingAndDuplicateShares() {
        try (InMemoryJournal journal = new InMemoryJournal()) {
            for (int i = 0; i < 2; i++) {
                journal.append(new ShareRecord()
                        .encode(
                                ByteBuffer.allocate(1_024).order(ByteOrder.LITTLE_ENDIAN),
                                1,
                                1,
                                1,
                                0,
                                JOURNALED.toBytes(),
                                ShareTarget.of(Difficulty.MIN, 1),
                                0x207fffff));
            }
            journal.flush();

            assertThat(ShareAudit.of(journal, Set.of(JOURNALED, MISSING)).lost())
                    .containsExactly(MISSING);
            assertThat(ShareAudit.of(journal, Set.of(JOURNALED)).again()).containsExactly(2L);
        }
    }

    @Test
    void everyKindOfLossCounts() {
        assertThat(new Losses(0, 0, 0, true).isEmpty()).isTrue();
        assertThat(new Losses(1, 0, 0, true).isEmpty()).isFalse();
        assertThat(new Losses(0, 1, 0, true).isEmpty()).isFalse();
        assertThat(new Losses(0, 0, -1, true).isEmpty()).isFalse();
        assertThat(new Losses(0, 0, 0, false).isEmpty()).isFalse();
    }
}
