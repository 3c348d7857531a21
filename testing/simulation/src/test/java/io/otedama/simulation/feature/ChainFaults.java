package io.otedama.simulation.feature;

import io.otedama.health.HealthCode;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.RegtestCoin;
import io.otedama.simulation.world.World;
import java.util.Map;
import java.util.SplittableRandom;

/** Reorganisations of any of the pool's chains, and outages of their nodes and wallets. */
public final class ChainFaults implements Feature {
    /** What a deep reorganisation leaves for the operator to resolve. Health shows these one after another. */
    private static final String DAMAGE =
            "BLOCKS_LOST|PAYMENTS_HELD_FOR_LOST_BLOCKS|PAYMENT_INPUT_(SPENT|REORGANISED)|PAYMENT_STUCK";

    private static final Issue LOST_BLOCKS = new Issue("blocks", "BLOCKS_LOST", Map.of(), "");

    private World world;

    /** Whether the newest backup may lack the operator's decisions about a deep reorganisation. */
    private boolean isBackupUnresolved;

    @Override
    public void install(World newWorld) {
        world = newWorld;
        world.addFault("reorganisation", fault -> world.reorganise(anyCoin(fault), fault.nextInt(1, 5)));
        world.addFault("deep-reorganisation", this::reorganiseDeeply);
        world.on(
                World.Hook.BACKED_UP, () -> isBackupUnresolved = world.excuses().covers(LOST_BLOCKS));
        world.on(World.Hook.RESTORED, () -> {
            if (isBackupUnresolved) {
                world.excuses().allow(DAMAGE, World.STEPS_PER_DAY);
            }
        });
        world.addFault("node-outage", this::beginOutage);
        world.operator()
                .waitsOn(
                        HealthCode.WALLET_UNREACHABLE,
                        HealthCode.MERGED_NO_WORK,
                        HealthCode.NODE_NO_TEMPLATES,
                        HealthCode.NODE_STALE_TEMPLATES,
                        HealthCode.BLOCK_STATUS_UNKNOWN,
                        HealthCode.WALLET_CHAIN_UNVERIFIED,
                        HealthCode.EARNINGS_UNVERIFIED);
    }

    private void reorganiseDeeply(SplittableRandom fault) {
        Coin coin = anyCoin(fault);
        world.excuses().allow("^(payments|blocks|outcomes/pay)", World.STEPS_PER_DAY);
        world.excuses().allowAfter(DAMAGE, DAMAGE); // A slow operator needs more than a day for several payments.
        isBackupUnresolved = true;
        int depth = coin.maturity() + fault.nextInt(2, 12);
        if (coin instanceof RegtestCoin regtest) {
            // These payments have used up their allowances, and may have to be made again
            regtest.paidInNewestBlocks(depth).forEach(world.undividedDebts(coin)::add);
        }
        world.reorganise(coin, depth);
    }

    private Coin anyCoin(SplittableRandom fault) {
        return world.coins().get(fault.nextInt(world.coins().size()));
    }

    private void beginOutage(SplittableRandom fault) {
        Coin coin = anyCoin(fault);
        if (world.isReachable(coin)) {
            int steps = fault.nextInt(1, 24);
            world.note("the node of " + coin.name() + " is down for " + steps + " steps");
            world.setReachable(coin, false);
            world.excuses().allow("^(node|work|stratum|merged|payments|upstreams|outcomes)", steps + 3);
            world.after(steps, () -> world.setReachable(coin, true));
        }
    }
}
