package com.example.storage;

import com.sun.net.httpserver.HttpServer;
import com.zaxxer.hikari.HikariDataSource;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.otedama.PoolState;
import io.otedama.gateway.metrics.MicrometerMetrics;
import io.otedama.pool.embed.Otedama;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.sql.SQLException;

/** An application with its own database, registry and logging, which runs a pool for its users. */
public final class PoolApplication {
    private PoolApplication() {}

    public static void main(String[] args) throws IOException, SQLException {
        if (args.length != 2) {
            System.err.println("Arguments: POOL.YAML HTTP_PORT");
            System.exit(2);
        }
        if (run(Path.of(args[0]), Integer.parseInt(args[1])) == PoolState.FAILED) {
            System.exit(1);
        }
    }

    private static PoolState run(Path settings, int httpPort) throws IOException, SQLException {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        try (HikariDataSource database = new HikariDataSource()) {
            database.setJdbcUrl("jdbc:sqlite:" + settings.resolveSibling("users.db"));
            database.setMetricRegistry(registry);
            UserTable users = new UserTable(database);
            try (Otedama pool = Otedama.builder(settings)
                    .authenticator(users)
                    .metrics(new MicrometerMetrics(registry))
                    .noDashboard()
                    .closeOnShutdown()
                    .start()) {
                HttpServer http =
                        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), httpPort), 0);
                http.createContext("/", new BackOffice(pool, users, registry));
                http.start();
                PoolState end = pool.awaitTermination();
                http.stop(0);
                return end;
            }
        }
    }
}
