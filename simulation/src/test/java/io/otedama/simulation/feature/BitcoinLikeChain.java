package io.otedama.simulation.feature;

import io.otedama.chain.Chains;
import io.otedama.chain.Network;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.Difficulties;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.Miner;
import io.otedama.simulation.world.RegtestCoin;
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
    private static final int BLOCK_WORK_BITS = 11;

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
        Coin coin = new RegtestCoin(Network.named("simcoin").orElseThrow(), BLOCK_WORK_BITS, RegtestChain.builder());
        world.addCoin(coin);
        String easiest = Difficulties.ofWork(Miners.EASIEST_SHARE_WORK);
        world.settings()
                .set("chains", chains.toString())
                .set(
                        "firmware",
                        Resources.copy("firmware.txt", world.directory()).toString())
                .set("nodes", coin.url())
                .set("address", coin.newWalletAddress())
                .set("difficulty", Map.of("start", easiest, "min", easiest, "interval", Miners.SHARE_INTERVAL_SECONDS));
        world.fleet()
                .setConnector((pool, miner) -> new StratumConnection(
                        pool,
                        miner,
                        world.accountOf(coin, miner.name()) + ".rig",
                        password(world, miner),
                        coin.subsidy()));
    }

    /** A named account's merged address must earn nothing. */
    private static String password(World world, Miner miner) {
        List<String> options = new ArrayList<>();
        if (miner.declaredMinimum() > 0) {
            options.add("md=" + Difficulties.ofWork(miner.declaredMinimum()));
        }
        if (MergedMining.hasAddress(miner.name())) {
            world.coins().stream().skip(1).forEach(merged -> options.add(merged.addressOf(miner.name())));
        }
        return options.isEmpty() ? "x" : String.join(",", options);
    }
}
