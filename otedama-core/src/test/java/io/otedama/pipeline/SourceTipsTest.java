package io.otedama.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.job.CustomJobs;
import io.otedama.job.CustomWork;
import io.otedama.job.CustomWorkException;
import io.otedama.job.ExtranonceLayout;
import io.otedama.job.Job;
import io.otedama.job.JobFactory;
import io.otedama.job.JobTable;
import io.otedama.share.DuplicateFilter;
import io.otedama.spi.CoinbaseSplitSource.CoinbaseSplit;
import io.otedama.spi.MiningJob.Purpose;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SourceTipsTest {
    private static final int BITS = 0x207fffff;
    private static final int TIME = 1_700_000_100;
    private static final String POOL_SCRIPT = "0014ebe1b7dcc293ccaa0ee743a86f89df8258c208fc";

    private final DuplicateFilter filter = new DuplicateFilter(100, 1 << 20);
    private final SourceTips tips = new SourceTips(filter);
    private final JobTable table = new JobTable();
    private final JobFactory factory = new JobFactory(
            ExtranonceLayout.DEFAULT,
            Hex.decode(POOL_SCRIPT),
            "",
            (value, size, room) -> CoinbaseSplit.POOL_ONLY,
            solution -> {},
            1);
    private final CustomJobs customJobs = new CustomJobs(table, Hex.decode(POOL_SCRIPT), ExtranonceLayout.DEFAULT);
    private final Random random = new Random(1);

    @Test
    void aCustomJobEarnsNothingOnATipWhoseSharesWereForgotten() throws CustomWorkException {
        filter.limitGrowth(64 * 1_024, bytes -> {});
        Job first = mineOn(tip(1), 5_000);
        mineOn(tip(2), 5_000);
        assertThat(filter.keeps(tip(1))).isFalse();

        Job afterReturn = mineOn(tip(1), 0);

        assertThat(tips.hasEvictedSharesOf(first)).isTrue();
        assertThat(tips.hasEvictedSharesOf(afterReturn)).isFalse();
        assertThat(tips.hasEvictedSharesOf(customJobOn(tip(1))))
                .as("the miner can select its earlier coinbase again")
                .isTrue();
        mineOn(tip(3), 0);
        assertThat(tips.hasEvictedSharesOf(customJobOn(tip(3)))).isFalse();
    }

    @Test
    void aCustomJobEarnsOnATipThatReturnsWithItsShares() throws CustomWorkException {
        mineOn(tip(1), 5_000);
        mineOn(tip(2), 5_000);
        mineOn(tip(1), 0);

        assertThat(tips.hasEvictedSharesOf(customJobOn(tip(1)))).isFalse();
    }

    private static Hash256 tip(int number) {
        return Hash256.ofDisplay("%064x".formatted(number));
    }

    private Job mineOn(Hash256 tip, int shares) {
        BlockTemplate template = BlockTemplate.builder()
                .height(2)
                .previousBlock(tip)
                .bits(BITS)
                .minTime(TIME)
                .curTime(TIME)
                .coinbaseValue(5_000_000_000L)
                .build();
        Job job = factory.make(template, Purpose.NEW_BLOCK, TIME);
        table.add(job);
        tips.onJob(job);
        byte[] hash = new byte[Hash256.BYTES];
        for (int i = 0; i < shares; i++) {
            random.nextBytes(hash);
            filter.add(tip, hash);
        }
        return job;
    }

    private Job customJobOn(Hash256 tip) throws CustomWorkException {
        byte[] outputs = Hex.decode("01" + "00f2052a01000000" + "16" + POOL_SCRIPT);
        return customJobs.make(
                new CustomWork(0x20000000, tip, TIME, BITS, 2, Hex.decode("52"), -1, outputs, 0, List.of()));
    }
}
