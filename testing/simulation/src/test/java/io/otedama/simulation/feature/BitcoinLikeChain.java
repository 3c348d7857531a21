package io.otedama.simulation.feature;

import io.otedama.chain.Chains;
import io.otedama.chain.Network;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.simulation.world.Choices;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.Miner;
import io.otedama.simulation.world.RegtestCoin;
import io.otedama.simulation.world.Schedule;
import io.otedama.simulation.world.StratumConnection;
import io.otedama.simulation.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A primary coin that is derived from Bitcoin, mined over Stratum V1. */
public final class BitcoinLikeChain implements Feature {
    static final long MAINNET_DIFFICULTY = 150_000_000_000_000L;

    private static final int BLOCK_WORK_BITS = 11;

    /** The first change of the chain's rules that a pool with mainnet numbers meets. */
    private enum Boundary {
        HALVING(Schedule.HALVING_HEIGHT),
        RETARGET(Schedule.RETARGET_HEIGHT);

        private final int height;

        Boundary(int height) {
            this.height = height;
        }
    }

    @Override
    public void install(World world) {
        if (!world.coins().isEmpty()) {
            return;
        }
        Path chains = Resources.copy("chains.txt", world.directory());
        try {
            Chains.add(chains.toString(), Files.readString(chains));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        boolean isMainnet = world.choices().chance("mainnet", 30);
        RegtestCoin coin = new RegtestCoin(
                Network.named(isMainnet ? "maincoin" : "simcoin").orElseThrow(),
                isMainnet ? mainnetSchedule(world.choices()) : Schedule.small(BLOCK_WORK_BITS),
                RegtestChain.builder().replacesTransactions(world.choices().isChosen("signer")));
        world.addCoin(coin);
        String usual = world.scale().difficultyOf(Miners.usualShareWork(world));
        world.settings()
                .set("chains", chains.toString())
                .set(
                        "firmware",
                        Resources.copy("firmware.txt", world.directory()).toString())
                .set("nodes", coin.url())
                .set("address", coin.newWalletAddress())
                .set("difficulty", Map.of("start", usual, "min", usual, "interval", Miners.SHARE_INTERVAL_SECONDS));
        world.fleet()
                .setConnector((pool, miner) -> new StratumConnection(
                        pool,
                        coin,
                        userAgent(world, miner),
                        world.accountOf(coin, miner.name()) + "." + miner.worker(),
                        password(world, miner),
                        isMainnet && usesEmptyJobs(world, miner)));
        if (isMainnet && world.choices().chance("findsBoundaryBlocks", 50)) {
            world.on(World.Hook.AFTER_MINING, () -> findBoundaryBlocks(world, coin));
        }
    }

    /** By luck alone, few pools would find the blocks on both sides of a boundary. They solve a merged chain too. */
    private static void findBoundaryBlocks(World world, RegtestCoin coin) {
        for (int i = 0; i < 2 && coin.isAtBoundary() && world.fleet().awaitWork(); i++) {
            if (world.fleet().submitOne(4 * coin.blockWork())) {
                world.note("a miner is lucky at a boundary");
            }
        }
    }

    private static Schedule mainnetSchedule(Choices choices) {
        // The pool values upstream work by its own node's latest template, which neither miners nor the oracle can see
        if (choices.isChosen("upstreams")) {
            return Schedule.mainnet(Schedule.RETARGET_HEIGHT, MAINNET_DIFFICULTY, 0);
        }
        int boundary = choices.pick("boundary", List.of(Boundary.values())).height;
        int blocksBefore = choices.number("blocksToBoundary", List.of(5, 15, 30, 50, 80));
        return Schedule.mainnet(
                boundary - blocksBefore - World.EARLY_BLOCKS,
                MAINNET_DIFFICULTY,
                choices.number("retargetPercent", List.of(-28, -3, 5, 22)));
    }

    private static String userAgent(World world, Miner miner) {
        if (miner.declaredMinimum() > 0 && miner.declaredMinimum() < Miners.usualShareWork(world)) {
            return "sim-home/1";
        }
        return miner.hasSmallCoinbaseLimit() ? "sim-small/1" : "sim-large/1";
    }

    /** An older job may commit to an old merged block, or come from a source that the pool has left. */
    private static boolean usesEmptyJobs(World world, Miner miner) {
        return miner.name().equals("miner-1")
                && world.coins().size() == 1
                && !world.choices().isChosen("upstreams");
    }

    /** A named account's merged address must earn nothing. */
    private static String password(World world, Miner miner) {
        List<String> options = new ArrayList<>();
        if (miner.declaredMinimum() > 0) {
            options.add((miner.isFixed() ? "d=" : "md=") + world.scale().difficultyOf(miner.declaredMinimum()));
        }
        if (MergedMining.hasAddress(miner.name())) {
            world.coins().stream().skip(1).forEach(merged -> options.add(merged.addressOf(miner.name())));
        }
        return options.isEmpty() ? "x" : String.join(",", options);
    }
}
