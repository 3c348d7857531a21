package io.otedama.pool;

import io.otedama.internal.ThreadWatch;
import io.otedama.operation.Reload;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.PoolCommand;
import io.otedama.pool.settings.PoolOptions;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code run} command: runs a pool on real nodes until it is stopped. */
@Command(
        name = "run",
        description = {
            "Runs a pool on your node. By default every reward goes to --address and any user name "
                    + "may mine. With --payout, rewards are split among miners, whose user names must be their "
                    + "addresses."
        },
        footer = {
            "",
            "Examples:",
            "  run                        (reads ./pool.yaml, as written by init)",
            "  run --config pool.yaml",
            "  run --node http://user:password@127.0.0.1:8332 --address bc1q...",
            "  run --node http://127.0.0.1:9332 --cookie ~/.litecoin/.cookie --address ltc1q...",
            "",
            "Prints 'stratum: listening on HOST:PORT' when miners can connect. Stops on SIGINT and SIGTERM.",
            "",
            "Manual: docs/reference/settings.md"
        })
final class RunCommand extends PoolCommand {
    @Mixin
    private final PoolOptions options = new PoolOptions();

    @Option(
            names = "--replace",
            description = "Replace the pool that is running on the same --data: check that this one can start, then"
                    + " stop the old one and take over. Starts normally if none is running.")
    private boolean replace;

    @Override
    public Integer call() throws InterruptedException {
        options.useDefaultFile();
        if (!replace) {
            return pool(new LoadedSettings(options)).run(Optional.empty(), () -> {});
        }
        FatalErrors fatalErrors =
                new FatalErrors(stopSignal()); // The replacement creates the event loops of the ports.
        ThreadWatch.Scope threads = fatalErrors.watch();
        try (Replacement replacement = new Replacement(options, stopSignal(), Replacement.MAX_WAIT)) {
            return fatalErrors.exitCode(run(replacement));
        } finally {
            threads.exit();
        }
    }

    private int run(Replacement replacement) throws InterruptedException {
        try {
            return replacement.takeOver()
                    ? pool(replacement.settings()).run(replacement.ports(), replacement::onStarted)
                    : ExitCode.OK;
        } catch (RuntimeException e) {
            replacement.onFailure(e);
            throw e;
        }
    }

    private ReloadablePool pool(LoadedSettings settings) {
        if (settings.settings().data() == null) {
            Reload.disable();
        }
        return new ReloadablePool(settings, options, output(), stopSignal());
    }
}
