package io.otedama.simulation.world;

import io.otedama.simulation.time.SimulatedTime;
import io.otedama.simulation.world.MinerConnection.Job;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The jobs that the pool builds from its own nodes' templates. */
final class OwnWork implements WorkSource {
    /** The bytes with which a coinbase commits to merge-mined blocks. */
    private static final String MERGED_MINING_MARK = "\u00fa\u00bemm";

    private final World world;
    private final Set<String> knownBlocks = new HashSet<>();

    OwnWork(World world) {
        this.world = world;
    }

    @Override
    public boolean hasIssued(Job job) {
        return true;
    }

    @Override
    public boolean isWorking() {
        return world.isReachable(world.coin());
    }

    @Override
    public boolean isCurrent(Job job) {
        return world.coins().stream()
                .skip(1)
                .filter(world::isReachable)
                .allMatch(coin -> coin.isMergeMinedBy(job.coinbase()));
    }

    /** A block for an unreachable node would arrive at an unknown time, so no share is lucky enough to be one. */
    @Override
    public long mostLuck() {
        return world.coins().stream()
                .filter(coin -> !world.isReachable(coin))
                .mapToLong(coin -> coin.blockWork() - 1)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    @Override
    public List<Long> targets(Job job) {
        return coinsOf(job).stream().map(coin -> blockWork(coin, job)).toList();
    }

    /** A job on an old tip may be from before a retarget. */
    private long blockWork(Coin coin, Job job) {
        return coin.equals(world.coin()) ? job.value().blockWork() : coin.blockWork();
    }

    private List<Coin> coinsOf(Job job) {
        return job.coinbase().contains(MERGED_MINING_MARK) ? world.coins() : List.of(world.coin());
    }

    @Override
    public long onAccepted(Miner miner, Job job, LuckBand band) {
        world.fleet().shareLogOf(miner).share(miner.name(), job.shareWork(), job.value());
        noteCappedFees(job);
        world.noteOnce("miners work on blocks that take " + job.value().blockWork() + " and earn "
                + job.value().subsidy());
        awaitBlocks(miner, job, band);
        return job.shareWork();
    }

    private void noteCappedFees(Job job) {
        long paid = world.oracle().terms().paidFees(job.value());
        if (paid > 0 && paid < job.value().fees()) {
            world.noteOnce("miners work on a job whose fees exceed maxFees");
        }
    }

    /** The pool still submits a block that such a share solves, and divides its reward. */
    @Override
    public void onUncredited(Miner miner, Job job, LuckBand band) {
        world.fleet().shareLogOf(miner).share(miner.name(), 0, job.value());
        awaitBlocks(miner, job, band);
    }

    private void awaitBlocks(Miner miner, Job job, LuckBand band) {
        List<Coin> solved = coinsOf(job).stream()
                .filter(coin -> band.meets(blockWork(coin, job)))
                .toList();
        for (Coin coin : solved) {
            if (!SimulatedTime.waitFor(() -> takeNewBlock(miner, coin), SimulatedTime.PATIENCE)) {
                throw new AssertionError("the pool did not submit a block that it found on " + coin.name());
            }
        }
        if (!solved.isEmpty()) {
            world.announceTip();
        }
    }

    /** The pool also resubmits older blocks, for example after a restart. */
    private boolean takeNewBlock(Miner miner, Coin coin) {
        Optional<String> block = coin.takeSubmittedBlock().filter(knownBlocks::add);
        block.ifPresent(id -> world.fleet().shareLogOf(miner).found(coin, id));
        return block.isPresent();
    }
}
