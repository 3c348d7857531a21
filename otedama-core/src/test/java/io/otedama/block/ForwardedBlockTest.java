package io.otedama.block;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.job.Solution;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.FoundBlock;
import io.otedama.spi.PoolClock;
import io.otedama.spi.SubmitResult;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Tests whole blocks that a miner sends in addition to its shares. */
class ForwardedBlockTest {
    private final List<Hash256> accepted = new CopyOnWriteArrayList<>();

    private final BlockSubmitter node = new BlockSubmitter() {
        @Override
        public String name() {
            return "node";
        }

        @Override
        public SubmitResult submit(byte[] rawBlock, Hash256 blockHash) {
            accepted.add(blockHash);
            return SubmitResult.ACCEPTED;
        }
    };

    /** Blocks are megabytes in size, and each waits for every node. */
    @Test
    void repeatedlyForwardedBlockIsSubmittedOnce() {
        Solution first = BlockSubmissionIT.solution(1);
        Solution second = BlockSubmissionIT.solution(2);
        BlockMeters meters = new BlockMeters(new InMemoryMetrics(), PoolClock.system());
        try (BlockSubmission submission =
                new BlockSubmission(List.of(node), null, new BlockRecorder(), (where, error, fatal) -> {}, meters)) {
            for (Solution solution : List.of(first, first, second, first)) {
                FoundBlock block = BlockAssembler.assemble(solution);
                submission.forward(block.hash(), block);
            }
        }
        assertThat(accepted).containsExactly(first.blockHash(), second.blockHash());
    }
}
