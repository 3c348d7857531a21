package io.otedama.simulation.family;

import io.otedama.simulation.feature.Miners;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.World;
import java.util.Map;

/** A primary coin that is not derived from Bitcoin, mined through a coin family's plug-in. */
public final class FamilyChain implements Feature {
    @Override
    public void install(World world) {
        if (!world.choices().chance("family", 15)) {
            return;
        }
        FamilyCoin coin = new FamilyCoin();
        world.addCoin(coin);
        long easiest = Miners.EASIEST_SHARE_WORK;
        world.settings()
                .set("family", SimulatedFamily.NAME)
                .set("nodes", coin.url())
                .set("address", coin.newWalletAddress())
                .set("difficulty", Map.of("start", easiest, "min", easiest, "interval", Miners.SHARE_INTERVAL_SECONDS));
        world.fleet()
                .setConnector(
                        (pool, miner) -> new FamilyConnection(pool, world.accountOf(coin, miner.name()) + ".rig"));
        new VerifierOverload(coin).install(world);
        new StuckPayments(coin).install(world);
        new LostPayees(coin).install(world);
    }
}
