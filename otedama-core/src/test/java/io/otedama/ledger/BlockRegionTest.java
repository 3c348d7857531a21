package io.otedama.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import org.junit.jupiter.api.Test;

/** The ledger remembers which regional server found a block. */
class BlockRegionTest {
    private static final BlockBook.Entry BLOCK =
            new BlockBook.Entry(Hash256.ZERO, 7, Status.FOUND, 1, BlockRecord.REMOTE_JOB, 100, 50, 0);

    private static byte[] state(BlockBook book) {
        StateWriter out = new StateWriter();
        book.write(out);
        return out.toBytes();
    }

    @Test
    void regionSurvivesAChangeOfStatusAndASnapshot() {
        BlockBook book = new BlockBook(() -> true, () -> true);
        book.apply(BLOCK.toRecord(100, Status.FOUND));
        book.setRegion(BLOCK.hash(), "eu1");
        book.apply(BLOCK.toRecord(200, Status.MATURE));

        BlockBook restored = new BlockBook(() -> true, () -> true);
        restored.read(new StateReader(state(book)));

        assertThat(restored.list())
                .isEqualTo(book.list())
                .extracting(block -> block.origin().region())
                .containsExactly("eu1");
    }

    @Test
    void olderRulesKeepTheirStateBytes() {
        BlockBook book = new BlockBook(() -> true);
        book.apply(BLOCK.toRecord(100, Status.FOUND));
        byte[] before = state(book);

        book.setRegion(BLOCK.hash(), "eu1");

        assertThat(state(book)).isEqualTo(before);
        assertThat(book.list()).extracting(block -> block.origin().region()).containsExactly("");
    }
}
