package io.otedama.pool;

import io.otedama.pool.check.StartCheck;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.PoolCommand;
import io.otedama.pool.run.Replacement;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.pool.settings.PoolSettings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A pool on real nodes, until it is stopped. */
@Command(
        name = "run",
        description = {
            "Runs a pool on your coin daemon. Every reward goes to --address, and any user name may mine; with"
                    + " --payout, rewards are shared out and user names are addresses."
        },
        footer = {
            "",
            "Examples:",
            "  run --config pool.yaml",
            "  run --node http://user:password@127.0.0.1:8332 --address bc1q...",
            "  run --node http://127.0.0.1:9332 --cookie ~/.litecoin/.cookie --address ltc1q...",
            "",
            "Prints 'stratum: listening on HOST:PORT' when miners can connect. Stops on SIGINT and SIGTERM."
        })
final class RunCommand extends PoolCommand {

    @Mixin
    private final PoolOptions options = new PoolOptions();

    @Option(
            names = "--replace",
            description =
                    "Takes the place of the pool that runs on the same --data: gets ready beside it, then stops it."
                            + " Starts at once when there is none.")
    private boolean replace;

    @Override
    public Integer call() throws InterruptedException {

        PoolSettings settings = options.load();
        if (replace && !Replacement.await(settings, () -> StartCheck.require(settings, options::written), stop())) {
            return ExitCode.OK;
        }
        return new PoolLife(settings, options, output(), stop()).run(() -> {});
    }
}
