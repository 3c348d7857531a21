package io.otedama.simulation.feature;

import io.otedama.health.HealthCode;
import io.otedama.simulation.cluster.ClusterHost;
import io.otedama.simulation.cluster.DaemonEvents;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.Issue;
import io.otedama.simulation.world.RegtestCoin;
import io.otedama.simulation.world.World;
import java.util.Map;

/** A high-availability cluster instead of one server, and the failures of its followers or its majority. */
public final class Cluster implements Feature {
    @Override
    public void install(World world) {
        if (world.choices().isChosen("regions") || !world.choices().chance("cluster", 8)) {
            return;
        }
        ClusterHost cluster = new ClusterHost(world, world.choices().chance("witness", 50));
        world.setHost(cluster);
        world.addFault("follower-down", fault -> cluster.crashFollower(fault, false));
        world.addFault("follower-loses-disk", fault -> cluster.crashFollower(fault, true));
        world.addFault("lost-region", fault -> loseRegion(world, cluster));
        if (world.coin() instanceof RegtestCoin) {
            new DaemonEvents(world, cluster).install();
        }
        world.excuses()
                .allowIf("CLUSTER_NODE_CANNOT_LEAD", issue -> issue.detail().contains("wallet") && isWalletDown(world));
        world.on(World.Hook.BEFORE_TIMERS, () -> excuseIssues(world, cluster));

        boolean removesLostNodes = world.choices().chance("removesLostNodes", 50);
        world.operator().on(HealthCode.CLUSTER_NODE_DOWN, issue -> cluster.startRepairedNode(removesLostNodes));
        world.operator().on(HealthCode.CLUSTER_NODE_BEHIND, issue -> cluster.awaitCatchUp());
        world.operator().waitsOn(HealthCode.CLUSTER_NODE_CANNOT_LEAD);
    }

    /** Followers use the leader's wallets, and so report the same outage of a signer. */
    private static boolean isWalletDown(World world) {
        return world.coins().stream()
                .map(coin -> new Issue("payments " + world.poolCoin(coin).ticker(), "WALLET_UNREACHABLE", Map.of(), ""))
                .anyMatch(world.excuses()::covers);
    }

    /** Excuses nothing, and the oracle forgets no share. */
    private static void loseRegion(World world, ClusterHost cluster) {
        if (!world.choices().isChosen("continuousBackup")
                || cluster.hasOutage()
                || !world.coins().stream().allMatch(world::isReachable)
                || isWalletDown(world)
                || !world.fleet().hasWorkingSource()) {
            world.note(
                    "skipped because there is no continuous backup, or a node, a wallet or the source of work is down");
            return;
        }
        cluster.loseRegion(() -> {
            world.fleet().mine();
            return world.operator()
                    .attempt(() -> world.poolCoin(world.coin())
                            .treasury()
                            .operatorLedger()
                            .awaitBackup());
        });
    }

    private static void excuseIssues(World world, ClusterHost cluster) {
        if (cluster.hasOutage()) {
            world.excuses().allow(ClusterHost.UNRESPONSIVE, 0);
            // The node reports its lag in real time, which may be many steps after its start
            world.excuses().allowAlways("CLUSTER_NODE_BEHIND");
        }
        if (!world.coins().stream().allMatch(world::isReachable)) {
            world.excuses().allow("CLUSTER_NODE_CANNOT_LEAD", 1);
        }
    }
}
