package io.otedama.pool;

import io.otedama.error.StoreException;
import io.otedama.gateway.remote.ReportedPool;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.PoolCommand;
import io.otedama.pool.run.GatewayRun;
import io.otedama.pool.settings.GatewayOptions;
import io.otedama.storage.jdbc.PostgresStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows a pool that runs elsewhere. */
@Command(
        name = "gateway",
        description =
                "Shows a pool that runs on another machine, from its PostgreSQL store alone: page, REST and WebSocket.",
        footer = {
            "",
            "Example:",
            "  gateway --store 'jdbc:postgresql://db.example/pool?user=reader&password=$${DB_PASSWORD}'",
            "",
            "Prints 'http: listening on HOST:PORT'. Stops on SIGINT and SIGTERM."
        })
final class GatewayCommand extends PoolCommand {
    private static final Logger LOG = LoggerFactory.getLogger(GatewayCommand.class);

    @Mixin
    private final GatewayOptions options = new GatewayOptions();

    @Override
    public Integer call() {
        GatewayOptions.Settings settings = options.load();
        try (PostgresStore store = settings.store().openToRead();
                ReportedPool pool = new ReportedPool(store, store);
                GatewayRun http = new GatewayRun(settings.http())) {
            pool.start();
            http.open(pool, output());
            http.announce(output());
            warnOfRights(store);
            stop().requested().join();
        }
        return ExitCode.OK;
    }

    /** Whoever gets hold of this machine has its login. */
    private void warnOfRights(PostgresStore store) {
        try {
            if (store.mayWrite()) {
                output().tell("the store's user may change the pool's tables: a gateway needs one that may only read");
            }
        } catch (StoreException e) {
            LOG.debug("the store is away", e); // which is told by whoever waits for it
        }
    }
}
