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
    private final DemoChainParameters terms;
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
            DemoChainParameters terms,
            Path home,
            MiningGate gate,
            CommandOutput output,
            StopSignal stop) {
        this.settings = settings;
        this.terms = terms;
        this.keyFile = DataDirectory.FEDERATION_KEY.in(home);
        this.output = output;
        this.stop = stop;
        this.chain = PoolLogName.as(name(), () -> new DemoChain(settings, terms, gate));
    }

    /**
     * Starts the pool and prints its addresses. It connects to the peers that are running; the others connect to it
     * when they start.
     *
     * @return false if a stop signal interrupted the start
     */
    boolean start(List<DemoPool> all) {
        return PoolLogName.as(name(), () -> startNamed(all));
    }

    String name() {
        return "pool " + (settings.number() + 1);
    }

    private boolean startNamed(List<DemoPool> all) {
        List<String> members = all.stream()
                .filter(other -> other != this)
                .map(DemoPool::asMember)
                .toList();
        PoolAssembly assembly = PoolAssembly.of(settings.on(chain, terms)
                .federation(new FederationSettings(keyFile, new InetSocketAddress(LOOPBACK, 0), "demo", members))
                .build());
        run = new PoolRun(assembly, output.ofOneAmongSeveral(name()), stop);
        if (!run.start()) {
            return false;
        }
        federation = Objects.requireNonNull(assembly.federation()).federation();
        output.contract(name() + ": "
                + run.httpUrl().map(page -> page + " ").orElse("") + "stratum="
                + ListenAddress.show(
                        settings.pool().listen(), run.server().localAddress().getPort()));
        return true;
    }

    private String asMember() {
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
        PoolRun ending = run;
        if (ending != null) {
            PoolLogName.as(name(), () -> {
                ending.close();
                return ending;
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
