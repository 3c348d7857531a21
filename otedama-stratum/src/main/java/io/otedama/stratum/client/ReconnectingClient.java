package io.otedama.stratum.client;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The base class of both Stratum clients. It keeps one connection at a time and the current job, and reconnects as
 * {@link ClientLife} decides. Not for subclassing outside this module.
 *
 * <p>Threads: every method may be called from any thread and none blocks, except {@link #close}. All events come on the
 * client's one event loop. A group that is passed in serves any number of clients and is never shut down here; without
 * one the client owns a single daemon thread that ends with {@link #close}.
 *
 * @param <L> the protocol's connection
 * @param <S> what was agreed when a connection became ready
 */
public abstract class ReconnectingClient<L extends ClientLink, S> implements MiningSource, AutoCloseable {
    private final ClientLife<L> life;
    private final ListenerFan<WorkListener> workListeners = new ListenerFan<>();
    private final CompletableFuture<S> first = new CompletableFuture<>();

    protected ReconnectingClient(@Nullable EventLoopGroup group, ReconnectPolicy reconnect, InetSocketAddress server) {
        this.life = new ClientLife<>(group, reconnect, server, new Owner());
    }

    /**
     * Begins to connect. Calling it again changes nothing.
     *
     * @return completes when the client first becomes ready; exceptionally, with {@link IllegalStateException}, when it
     *     was closed or gave up before
     */
    public CompletableFuture<S> start() {
        life.start();
        return first.copy();
    }

    /** From now on the server may redirect this client only to another port of the configured host. */
    public void ignoreRedirectsToOtherHosts() {
        life.stayOnHost();
    }

    /** Drops the connection, if there is one; the client connects again as its policy says. */
    public void disconnect() {
        life.disconnect();
    }

    @Override
    public void addWorkListener(WorkListener listener) {
        workListeners.add(listener);
    }

    @Override
    public void removeWorkListener(WorkListener listener) {
        workListeners.remove(listener);
    }

    public ClientState state() {
        return life.state();
    }

    /**
     * Closes the connection; pending submits complete with {@link SubmitOutcome#CONNECTION_LOST}. Waits for that, and
     * for the client's own thread to exit, unless called on the event loop.
     */
    @Override
    public void close() {
        life.close();
    }

    // ---- for the protocols

    /** Creates a connection that is not open yet. */
    protected abstract L connect(long number, InetSocketAddress server, EventLoop loop);

    /** Tells the protocol's listeners that there will be no further connection. */
    protected abstract void announceStop();

    protected final ClientLife<L> life() {
        return life;
    }

    /** The connection that delivered a job. If it has closed, the listener is notified and the result is null. */
    protected final @Nullable L linkOfJob(long connection, long token, SubmitListener listener) {
        L current = life.link();
        if (current != null && current.number() == connection) {
            return current;
        }
        listener.onReply(token, SubmitOutcome.NOT_SENT, 0, "the connection that delivered this job is closed");
        return null;
    }

    protected final CompletableFuture<SubmitReply> submitForReply(
            MinerJob job, byte[] extranonce, int time, int nonce, int versionBits) {
        CompletableFuture<SubmitReply> reply = new CompletableFuture<>();
        SubmitListener listener =
                (token, outcome, code, message) -> reply.complete(new SubmitReply(outcome, code, message));
        submit(0, job, extranonce, time, nonce, versionBits, listener);
        return reply;
    }

    /** @param announce tells the protocol's listeners; they are up to date when {@link #start} completes */
    protected final void becomeReady(S agreed, Runnable announce) {
        life.ready();
        announce.run();
        first.complete(agreed);
    }

    protected final void announceWork(@Nullable MinerJob job) {
        workListeners.forEach(listener -> listener.onWork(job));
    }

    /** @param announce tells the protocol's listeners, before the next attempt is planned */
    protected final void becomeDisconnected(@Nullable Redirect redirect, Runnable announce) {
        life.closed();
        announceWork(null);
        announce.run();
        life.closedAnnounced(redirect);
    }

    private final class Owner implements ClientLife.Owner<L> {
        @Override
        public L connect(long number, InetSocketAddress server, EventLoop loop) {
            return ReconnectingClient.this.connect(number, server, loop);
        }

        @Override
        public void stopped() {
            first.completeExceptionally(new IllegalStateException("the client stopped before it was ready"));
            announceStop();
        }
    }
}
