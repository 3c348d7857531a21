package io.otedama.simulation.feature;

import io.otedama.chain.Network;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.simulation.world.Coin;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.RegtestCoin;
import io.otedama.simulation.world.Schedule;
import io.otedama.simulation.world.World;
import io.otedama.simulation.world.World.PaymentTerms;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A merge-mined coin with its own wallet, for which most miners give an address. */
public final class MergedMining implements Feature {
    private static final int CHAIN_ID = 77;
    private static final int BLOCK_WORK_BITS = 12;

    static boolean hasAddress(String miner) {
        return !miner.equals("miner-2");
    }

    @Override
    public void install(World world) {
        if (world.choices().isChosen("family") || !world.choices().chance("merged", 25)) {
            return;
        }
        boolean isMainnet = world.choices().isChosen("mainnet");
        Coin coin = new RegtestCoin(
                Network.named(isMainnet ? "mainauxcoin" : "auxcoin").orElseThrow(),
                isMainnet
                        ? Schedule.mainnet(0, 2 * BitcoinLikeChain.MAINNET_DIFFICULTY, 0)
                        : Schedule.small(BLOCK_WORK_BITS),
                RegtestChain.builder().mergedChainId(CHAIN_ID));
        world.addCoin(coin);
        world.oracle().addMergedCoin(coin, MergedMining::hasAddress);
        Map<String, Object> payments = new LinkedHashMap<>();
        Payments.configure(
                world, coin, payments, new PaymentTerms(Payments.DEFAULT_THRESHOLD, 2 * World.STEPS_PER_HOUR, false));
        world.settings()
                .set(
                        "merged",
                        List.of(new LinkedHashMap<>(Map.of(
                                "chain", coin.name(),
                                "nodes", coin.url(),
                                "address", coin.newWalletAddress(),
                                "wallet", coin.url(),
                                "payments", payments))));
    }
}
