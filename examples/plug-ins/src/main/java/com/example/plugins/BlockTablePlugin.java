package com.example.plugins;

import io.otedama.event.PoolEvent;
import io.otedama.event.PoolListener;
import io.otedama.plugin.ListenerPlugin;
import io.otedama.plugin.PluginParameters;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.concurrent.Callable;

/** {@code listeners: block-table:url=JDBC_URL}: each found block becomes a row of {@code blocks(hash, height, worker, reward, status)}. */
public class BlockTablePlugin implements ListenerPlugin {
    @Override
    public String name() {
        return "block-table";
    }

    @Override
    public Callable<PoolListener> configure(PluginParameters parameters) {
        String url = parameters.text("url");
        return () -> {
            executeUpdate(
                    url,
                    "CREATE TABLE IF NOT EXISTS blocks (hash TEXT PRIMARY KEY, height INTEGER, worker TEXT, reward BIGINT, status TEXT)");
            return event -> write(url, event);
        };
    }

    /**
     * Writes a block event to the table. A listener may block on its database, because that delays only other
     * listeners.
     */
    private static void write(String url, PoolEvent event) {
        if (event instanceof PoolEvent.BlockFound found) {
            executeUpdate(
                    url,
                    "INSERT INTO blocks VALUES (?, ?, ?, ?, 'FOUND') ON CONFLICT DO NOTHING",
                    found.hash().toString(),
                    found.height(),
                    found.worker(),
                    found.coinbaseValue());
        } else if (event instanceof PoolEvent.BlockStatusChanged changed) {
            executeUpdate(
                    url,
                    "UPDATE blocks SET status = ? WHERE hash = ?",
                    changed.status().name(),
                    changed.hash().toString());
        }
    }

    /** Executes one update. Blocks are rare, so each update opens its own connection. */
    private static void executeUpdate(String url, String sql, Object... values) {
        try (Connection database = DriverManager.getConnection(url);
                PreparedStatement statement = database.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            statement.executeUpdate();
        } catch (SQLException e) {
            // The pool logs the exception and continues.
            throw new IllegalStateException("cannot write to the blocks table", e);
        }
    }
}
