package io.otedama.bench.upstream;

import java.io.IOException;
import java.net.InetSocketAddress;

/** A running process that takes its work from upstream pools and serves it to Stratum V1 miners. */
interface Proxy extends AutoCloseable {
    /** How long a process may take to start, or a miner to get work, on a busy host. */
    int TIMEOUT_SECONDS = 120;

    /** Returns the address that miners connect to. */
    InetSocketAddress address();

    long pid();

    /** Stops the process and deletes its files. */
    @Override
    void close() throws IOException;
}
