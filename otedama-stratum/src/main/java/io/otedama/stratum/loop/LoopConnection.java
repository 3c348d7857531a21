package io.otedama.stratum.loop;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.otedama.memory.Client;
import io.otedama.security.GuardedConnection;
import io.otedama.security.Misbehaviour;
import io.otedama.session.MinerConnection;
import io.otedama.session.MinerSession;
import io.otedama.session.PortDifficulty;
import io.otedama.session.ShareSubmission;
import io.otedama.share.ShareVerdict;
import io.otedama.stratum.transport.ConnectionMemory;
import io.otedama.stratum.transport.ConnectionTimeouts;
import io.otedama.stratum.transport.StratumLimits;
import java.io.IOException;
import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The protocol-independent part of a miner's connection: flow control, rate limits, timeouts and job delivery. Confined
 * to the event loop.
 *
 * <p>Received bytes go to the protocol's decoder, which calls {@code isReady()} before each message. If that returns
 * false, reading stops and the remaining bytes are kept until {@code flushAndResume()} resumes it:
 *
 * <ul>
 *   <li>If the engine's ring buffer is full or the request rate is exceeded, reading is retried every millisecond and
 *       after each batch of share verdicts.
 *   <li>If too many shares await a verdict, reading resumes after the next verdict.
 *   <li>If the miner is not reading its responses, reading resumes when the socket is writable again.
 *   <li>If the backlog is full, reading resumes when the first login in it has been checked.
 * </ul>
 *
 * <p>While an application's authenticator checks a login, that request and the following ones wait in a backlog.
 * Reading continues, so that a proxy's logins are checked in parallel and the shares of its other workers do not wait.
 *
 * <p>Jobs for a miner that is not reading are held back, and only the newest is sent once the socket is writable. After
 * a minute without a job, the protocol sends a keep-alive.
 */
public abstract class LoopConnection<J extends LoopJob> extends ProtocolHandler<J> {
    /** The keep-alive interval. Miners reconnect after 90 seconds without a message. */
    private static final long KEEP_ALIVE_NS = TimeUnit.MINUTES.toNanos(1);

    private static final CompletableFuture<?> NO_CHECK = CompletableFuture.completedFuture(true);

    /** This connection's index in the loop's list. Maintained by the loop. */
    int index;

    /** Whether this connection is in the loop's retry queue. Maintained by the loop. */
    boolean awaitingRetry;

    private final MinerLoop<J> loop;
    private final StratumLimits limits;
    private final Channel channel;
    private final InetAddress address;
    private final Outbound out;
    private final ConnectionMemory memory;
    private final RequestRateLimiter rateLimiter;
    private final GuardedConnection guarded;
    private final PeerGuard guard;
    private final ConnectionTimeouts timeouts;

    /** The number of submitted shares that await a verdict. */
    private int inFlightSubmits;

    /**
     * The session whose share is waiting for a slot in the ring buffer, or null. There is at most one, because reading
     * pauses meanwhile.
     */
    private @Nullable MinerSession parkedSession;

    private @Nullable Backlog backlog; // Created lazily, because the built-in authenticators need none.
    private boolean toldToTryAgain;
    private long blockedSinceNs;
    private long lastJobSentNs;
    private boolean jobDeferred;
    private boolean newBlockDeferred;
    private boolean blocked;
    private boolean suspended;
    private boolean readingStopped;
    private boolean loginRevoked;
    private boolean closing;

    @SuppressWarnings("this-escape") // PeerGuard's constructor only stores the reference.
    protected LoopConnection(MinerLoop<J> loop, Channel channel, InetAddress address, Outbound out) {
        this.loop = loop;
        this.limits = loop.context().limits();
        this.channel = channel;
        this.address = address;
        this.out = out;
        this.memory = ConnectionMemory.of(channel);
        long now = loop.beginTurn();
        this.rateLimiter = new RequestRateLimiter(limits, now);
        this.timeouts = new ConnectionTimeouts(limits, now);
        this.guarded = loop.context().guard().open(address);
        this.guard = new PeerGuard(guarded, this, loop);
        this.lastJobSentNs = now;
    }

    public final PeerGuard guard() {
        return guard;
    }

    public final InetAddress address() {
        return address;
    }

    /** Returns this connection's account with the memory budget. */
    public final Client client() {
        return memory.client();
    }

