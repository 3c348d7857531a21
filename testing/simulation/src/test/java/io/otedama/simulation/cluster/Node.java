package io.otedama.simulation.cluster;

import io.otedama.simulation.world.CrashImage;
import io.otedama.simulation.world.World;
import io.otedama.testkit.FreePort;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** One server of a cluster: its data directory, and the process that runs on it. */
abstract class Node {
    final World world;

    private final String name;
    private final int port = FreePort.find();
    private boolean isRunning;
    private int diskNumber;
    private volatile CrashImage crash;

    Node(World world, String name) {
        this.world = world;
        this.name = name;
    }

    /** Returns once the process is a member of the cluster. */
    abstract void startProcess(List<String> poolNodes);

    /** Returns once the process has ended. Idempotent and thread-safe. */
    abstract void closeProcess();

    final String name() {
        return name;
    }

    final String address() {
        return name + "@127.0.0.1:" + port;
    }

    /** Each replacement of the disk has its own name. */
    final Path data() {
        return world.directory().resolve(name + "-" + diskNumber);
    }

    final boolean isRunning() {
        return isRunning;
    }

    final boolean hasEmptyDisk() {
        return !Files.exists(data());
    }

    /** @param poolNodes the addresses of all nodes that can run the pool */
    final void start(List<String> poolNodes) {
        isRunning = true;
        startProcess(poolNodes);
    }

    /** Fixes what the disk will hold once the process has ended. Thread-safe. */
    final void freezeDisk() {
        if (crash != null) {
            crash.discard();
        }
        crash = CrashImage.take(data());
    }

    final boolean isFrozen() {
        return crash != null;
    }

    /** Returns the disk as it will be after the crash. */
    final CrashImage frozenDisk() {
        return crash;
    }

    /** Begins to end the process. {@link #stop} must follow. Thread-safe. */
    final void signal() {
        new Thread(this::closeProcess, "stop " + name).start();
    }

    final void stop() {
        if (isRunning) {
            world.time().runWithTimers(this::closeProcess);
            isRunning = false;
        }
        if (crash != null) {
            crash.restore();
            crash = null;
        }
    }

    final void replaceDisk() {
        if (!hasEmptyDisk()) {
            CrashImage.delete(data());
        }
        diskNumber++;
    }
}
