package io.otedama.pool;

import io.otedama.PoolSnapshot;
import io.otedama.PoolState;
import io.otedama.chain.Amount;
import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.pool.check.EarlierDataCheck;
import io.otedama.pool.check.StartCheck;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.PoolCommand;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.Problems;
import io.otedama.pool.run.PoolAssembly;
import io.otedama.pool.run.PoolMember;
import io.otedama.pool.run.PoolRun;
import io.otedama.pool.run.Replacement;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.settings.ReplicaSettings;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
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
    private static final Logger LOG = LoggerFactory.getLogger(RunCommand.class);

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
        PoolSettings settings = load();
        if (replace && !Replacement.await(settings, () -> StartCheck.require(settings, options::written), stop())) {
            return ExitCode.OK;
        }
        LOG.info("nodes {}, rewards to {}", settings.nodes(), settings.address());
        ReplicaSettings group = settings.replica();
        if (group != null && settings.data() != null) {
            return lead(settings, group, settings.data());
        }
        EarlierDataCheck.warnWithoutBooks(settings);
        return live(settings, new PoolRun(PoolAssembly.of(settings), output(), stop()));
    }

    /** Runs the pool whenever this machine leads. One that fails here ends the process, and another machine leads. */
    private int lead(PoolSettings settings, ReplicaSettings group, Path data) throws InterruptedException {
        try (PoolMember member = PoolMember.open(settings, group, data, output(), stop())) {
            while (member != null) {
                PoolAssembly pool = member.awaitLeadership(() -> StartCheck.require(settings, options::written));
                if (pool == null) {
                    break;
                }
                PoolRun run = new PoolRun(pool, output(), stop());
                try {
                    int code = live(settings, run);
                    if (!run.hasLostLeadership()) {
                        return code;
                    }
                } catch (PoolException e) {
                    if (member.leads()) {
                        throw e;
                    }
                    LOG.info("another machine leads before the pool has started here: {}", e.getMessage());
                }
            }
            return ExitCode.OK;
        }
    }

    /** One life of a pool. */
    private int live(PoolSettings settings, PoolRun run) {
        try (run;
                MembersWatch members = new MembersWatch(options.file(), () -> load().federation())) {
            if (run.start()) {
                members.start(run.federation(), settings.federation());
                new StartReport(settings, options::written).tell(run);
                run.ending().join();
                report(run);
            }
        } catch (ConfigurationException e) {
            throw Problems.renamed(e, key -> options.written(PoolSettings.key(key)));
        }
        return run.exitCode();
    }

    private PoolSettings load() {
        return options.load(new EnvironmentText(System::getenv));
    }

    private static void report(PoolRun run) {
        if (run.pool().state() == PoolState.RUNNING) {
            PoolSnapshot last = run.pool().snapshot();
            LOG.info(
                    "stopping after {} shares and {} blocks, earned {}",
                    last.creditedShares(),
                    last.blocks().size(),
                    Amount.toCoins(last.earned()));
        }
    }
}
