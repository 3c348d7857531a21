package io.otedama.pool.run;

import static io.otedama.operation.Operation.FEDERATION_SHOW;

import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.internal.WholeFile;
import io.otedama.p2p.Federation;
import io.otedama.pool.console.Json;
import io.otedama.pool.input.ListenAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the state of the peer pools in a JSON file next to the federation key, for {@code federation show} to read.
 * One thread starts and closes it; it writes from a thread of its own.
 *
 * <pre>
 *   {"key": …, "listen": "HOST:PORT" or null,
 *    "members": [{"key": …, "linked": true, "height": …, …}, …]: each a {@link io.otedama.p2p.MemberState},
 *    "starting": true   only until miners can connect}
 * </pre>
 */
public final class FederationStatusFile implements AutoCloseable {
    public static final String STARTING = "starting";

    private static final long WRITE_INTERVAL_MS = 1_000;
    private static final long CLOSE_WAIT_MS = 5_000;
    private static final Log LOG = Log.of(FederationStatusFile.class);

    private final Federation federation;
    private final Path file;
    private final ScheduledExecutorService scheduler = Threads.scheduler("otedama-federation-notes");
    private String lastWritten = "";

    public FederationStatusFile(Federation federation, Path file) {
        this.federation = federation;
        this.file = file;

        write(true);
    }

    /**
     * Deletes the file for a pool without a federation, because the state that an earlier run wrote no longer applies.
     */
    public static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            LOG.warn(
                    "Cannot delete {}; " + FEDERATION_SHOW.mention() + " will report outdated state: {}",
                    file,
                    e.toString());
        }
    }

    public Federation federation() {
        return federation;
    }

    /** Starts updating the file periodically. Call after the pool has started. */
    void start() {
        var unused = scheduler.scheduleWithFixedDelay(() -> write(false), 0, WRITE_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    /**
     * Writes the file if its content has changed.
     *
     * @param starting true before miners can connect, so that the state of the previous run is not mistaken for the
     *     current one
     */
    private void write(boolean starting) {
        Map<String, Object> state = new LinkedHashMap<>();
        state.put("key", federation.key());
        state.put("listen", federation.address().map(ListenAddress::format).orElse(null));
        state.put("members", starting ? List.of() : federation.members());
        if (starting) {
            state.put(STARTING, true);
        }
        String json = Json.line(state);
        if (json.equals(lastWritten)) {
            return;
        }
        try {
            WholeFile.writeUnforced(file, json + "\n");
        } catch (IOException e) {
            LOG.warn(
                    "Cannot write {}; " + FEDERATION_SHOW.mention() + " will report outdated state: {}",
                    file,
                    e.toString());
        }
        lastWritten = json;
    }

    /** Stops updating the file, and leaves it in place. */
    @Override
    public void close() {
        Threads.shutdownAndWait(scheduler, CLOSE_WAIT_MS);
    }
}
