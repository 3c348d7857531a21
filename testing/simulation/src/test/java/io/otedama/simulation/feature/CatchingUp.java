package io.otedama.simulation.feature;

import io.otedama.health.HealthCode;
import io.otedama.operator.CoinLedger;
import io.otedama.operator.OperatorAction;
import io.otedama.simulation.world.Backlog;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.RegtestCoin;
import io.otedama.simulation.world.World;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** A node that reindexes, and a wallet from an old file that rescans. Both respond, and the pool must believe neither. */
public final class CatchingUp implements Feature {
    /** What waits for a wallet that is behind. */
    private static final String WAITING =
            "WALLET_BEHIND|RESTORE_BLOCKS_UNCHECKED|FUNDS_UNVERIFIED|EARNINGS_UNVERIFIED|^outcomes/payment";

    private static final int MOST_BLOCKS = 60;

    private World world;
    private RegtestCoin coin;

    /** What the daemon has to do when the pool next starts; null for nothing. */
    private Backlog.Kind atNextStart;

    private boolean hasHappened;

    @Override
    public void install(World newWorld) {
        world = newWorld;
        if (!(world.coin() instanceof RegtestCoin regtest)
                || Stream.of("cluster", "regions").anyMatch(world.choices()::isChosen)) {
            return;
        }
        coin = regtest;
        world.addFault("reindex", this::reindex);
        world.addFault("reindex-at-start", fault -> restartWith(Backlog.Kind.REINDEX));
        // A signer has a node of its own, and the simulation gives both the same wallet.
        boolean hasOwnWallet = !world.choices().isChosen("signer");
        if (hasOwnWallet) {
            world.addFault("reverted-wallet", fault -> restartWith(Backlog.Kind.RESCAN));
        }
        if (world.choices().chance("newHostCatchesUp", 40)) {
            world.on(
                    World.Hook.DISK_REPLACED,
                    () -> atNextStart =
                            hasOwnWallet && random().nextBoolean() ? Backlog.Kind.RESCAN : Backlog.Kind.REINDEX);
        }
        world.on(World.Hook.STARTING, this::beginAtStart);
        world.on(World.Hook.STARTED, this::requireNoFalseLoss);
        world.on(World.Hook.FINISHED, this::requireNoFalseLoss);
        world.operator().waitsOn(HealthCode.NODE_UNAVAILABLE, HealthCode.RESTORE_BLOCKS_UNCHECKED);
    }

    private SplittableRandom random() {
        return world.choices().random("backlog " + world.step());
    }

    private int blocks() {
        return random().nextInt(coin.maturity() + 2, MOST_BLOCKS);
    }

    /** Without a standby this is an outage, except that the node responds. */
    private void reindex(SplittableRandom fault) {
        if (!world.isReachable(coin) || coin.isCatchingUp()) {
            world.note("skipped because the node is down or behind");
            return;
        }
        int steps = fault.nextInt(2, 12);
        world.note("the node reindexes for " + steps + " steps");
        hasHappened = true;
        coin.daemon().fallBehind(Backlog.Kind.REINDEX, blocks());
        if (world.choices().isChosen("standbyNode")) {
            world.excuses().allow("NODE_UNAVAILABLE|" + WAITING, steps + 1);
        } else {
            world.setSynced(coin, false);
            world.excuses()
                    .allow(
                            "^(node|work|stratum|merged|upstreams|outcomes/(?!funds))|BLOCK_STATUS_UNKNOWN|WALLET_CHAIN_UNVERIFIED|"
                                    + WAITING,
                            steps + 3);
        }
        world.after(steps, () -> {
            coin.daemon().catchUp();
            world.setSynced(coin, true);
        });
    }

    private void restartWith(Backlog.Kind backlog) {
        atNextStart = backlog;
        world.restart();
    }

    private void beginAtStart() {
        Backlog.Kind backlog = atNextStart;
        atNextStart = null;
        if (backlog == null || coin.isCatchingUp()) {
            return;
        }
        hasHappened = true;
        coin.unlockAllUtxos();
        if (backlog == Backlog.Kind.REINDEX) {
            world.note("the node reindexes while the pool starts");
            coin.daemon().reindexDuringStart(blocks());
            // With another source of work, the start does not wait for this node.
            world.excuses().allow("NODE_UNAVAILABLE|" + WAITING, 1);
            world.after(1, coin.daemon()::catchUp);
        } else {
            int steps = random().nextInt(1, 8);
            world.note("the wallet is from an old file, and rescans for " + steps + " steps");
            coin.daemon().fallBehind(backlog, blocks());
            world.excuses().allow(WAITING, steps + 1);
            world.after(steps, coin.daemon()::catchUp);
        }
    }

    /** A false verdict may last for seconds only, so the journal is searched. No reorganisation here ever returns a block. */
    private void requireNoFalseLoss() {
        if (!hasHappened) {
            return;
        }
        List<String> lost;
        try {
            lost = world.poolCoin(coin).treasury().operatorLedger().preview(new BlocksEverLost());
        } catch (RuntimeException e) {
            if (world.host().isUp()) {
                throw e;
            }
            return;
        }
        for (String block : lost) {
            if (coin.confirmations(block) > 0) {
                throw new AssertionError("the journal has the loss of block " + block + ", which never left the chain");
            }
        }
    }

    private record BlocksEverLost() implements OperatorAction<List<String>> {
        private static final Set<BlockRecord.Status> LOSSES =
                Set.of(BlockRecord.Status.ORPHANED, BlockRecord.Status.LOST);

        @Override
        public List<String> preview(CoinLedger ledger) {
            List<String> blocks = new ArrayList<>();
            JournalSource journal = ledger.gate().journal();
            try (JournalCursor cursor = journal.readWithoutShares(journal.firstSequence())) {
                while (cursor.next()) {
                    if (cursor.record().type() == RecordType.BLOCK) {
                        BlockRecord block = BlockRecord.of(cursor.record());
                        if (LOSSES.contains(block.status())) {
                            blocks.add(block.hash().toString());
                        }
                    }
                }
            }
            return blocks;
        }

        @Override
        public List<String> apply(CoinLedger ledger) {
            return preview(ledger);
        }
    }
}
