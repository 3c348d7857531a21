package com.example.integrator;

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
            change(
                    url,
                    "CREATE TABLE IF NOT EXISTS blocks (hash TEXT PRIMARY KEY, height INTEGER, worker TEXT, reward BIGINT, status TEXT)");
            return event -> write(url, event);
        };
    }

    /** A listener may wait for its database: only other listeners wait with it. */
    private static void write(String url, PoolEvent event) {
        if (event instanceof PoolEvent.BlockFound found) {
            change(
                    url,
                    "INSERT INTO blocks VALUES (?, ?, ?, ?, 'FOUND') ON CONFLICT DO NOTHING",
                    found.hash().toString(),
                    found.height(),
                    found.worker(),
                    found.coinbaseValue());
        } else if (event instanceof PoolEvent.BlockStatusChanged changed) {
            change(
                    url,
                    "UPDATE blocks SET status = ? WHERE hash = ?",
                    changed.status().name(),
                    changed.hash().toString());
        }
    }

    /** Blocks are rare, so each has a connection of its own. */
    private static void change(String url, String sql, Object... values) {
        try (Connection database = DriverManager.getConnection(url);
                PreparedStatement statement = database.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            statement.executeUpdate();
        } catch (SQLException e) {
            throw new IllegalStateException("cannot write to the blocks table", e); // the pool logs it, and goes on
        }
    }
}
