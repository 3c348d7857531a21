package io.otedama.pool.growth;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.storage.jdbc.PostgresServer;
import io.otedama.testkit.Tags;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A small-scale version of {@link RouteMeasurement}. */
@Tag(Tags.POSTGRES)
class StoreResponsesIT {
    private static final int ACCOUNTS = 30;
    private static final int BLOCKS = 20;

    @TempDir
    Path data;

    @Test
    void everyRouteRespondsIdenticallyFromBothStores() throws IOException {
        try (EmbeddedPostgres server = PostgresServer.start();
                TwoStores stores = new TwoStores(data, server.getJdbcUrl("postgres", "postgres"), ACCOUNTS, BLOCKS)) {
            int compared = 0;
            for (String route : stores.routes(7)) {
                if (TwoStores.isPoolDataRoute(route)) {
                    compared += stores.compare(route);
                }
            }
            assertThat(compared).isGreaterThan(30);
        }
    }
}
