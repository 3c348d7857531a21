package io.otedama.upstream;

import io.otedama.annotation.Internal;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.job.Job;
import io.otedama.job.JobPublisher;
import io.otedama.job.JobTable;
import io.otedama.spi.MiningJob.Purpose;
import io.otedama.spi.PoolClock;
import io.otedama.spi.UpstreamPool;
import java.math.BigInteger;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a pool that its work sources use.
 *
 * @param request the extranonce size and version-rolling mask that every upstream pool must grant
 * @param hashrate the pool's credited hashes per second
 * @param refreshInterval the longest time between two jobs
 * @param startDifficulty the difficulty of a new miner
 * @param highestMinimum the highest minimum difficulty among the miners that submit shares; null without any
 */
@Internal
public record SourceContext(
        Network chain,
        UpstreamPool.Request request,
        JobTable jobs,
        JobPublisher publisher,
        OwnJobs own,
        Supplier<BigInteger> hashrate,
        Duration refreshInterval,
        PoolClock clock,
        SourceObserver observer,
        Difficulty startDifficulty,
        Supplier<@Nullable Difficulty> highestMinimum) {

    /** Creates a context without information about the miners' difficulties. */
    public SourceContext(
            Network chain,
            UpstreamPool.Request request,
            JobTable jobs,
            JobPublisher publisher,
            OwnJobs own,
            Supplier<BigInteger> hashrate,
            Duration refreshInterval,
            PoolClock clock,
            SourceObserver observer) {
        this(
                chain,
                request,
                jobs,
                publisher,
                own,
                hashrate,
                refreshInterval,
                clock,
                observer,
                Difficulty.MIN,
                () -> null);
    }

    /**
     * Returns the purpose of a new job on this previous block. ASICs discard their work on {@code clean_jobs}, so it is
     * set only if that work is obsolete.
     */
    Purpose purposeOfJobOn(Hash256 previousBlock) {
        Job last = jobs.newest();
        boolean obsolete =
                last == null || !jobs.isCurrent(last) || !last.previousBlock().equals(previousBlock);
        return obsolete ? Purpose.NEW_BLOCK : Purpose.REFRESH;
    }
}
