package io.otedama.simulation.world;

import io.otedama.simulation.oracle.ShareLog;
import java.net.InetSocketAddress;
import java.util.List;

/** A server besides the {@link Host} at which miners work for the pool. */
public interface Site extends ShareLog {
    String name();

    /** Returns false while a fault makes this miner fail over. */
    boolean serves(Miner miner);

    InetSocketAddress stratumAddress();

    /** Returns what its own health reports; nothing while it is down. */
    List<Issue> issues();
}
