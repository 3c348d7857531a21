package io.otedama.simulation.world;

import io.otedama.simulation.oracle.JobValue;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;

/** A miner's logged-in connection to the pool, in its coin's protocol. */
public interface MinerConnection extends AutoCloseable {
    /** Reads what the pool has sent so far, and returns the newest job. Does not block. */
    Optional<Job> job() throws IOException;

    /** Solves the newest job that {@link #job} returned, and returns the pool's reason if it rejects the share. */
    Optional<String> submit(LuckBand band) throws IOException;

    @Override
    void close();

    /**
     * A job as its miner sees it.
     *
     * @param shareWork the expected work per share at the job's difficulty
     * @param coinbase as ISO 8859-1 text, in which work sources look for their marks; empty if miners cannot see it
     */
    record Job(String tip, long shareWork, String coinbase, JobValue value) {}

    /** Opens connections. */
    interface Connector {
        MinerConnection connect(InetSocketAddress pool, Miner miner) throws IOException;
    }
}