    /** Opens a session that is charged to this connection. Returns null if the pool or the memory budget has no room for it. */
    public final @Nullable MinerSession connect(MinerConnection miner, PortDifficulty port) {
        MinerSession session = loop.lane().connect(miner, port);
        if (session != null && !session.chargeTo(client())) {
            loop.lane().disconnect(session);
            return null;
        }
        return session;
    }

    /** Returns the peer's IP address as text. */
    public final String remoteAddress() {
        return address.getHostAddress();
    }

    // ---- lifecycle

    @Override
    public final void handlerAdded(ChannelHandlerContext ctx) {
        loop.add(this);
        loop.context().metrics().opened.increment();
    }

    @Override
    public final void handlerRemoved(ChannelHandlerContext ctx) {
        closing = true;
        loop.remove(this);
        loop.context().gate().leave(address);
        abandonBacklog();
        release();
        guarded.close(loop.nowNs());
        out.release();
        loop.context().metrics().closed.increment();
    }

    /** Stops reading from the socket. Requests that were already read still get a response. */
    final void stopReading() {
        readingStopped = true;
        channel.config().setAutoRead(false);
    }

    /** Flushes pending output, then closes the connection. */
    final void close() {
        closing = true;
        writeFinalMessages();
        out.flush();
        disconnect();
    }

    /** Stops decoding and marks the connection to be closed after the next flush. */
    public final void drop() {
        closing = true;
    }

    /**
     * Ends the connection of a miner whose login is no longer valid, without a penalty. It is called while the sessions
     * are being iterated, so {@link #onTick} closes the connection afterwards.
     */
    public final void onLoginRevoked(String reason) {
        if (!closing) {
            guard.logRejection(reason);
            loginRevoked = true;
            drop();
        }
    }

    protected final boolean isClosing() {
        return closing || memory.isAborted();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // handlerRemoved handles the close.
    private void disconnect() {
        channel.close();
    }

    final void requestReconnect() {
        if (channel.isActive()) {
            reconnect(null);
            flushAndResume();
        }
    }

    @Override
    public final void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        fail(cause);
    }

    /** Closes this connection after an error, without affecting the loop's other connections. */
    final void fail(Throwable cause) {
        boolean internalError = !(cause instanceof IOException); // An IOException comes from the peer or the network.
        if (internalError) {
            loop.context()
                    .log()
                    .error(
                            cause.getClass().getName(),
                            "connection from " + remoteAddress() + " failed: " + cause.getMessage(),
                            cause);
        }
        closing |= internalError;
        disconnect();
    }

    /** Checks the timeouts. Called once a second. */
    final void onTick(long nowNs, boolean tickSession) {
        if (tickSession) {
            tickSessions();
        }
        if (loginRevoked) {
            close();
            return;
        }
        if (blocked && nowNs - blockedSinceNs >= TimeUnit.MILLISECONDS.toNanos(limits.slowConsumerMillis())) {
            closeSlow();
            return;
        }
        if (hasBacklog()) {
            timeouts.excuse(nowNs);
        }
        switch (timeouts.check(nowNs, isStarted(), mayBeIdle(), !suspended && hasPartialMessage())) {
            case SILENT ->
                closeOnTimeout(
                        isMiner() || toldToTryAgain ? null : Misbehaviour.SLOW_HANDSHAKE,
                        isStarted() ? "timed out while idle" : "timed out before login");
            case SLOW_MESSAGE -> closeOnTimeout(Misbehaviour.SLOW_MESSAGE, "timed out in the middle of a message");
            case NO -> {
                if (guarded.tick(nowNs)) {
                    close();
                } else {
                    keepAliveIfDue(nowNs);
                    tick(nowNs);
                    chargeMemory(); // Output may have drained without an event.
                }
            }
        }
    }

    private void keepAliveIfDue(long nowNs) {
        if (nowNs - lastJobSentNs >= KEEP_ALIVE_NS) {
            lastJobSentNs = nowNs;
            sendKeepAlive();
            flushAndResume();
        }
    }

    private void closeOnTimeout(@Nullable Misbehaviour kind, String reason) {
        guard.logRejection(reason);
        loop.context().metrics().timedOut.increment();
        if (kind != null) {
            guard.reportMisbehaviour(kind);
        }
        close();
    }

    private void closeSlow() {
        if (!closing) {
            closing = true;
            guard.logRejection("the peer does not read what the pool sends");
            loop.context().metrics().slowConsumers.increment();
            disconnect();
        }
    }

