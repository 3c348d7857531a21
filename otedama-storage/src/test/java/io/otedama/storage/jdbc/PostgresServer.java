package io.otedama.storage.jdbc;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.time.Duration;

/** A real PostgreSQL for a test. */
public final class PostgresServer {
    /** The library's own ten seconds are too few on a busy machine. */
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    private PostgresServer() {}

    /** Tries twice: the port that was found free may be another program's by the time the server wants it. */
    public static EmbeddedPostgres start() throws IOException {
        try {
            return EmbeddedPostgres.builder().setPGStartupWait(PATIENCE).start();
        } catch (IOException first) {
            return EmbeddedPostgres.builder().setPGStartupWait(PATIENCE).start();
        }
    }
}
