package io.otedama.pool.request;

import io.otedama.error.PoolException;
import io.otedama.internal.Directories;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.security.RepeatLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Passes the requests of {@code replica take-over} to the running cluster node, one at a time and on its own thread. */
public final class TakeoverInbox implements AutoCloseable {
    private static final Log LOG = Log.of(TakeoverInbox.class);
    private static final String FENCED = "fenced";
    private static final String UNFENCED = "unfenced";
    private static final String FORCED = " forced";
    private static final long POLL_MS = 250;
    private static final long CLOSE_MS = 2_000;

    private final Path directory;
    private final Handler handler;
    private final RepeatLog repeats = new RepeatLog(LOG);
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Thread thread = Threads.of("otedama-takeover", this::run);

    /** Carries out a request. */
    public interface Handler {
        /** Returns the report, or throws a {@link PoolException} for the command to print. */
        Object takeOver(boolean isFenced, boolean isForced);
    }

    public TakeoverInbox(Path data, Handler handler) {
        this.directory = DataDirectory.REPLICA.in(data);
        this.handler = handler;
    }

    /** Sends a request like {@link RequestSender#send}. */
    public static <R> Optional<R> send(Path data, boolean isFenced, boolean isForced, Class<R> reportType) {
        return new RequestSender(data, DataDirectory.REPLICA)
                .exchange((isFenced ? FENCED : UNFENCED) + (isForced ? FORCED : ""), reportType);
    }

    /** Discards the requests to an earlier process, which nobody expects to take effect any more. Call it as soon as the journal is locked. */
    public void deleteStale() throws IOException {
        for (Path file : Directories.list(directory, "*.{request,claimed}")) {
            Files.deleteIfExists(file);
        }
    }

    public void start() {
        thread.start();
    }

    private void run() {
        while (!Threads.awaitStop(closed, POLL_MS, TimeUnit.MILLISECONDS)) {
            try {
                for (RequestFiles files : RequestFiles.unclaimed(directory)) {
                    files.serve(this::responseTo);
                }
            } catch (IOException | RuntimeException e) {
                repeats.warn("requests", "Cannot process a command's request in " + directory + ": " + e);
            }
        }
    }

    private String responseTo(Path request) {
        try {
            String text = Files.readString(request);
            return RequestCodec.encodeReport(handler.takeOver(!text.startsWith(UNFENCED), text.endsWith(FORCED)));
        } catch (IOException e) {
            return RequestCodec.encodeFailure(
                    new PoolException("the node cannot read the request. Run the command as the pool's user: " + e, e));
        } catch (PoolException e) {
            return RequestCodec.encodeFailure(e);
        }
    }

    /** Waits briefly for a response that is being written. */
    @Override
    public void close() {
        closed.countDown();
        Threads.join(thread, CLOSE_MS);
    }
}