    // ---- reading

    @Override
    public final void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        timeouts.onBytes(loop.beginTurn());
        guarded.onBytes(bytes.readableBytes());
        decodeAndThrottle(bytes);
    }

    @Override
    public final void channelReadComplete(ChannelHandlerContext ctx) {
        flushAndResume();
    }

    /** Returns whether the next message may be decoded. */
    public final boolean isReady() {
        return canHandleRequest() && (backlog == null || backlog.bytes() < limits.maxPendingInboundBytes());
    }

    private boolean canHandleRequest() {
        return !isClosing()
                && inFlightSubmits < limits.maxInFlightSubmits()
                && hasRoom()
                && !isParked()
                && !isBackedUp()
                && isWithinRateLimit();
    }

    private boolean isWithinRateLimit() {
        return rateLimiter.isReady(loop.nowNs()) && guarded.waitNs(loop.nowNs()) == 0;
    }

    /** Counts a message against the timeouts and the rate limit. Call before handling it. */
    protected final void countMessage() {
        timeouts.onMessage();
        rateLimiter.onRequest(loop.nowNs());
    }

    /** Counts a message that takes as long to handle as this many others, so that later ones wait for the rate limit. */
    public final void countExtraMessages(int count) {
        rateLimiter.onExtraRequests(count);
    }

    // ---- logins

    /** Returns whether requests are waiting for a login check. */
    public final boolean hasBacklog() {
        return backlog != null && !backlog.isEmpty();
    }

    /** Returns whether a request has to wait, for earlier requests or for its own login if it has one. */
    protected final boolean mustWait(PeerGuard.@Nullable Attempt login) {
        return hasBacklog() || (login != null && !login.check().isDone());
    }

    /** Handles a request after all earlier ones, which may be immediately. */
    public final void inTurn(int bytes, Runnable handle) {
        inTurn(bytes, null, handle, () -> {});
    }

    /**
     * Handles a request after all earlier ones, once its login has been checked.
     *
     * @param bytes the size of what the request holds meanwhile
     * @param abandon runs instead of {@code handle} if the connection closes first
     */
    public final void inTurn(int bytes, PeerGuard.@Nullable Attempt login, Runnable handle, Runnable abandon) {
        if (mustWait(login)) {
            backlog().addLast(bytes, login == null ? NO_CHECK : resumeAfter(login), handle, abandon);
        } else {
            handle.run();
        }
    }

    /** Continues the request that is being handled once its login has been checked, ahead of all later requests. */
    protected final void continueAfter(PeerGuard.Attempt login, Runnable rest) {
        if (login.check().isDone()) {
            rest.run();
        } else {
            backlog().addFirst(resumeAfter(login), rest);
        }
    }

    private Backlog backlog() {
        if (backlog == null) {
            backlog = new Backlog();
        }
        return backlog;
    }

    private CompletableFuture<?> resumeAfter(PeerGuard.Attempt login) {
        var unused = login.check().thenRun(() -> loop.execute(this::onLoginChecked));
        return login.check();
    }

    private void onLoginChecked() {
        if (closing) {
            return;
        }
        try {
            loop.beginTurn();
            decodeAndThrottle(null);
            flushAndResume();
        } catch (RuntimeException | Error e) {
            fail(e);
        }
    }

    /** The miner has done its part, so it gets time for another attempt, and no penalty if it makes none. */
    final void onLoginUnavailable() {
        toldToTryAgain = true;
        timeouts.restartHandshake(loop.nowNs());
    }

    private boolean isBacklogDue() {
        return backlog != null && backlog.isNextReady() && canHandleRequest();
    }

    private void abandonBacklog() {
        try {
            if (backlog != null) {
                backlog.abandonAll();
            }
        } catch (RuntimeException | Error e) { // The sessions must still be released.
            fail(e);
        }
    }

    // ---- shares

    /**
     * Submits a share to the engine. If the result is {@link ShareVerdict#PENDING}, the caller must later call
     * {@link #onVerdictReceived} or {@link #forgetSubmits}.
     */
    public final ShareVerdict submit(MinerSession session, ShareSubmission share) {
        ShareVerdict verdict = loop.shareBatch().submit(session, share, rateLimiter, loop.nowNs());
        if (verdict == ShareVerdict.PENDING) {
            inFlightSubmits++;
            parkedSession = session.isParked() ? session : null;
        }
        return verdict;
    }

    /** Records that the verdict has arrived for a share that was decoded at the given time. */
    public final void onVerdictReceived(long decodedNs) {
        inFlightSubmits--;
        loop.context().metrics().shareLatency.record(loop.nowNs() - decodedNs);
    }

    /** Stops waiting for the given number of verdicts, because their session has closed. */
    public final void forgetSubmits(int count) {
        inFlightSubmits -= count;
    }

    final boolean hasInFlightSubmits() {
        return inFlightSubmits > 0;
    }

    private boolean isParked() {
        return parkedSession != null && !parkedSession.isClosed();
    }

    /** Tries to put the parked share into the ring buffer. Returns false if it is still waiting. */
    private boolean retryParked() {
        if (parkedSession != null && (parkedSession.isClosed() || loop.lane().retryParked(parkedSession))) {
            parkedSession = null;
        }
        return parkedSession == null;
    }

    // ---- flow control

    private void decodeAndThrottle(@Nullable ByteBuf bytes) {
        decode(bytes);
        while (isBacklogDue()) {
            backlog().handleNext();
            decode(null); // The backlog may have been full.
        }
        boolean ready = isReady();
        if (!ready && !suspended) {
            suspended = true;
            channel.config().setAutoRead(false);
        }
        if (ready && suspended) {
            suspended = false;
            channel.config().setAutoRead(!readingStopped);
        }
    }

    /**
     * Flushes pending output and resumes decoding if possible. Schedules a retry if the rate limit or a full ring
     * buffer still prevents it.
     */
    protected final void flushAndResume() {
        flush();
        while (suspended && (isReady() || isBacklogDue())) {
            decodeAndThrottle(null);
            flush();
        }
        if (closing) {
            disconnect();
        } else if (suspended && needsRetry()) {
            loop.retryLater(this);
        }
    }

    private boolean needsRetry() {
        return isParked() || !isWithinRateLimit();
    }

    /**
     * Tries to resume reading. The loop calls this every millisecond and after delivering verdicts, while the
     * connection waits for the rate limit or the ring buffer.
     *
     * @return true if no further retry is needed
     */
    final boolean retry() {
        if (closing || !retryParked()) {
            return closing;
        }
        flushAndResume();
        return closing || !suspended || !needsRetry();
    }

    // ---- writing

    private void flush() {
        out.flush();
        long pending = out.pendingBytes();
        if (pending > limits.maxOutboundBytes()) {
            closeSlow();
        } else if (pending >= limits.holdOutboundBytes() && !blocked) {
            blocked = true;
            blockedSinceNs = loop.nowNs();
        }
        chargeMemory();
    }

    /** A shortage is not this miner's fault, so it has no penalty. */
    private void chargeMemory() {
        if (!closing && !memory.chargeProtocol(heldBytes() + (backlog == null ? 0 : backlog.heldBytes()))) {
            closing = true;
        }
    }

    @Override
    public final void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (channel.isWritable() && !closing) {
            blocked = false;
            loop.beginTurn();
            J job = loop.currentJob();
            if (jobDeferred && job != null && wants(job)) {
                send(job);
            }
            flushAndResume();
        }
    }

    final void onJob(J job) {
        if (!closing && offer(job)) {
            flushAndResume();
        }
    }

    /**
     * Writes a new job, unless this miner does not need it or is not reading.
     *
     * @return true if something was written
     */
    protected boolean offer(J job) {
        if (!wants(job)) {
            return false;
        }
        if (isBackedUp()) {
            if (jobDeferred) {
                loop.context().metrics().superseded.increment();
            }
            jobDeferred = true;
            newBlockDeferred |= job.isNewBlock();
            return false;
        }
        send(job);
        return true;
    }

    /** Writes a job that the miner needs, even if the miner is not reading. */
    public final void send(J job) {
        writeJob(job, newBlockDeferred || job.isNewBlock());
        jobDeferred = false;
        newBlockDeferred = false;
        resetKeepAlive();
    }

    /** Restarts the keep-alive timer. Call after writing a job. */
    public final void resetKeepAlive() {
        lastJobSentNs = loop.nowNs();
    }

    private boolean isBackedUp() {
        return out.pendingBytes() >= limits.holdOutboundBytes();
    }
}
