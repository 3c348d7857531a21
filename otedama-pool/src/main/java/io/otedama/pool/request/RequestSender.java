package io.otedama.pool.request;

import io.otedama.chain.Network;
import io.otedama.error.PoolException;
import io.otedama.internal.BoundedFile;
import io.otedama.internal.Threads;
import io.otedama.internal.WholeFile;
import io.otedama.metrics.Fleet;
import io.otedama.operator.OperatorAction;
import io.otedama.pool.request.RequestCodec.Request;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.storage.journal.FileJournal;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Sends an operator action to the pool that is running in a data directory, and waits for its result. */
public final class RequestSender {
    /** The error of a command whose request a running pool has left unclaimed. */
    public static final String NOT_TAKEN =
            "a pool runs in this directory, but did not take the request. If it is starting or busy, repeat the command. In a cluster, run it on the leader's host";

    private static final Duration CLAIM_TIMEOUT = Duration.ofSeconds(30);

    /** A reversal replays a part of the journal. */
    private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(10);

    private static final long POLL_NS = 20_000_000;

    private final Path directory;
    private final Path journal;
    private final Duration claimTimeout;

    public RequestSender(Path data) {
        this(data, CLAIM_TIMEOUT);
    }

    RequestSender(Path data, Duration claimTimeout) {
        this(data, DataDirectory.REQUESTS, claimTimeout);
    }

    RequestSender(Path data, DataDirectory inbox) {
        this(data, inbox, CLAIM_TIMEOUT);
    }

    private RequestSender(Path data, DataDirectory inbox, Duration claimTimeout) {
        this.directory = inbox.in(data);
        this.journal = DataDirectory.JOURNAL.in(data);
        this.claimTimeout = claimTimeout;
    }

    /** Returns whether this user may leave a request, which one who can only read the data directory may not. */
    public boolean maySend() {
        return Files.isWritable(directory);
    }

    /**
     * Has the pool apply the action.
     *
     * @return its report, once its records are durable; empty if no pool took the request, so that nothing was written
     * @throws PoolException if the pool rejected the action, or if the outcome is unknown; the message says which
     */
    public <R> Optional<R> send(Network chain, OperatorAction<R> action, Class<R> reportType) {
        return exchange(new Request(chain.name(), action), reportType);
    }

    /** Like {@link #send}, but the pool only reports the effect that the action would have. */
    public <R> Optional<R> preview(Network chain, OperatorAction<R> action, Class<R> reportType) {
        return exchange(new Request(chain.name(), action, true), reportType);
    }

    /** Has the pool lift a ban. Returns whether there was one, or empty if no pool took the request. */
    public Optional<Boolean> unban(String network) {
        return control(new RequestCodec.Unban(network), Boolean.class);
    }

    /** Has the pool dismiss a worker, or an account's. Returns their number, or empty if no pool took the request. */
    public Optional<Integer> dismiss(boolean isWorker, String name, Fleet.Cause cause) {
        return control(new RequestCodec.Dismiss(isWorker, name, cause), Integer.class);
    }

    private <R> Optional<R> control(RequestCodec.Message message, Class<R> reportType) {
        return Files.isDirectory(directory)
                ? exchange(RequestCodec.encodeControl(message), reportType)
                : Optional.empty();
    }

    private <R> Optional<R> exchange(Request request, Class<R> reportType) {
        return Files.isDirectory(directory) ? exchange(RequestCodec.encode(request), reportType) : Optional.empty();
    }

    <R> Optional<R> exchange(String request, Class<R> reportType) {
        RequestFiles files = RequestFiles.create(directory);
        submit(files, request);
        try {
            return awaitClaim(files) ? Optional.of(awaitResponse(files, reportType)) : Optional.empty();
        } catch (IOException e) {
            throw new PoolException(
                    "the pool did not confirm the request, and may or may not have applied it. Check the"
                            + " ledger before you repeat the command: " + e,
                    e);
        }
    }

    private void submit(RequestFiles files, String request) {
        try {
            WholeFile.writeUnforced(files.request(), request);
        } catch (IOException e) {
            String remedy =
                    e instanceof AccessDeniedException ? ". Run the command as the pool's user, with sudo -u" : "";
            throw new PoolException(
                    "cannot send the request to the running pool, and nothing was written: " + e + remedy, e);
        }
    }

    /** Returns false if the request was withdrawn before the pool could claim it. */
    private boolean awaitClaim(RequestFiles files) throws IOException {
        return Threads.poll(() -> !Files.exists(files.request()), claimTimeout, POLL_NS)
                || !Files.deleteIfExists(files.request());
    }

    private <R> R awaitResponse(RequestFiles files, Class<R> reportType) throws IOException {
        // the pool writes the response before it deletes its claim, and a pool that dies leaves the claim behind
        Threads.poll(
                () -> Files.exists(files.response()) || !Files.exists(files.claimed()) || !FileJournal.isInUse(journal),
                RESPONSE_TIMEOUT,
                POLL_NS);
        byte[] response = BoundedFile.read(files.response(), RequestCodec.MAX_BYTES);
        Files.deleteIfExists(files.response());
        return RequestCodec.decodeResponse(response, reportType);
    }
}
