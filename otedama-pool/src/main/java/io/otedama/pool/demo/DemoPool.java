package io.otedama.pool.demo;

import io.otedama.Pool;
import io.otedama.chain.Hash256;
import io.otedama.p2p.Federation;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.PoolLogName;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.input.ListenAddress;
import io.otedama.pool.run.PoolAssembly;
import io.otedama.pool.run.PoolRun;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.FederationSettings;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One pool of the federation demo, on an isolated chain that learns other pools' blocks only through the federation.
 * The pool can be stopped and restarted while its chain stays up. Not thread-safe.
 */
final class DemoPool implements AutoCloseable {
    private static final String LOOPBACK = "127.0.0.1";

    private final DemoSettings settings;
    private final DemoChainParameters parameters;
    private final Path keyFile;
    private final CommandOutput output;
    private final StopSignal stop;
    final DemoChain chain;
    private @Nullable PoolRun run;
    /** Null while the pool is not running. */
    @Nullable
    Federation federation;

    /** @param home the directory that holds the pool's federation key */
    DemoPool(
            DemoSettings settings,
            DemoChainParameters parameters,
            Path home,
            MiningGate gate,
            CommandOutput output,
            StopSignal stop) {
        this.settings = settings;
        this.parameters = parameters;
        this.keyFile = DataDirectory.FEDERATION_KEY.in(home);
        this.output = output;
        this.stop = stop;
        this.chain = PoolLogName.callAs(name(), () -> new DemoChain(settings, parameters, gate));
    }

    /**
     * Starts the pool and prints its addresses. It connects to the peers that are running; the others connect to it
     * when they start.
     *
     * @return false if a stop signal interrupted the start
     */
    boolean start(List<DemoPool> all) {
        return PoolLogName.callAs(name(), () -> startPool(all));
    }

    String name() {
        return "pool " + (settings.poolIndex() + 1);
    }

    private boolean startPool(List<DemoPool> all) {
        List<String> peers = all.stream()
                .filter(other -> other != this)
                .map(DemoPool::peerEntry)
                .toList();
        PoolAssembly assembly = PoolAssembly.of(settings.withChain(chain, parameters)
                .federation(new FederationSettings(keyFile, new InetSocketAddress(LOOPBACK, 0), "demo", peers))
                .build());
        run = new PoolRun(assembly, output.withPoolName(name()), stop);
        if (!run.start()) {
            return false;
        }
        federation = Objects.requireNonNull(assembly.federation()).federation();
        output.printResult(name() + ": "
                + run.httpUrl().map(url -> url + " ").orElse("") + "stratum="
                + ListenAddress.format(
                        settings.pool().listen(), run.server().localAddress().getPort()));
        return true;
    }

    private String peerEntry() {
        String key = FederationSettings.key(keyFile);
        return federation == null
                ? key
                : key + "@" + LOOPBACK + ":"
                        + federation.address().orElseThrow().getPort();
    }

    /** Returns the current run of the pool. */
    PoolRun run() {
        return Objects.requireNonNull(run, "the pool is not running");
    }

    Pool pool() {
        return run().pool();
    }

    Hash256 tip() {
        return chain.chain.tip().hash();
    }

    /** Stops the pool but leaves its chain running. */
    void stop() {
        PoolRun current = run;
        if (current != null) {
            PoolLogName.callAs(name(), () -> {
                current.close();
                return current;
            });
        }
        federation = null;
    }

    @Override
    public void close() {
        try {
            stop();
        } finally {
            chain.close();
        }
    }
}
