package io.otedama.pool.request;

import io.otedama.Pool;
import io.otedama.PoolCoin;
import io.otedama.activity.Actor;
import io.otedama.error.MemoryShortage;
import io.otedama.error.PoolException;
import io.otedama.internal.BoundedFile;
import io.otedama.internal.Directories;
import io.otedama.internal.Log;
import io.otedama.internal.PoolClosedException;
import io.otedama.internal.SpareHeap;
import io.otedama.internal.Threads;
import io.otedama.metrics.Fleet;
import io.otedama.operator.RunPayoutsAction;
import io.otedama.pool.files.FileWatch;
import io.otedama.pool.request.RequestCodec.Message;
import io.otedama.pool.request.RequestCodec.Request;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.security.RepeatLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;

/** Applies the operator actions that commands send to a running pool, one at a time and on its own thread. Only payout runs overlap. */
public final class RequestInbox implements AutoCloseable {
    private static final Log LOG = Log.of(RequestInbox.class);

    /** A request takes several times its size while it is parsed. */
    private static final int MAX_REQUEST_BYTES = (int) Math.min(RequestCodec.MAX_BYTES, SpareHeap.BYTES / 6);

    private static final long CLOSE_MS = 5_000;

    private final Path directory;
    private final Pool pool;
    private final RepeatLog repeats = new RepeatLog(LOG);
    private final ScheduledExecutorService thread = Threads.sharedScheduler("otedama-requests");
    private final FileWatch watch = new FileWatch(thread, () -> {
        poll();
        return false;
    });

    public RequestInbox(Path data, Pool pool) {
        this.directory = DataDirectory.REQUESTS.in(data);
        this.pool = pool;
    }

    /** Call once the pool is running. A failure is only logged, because mining does not depend on the inbox. */
    public void start() {
        try {
            delete(directory);
            Files.createDirectory(directory, ownerOnly());
            watch.onNewFile(directory, RequestFiles::isRequest).start();
        } catch (IOException | UncheckedIOException e) {
            LOG.warn(
                    "Cannot create {}, so commands cannot change the ledger while this pool runs. Use the admin API"
                            + " instead: {}",
                    directory,
                    e.toString());
        }
    }

    /** Deletes the inbox that a killed pool has left, at which commands would wait in vain. A failure is only logged. */
    public static void deleteStale(Path data) {
        try {
            delete(DataDirectory.REQUESTS.in(data));
        } catch (IOException | UncheckedIOException e) {
            LOG.warn("Cannot delete the requests to an earlier run: {}", e.toString());
        }
    }

    private static void delete(Path directory) throws IOException {
        if (Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
            Directories.delete(directory);
        }
    }

    private FileAttribute<?>[] ownerOnly() {
        return directory.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"))
                }
                : new FileAttribute<?>[0];
    }

    void poll() {
        try {
            for (RequestFiles files : RequestFiles.unclaimed(directory)) {
                if (files.claim()) {
                    serve(files);
                }
            }
        } catch (IOException | RuntimeException | Error e) {
            warn(e);
        }
    }

    private void warn(Throwable failure) {
        repeats.warn("requests", "Cannot process a command's request in " + directory + ": " + failure);
    }

    private void serve(RequestFiles files) {
        Message message;
        try {
            message = read(files.claimed());
        } catch (RuntimeException | Error e) {
            respond(files, () -> {
                throw e;
            });
            return;
        }
        if (message instanceof Request request && request.action() instanceof RunPayoutsAction) {
            // The operator must be able to pause the run. The payout service's queue limits these threads.
            Threads.of("otedama-payout-request", () -> respond(files, () -> apply(message)))
                    .start();
        } else {
            respond(files, () -> apply(message));
        }
    }

    private void respond(RequestFiles files, Supplier<Object> work) {
        try {
            files.respond(() -> responseTo(files.claimed(), work));
        } catch (IOException | RuntimeException | Error e) {
            warn(e);
        }
    }

    private String responseTo(Path file, Supplier<Object> work) {
        try {
            return RequestCodec.encodeReport(pool.activityLog().attributing(senderOf(file), work));
        } catch (PoolException | PoolClosedException e) {
            return RequestCodec.encodeFailure(e);
        }
    }

    /** The file's owner is the user who ran the command, which nothing in the request could prove. */
    private static Actor senderOf(Path file) {
        try {
            return Actor.command(Files.getOwner(file).getName());
        } catch (IOException | UnsupportedOperationException e) {
            return Actor.command("");
        }
    }

    private static Message read(Path file) {
        try {
            byte[] bytes = BoundedFile.read(file, MAX_REQUEST_BYTES);
            if (RequestCodec.hasListAbove(bytes, SpareHeap.MAX_LISTED_ACCOUNTS)) {
                throw new PoolException(tooLarge());
            }
            return RequestCodec.decodeRequest(bytes);
        } catch (BoundedFile.TooLargeException e) {
            throw new PoolException(tooLarge(), e);
        } catch (IOException e) {
            throw new PoolException(
                    "the running pool cannot read the request, and nothing was written. Run the command"
                            + " as the pool's user and with the pool's version: " + e,
                    e);
        }
    }

    private static String tooLarge() {
        return "the request is too large for the running pool, and nothing was written. Split the file. The pool's "
                + MemoryShortage.advice();
    }

    private Object apply(Message message) {
        if (message instanceof RequestCodec.Unban unban) {
            return pool.control().orElseThrow(PoolClosedException::new).unban(unban.network());
        }
        if (message instanceof RequestCodec.Dismiss dismiss) {
            Fleet fleet = pool.fleet().orElseThrow(PoolClosedException::new);
            return dismiss.isWorker()
                    ? fleet.dismissWorker(dismiss.name(), dismiss.cause())
                    : fleet.dismissAccount(dismiss.name(), dismiss.cause());
        }
        Request request = (Request) message;
        PoolCoin coin = pool.coin(request.chain())
                .orElseThrow(
                        () -> new PoolException(
                                "the running pool does not mine " + request.chain()
                                        + ", and nothing was written. Stop the pool and repeat the command, or add the coin to 'merged' again"));
        if (request.isPreview()) {
            return coin.treasury().operatorLedger().preview(request.action());
        }
        Object report = coin.treasury().operatorLedger().apply(request.action());
        LOG.info(
                "Applied {} from a command to the {} ledger",
                request.action().getClass().getSimpleName(),
                coin.ticker());
        return report;
    }

    /** Waits briefly for an action in progress. Call before the pool closes. */
    @Override
    public void close() {
        watch.close();
        Threads.shutdownAndWait(thread, CLOSE_MS);
        try {
            Files.deleteIfExists(directory);
        } catch (IOException e) {
            LOG.debug("{} is left for a command that is still waiting: {}", directory, e.toString());
        }
    }
}
