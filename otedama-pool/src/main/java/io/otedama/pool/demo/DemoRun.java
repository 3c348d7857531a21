package io.otedama.pool.demo;

import io.otedama.error.PoolException;
import io.otedama.internal.Directories;
import io.otedama.internal.Log;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.LiveLine;
import io.otedama.pool.console.StopSignal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The base class of the demos. It holds the settings, the miners' throttle and the output, and prints the final
 * summary line.
 */
abstract class DemoRun {
    static final Duration REDRAW_INTERVAL = Duration.ofMillis(500);

    private static final Log LOG = Log.of(DemoRun.class);

    final DemoSettings settings;
    final CommandOutput output;
    final StopSignal stop;
    final MiningGate gate;

    final DemoPace pace;

    private final long millisPerBlock;

    DemoRun(DemoSettings settings, long millisPerBlock, CommandOutput output, StopSignal stop) {
        this.settings = settings;
        this.millisPerBlock = millisPerBlock;
        this.output = output;
        this.stop = stop;
        this.gate = new MiningGate(settings.algorithm());

        this.pace = new DemoPace(gate, millisPerBlock, System::nanoTime);
    }

    /**
     * Returns the parameters of the chain in a data directory or, for a new chain, a difficulty calibrated to this many
     * miners on this host.
     */
    final DemoChainParameters chainParameters(@Nullable Path data, int miners) {
        return DemoChainParameters.of(data, settings.maturity(), () -> {
            int threads = Math.max(1, Math.min(miners, Runtime.getRuntime().availableProcessors()));
            long hashesPerSecond = HashSpeed.measure(settings.algorithm(), threads);
            LOG.info("Measured CPU hashrate: {}", LiveLine.hashrate((double) hashesPerSecond));
            return HashSpeed.bitsFor(hashesPerSecond * millisPerBlock / 1_000);
        });
    }

    /** The body of a demo, which runs in a data directory and returns the exit code. */
    interface DemoBody {
        int run(Path home) throws IOException;
    }

    /** Runs a demo in a temporary directory, which is deleted afterwards. */
    static int inTemporaryDirectory(DemoBody demo) {
        try {
            Path home = Files.createTempDirectory("otedama-demo");
            try {
                return demo.run(home);
            } finally {
                Directories.delete(home);
            }
        } catch (IOException e) {
            throw new PoolException("the demo's temporary directory cannot be used: " + e, e);
        }
    }

    /** Prints the final summary line for scripts. */
    final void printResultLine(int blocks, long accepted, long rejected, long paid) {
        output.printResult(
                "demo: blocks=" + blocks + " accepted=" + accepted + " rejected=" + rejected + " paid=" + paid);
    }
}
