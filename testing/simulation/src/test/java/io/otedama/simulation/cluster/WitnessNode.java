package io.otedama.simulation.cluster;

import io.otedama.pool.testkit.CommandThread;
import io.otedama.simulation.world.World;
import java.util.ArrayList;
import java.util.List;

/** A node that only votes: the command {@code replica witness}. */
final class WitnessNode extends Node {
    private volatile CommandThread process;

    WitnessNode(World world, String name) {
        super(world, name);
    }

    @Override
    void startProcess(List<String> poolNodes) {
        List<String> words = new ArrayList<>(List.of("replica", "witness", "--data", data().toString(), address()));
        poolNodes.forEach(node -> words.addAll(List.of("--ask", node)));
        process = CommandThread.start(words.toArray(String[]::new));
        world.time().runWithTimers(this::awaitVote);
    }

    private void awaitVote() {
        try {
            process.awaitLine("replica: " + name() + " votes");
        } catch (InterruptedException e) {
            throw new AssertionError("the simulation was interrupted", e);
        }
    }

    @Override
    void closeProcess() {
        process.close();
    }
}
