package io.otedama.stratum.loop;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.otedama.security.GuardedConnection;
import io.otedama.security.Misbehaviour;
import io.otedama.session.MinerSession;
import io.otedama.session.ShareSubmission;
import io.otedama.share.ShareVerdict;
import io.otedama.stratum.transport.ConnectionTimes;
import io.otedama.stratum.transport.StratumLimits;
import java.io.IOException;
import java.net.InetAddress;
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
 * </ul>
 *
 * <p>Jobs for a miner that is not reading are held back, and only the newest is sent once the socket is writable. After
 * a minute without a job, the protocol sends a keep-alive.
 */
public abstract class LoopConnection<J extends LoopJob> extends ProtocolHandler<J> {
    /** The keep-alive interval. Miners reconnect after 90 seconds without a message. */
    private static final long MAX_SILENCE_NS = TimeUnit.MINUTES.toNanos(1);

    /** This connection's index in the loop's list. Maintained by the loop. */
    int index;

    /** Whether this connection is in the loop's retry queue. Maintained by the loop. */
    boolean waiting;

    private final MinerLoop<J> loop;
    private final StratumLimits limits;
    private final Channel channel;
    private final InetAddress address;
    private final Outbound out;
    private final RequestPace pace;
    private final GuardedConnection guarded;
    private final PeerGuard guard;
    private final ConnectionTimes times;

    /** The number of submitted shares that await a verdict. */
    private int underWay;

    /**
     * The session whose share is waiting for a slot in the ring buffer, or null. There is at most one, because reading
     * pauses meanwhile.
     */
    private @Nullable MinerSession parked;

    private long blockedSinceNs;
    private long spokeNs;
    private boolean held;
    private boolean heldNewBlock;
    private boolean blocked;
    private boolean suspended;
    private boolean deaf;
    private boolean closing;

    protected LoopConnection(MinerLoop<J> loop, Channel channel, InetAddress address, Outbound out) {
        this.loop = loop;
        this.limits = loop.terms().limits();
        this.channel = channel;
        this.address = address;
        this.out = out;
        long now = loop.beginTurn();
        this.pace = new RequestPace(limits, now);
        this.times = new ConnectionTimes(limits, now);
        this.guarded = loop.terms().guard().open(address);
        this.guard = new PeerGuard(guarded, this, loop);
        this.spokeNs = now;
    }

    public final PeerGuard guard() {
        return guard;
    }

    public final InetAddress address() {
        return address;
    }

    /** Returns the peer's IP address as text. */
    public final String remoteAddress() {
        return address.getHostAddress();
    }

    // ---- lifecycle

    @Override
    public final void handlerAdded(ChannelHandlerContext ctx) {
        loop.add(this);
        loop.terms().metrics().opened.increment();
    }

    @Override
    public final void handlerRemoved(ChannelHandlerContext ctx) {
        closing = true;
        loop.remove(this);
        loop.terms().gate().leave(address);
        release();
        guarded.close(loop.nowNs());
        out.release();
        loop.terms().metrics().closed.increment();
    }

    /** Stops reading from the socket. Requests that were already read still get a response. */
    final void stopReading() {
        deaf = true;
        channel.config().setAutoRead(false);
    }

    /** Flushes pending output, then closes the connection. */
    final void close() {
        closing = true;
        writeLast();
        out.flush();
        disconnect();
    }

    /** Stops decoding and marks the connection to be closed after the next flush. */
    public final void drop() {
        closing = true;
    }

    protected final boolean isClosing() {
        return closing;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // handlerRemoved handles the close.
    private void disconnect() {
        channel.close();
    }

    final void askToReconnect() {
        if (channel.isActive()) {
            reconnect(null);
            settle();
        }
    }

    @Override
    public final void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        fail(cause);
    }

    /** Closes this connection after an error, without affecting the loop's other connections. */
    final void fail(Throwable cause) {
        boolean ours = !(cause instanceof IOException); // An IOException comes from the peer or the network.
        if (ours) {
            loop.terms()
                    .log()
                    .error(
                            cause.getClass().getName(),
                            "connection from " + remoteAddress() + " failed: " + cause.getMessage(),
                            cause);
        }
        closing |= ours;
        disconnect();
    }

    /** Checks the timeouts. Called once a second. */
    final void onTick(long nowNs, boolean tickSession) {
        if (tickSession) {
            tickSessions();
        }
        if (blocked && nowNs - blockedSinceNs >= TimeUnit.MILLISECONDS.toNanos(limits.slowConsumerMillis())) {
            closeSlow();
            return;
        }
        switch (times.late(nowNs, isStarted(), mayBeSilent(), !suspended && isAmidMessage())) {
            case SILENT ->
                endLate(
                        isMiner() ? null : Misbehaviour.SLOW_HANDSHAKE,
                        isStarted() ? "timed out while idle" : "timed out before login");
            case SLOW_MESSAGE -> endLate(Misbehaviour.SLOW_MESSAGE, "timed out in the middle of a message");
            case NO -> {
                if (guarded.tick(nowNs)) {
                    close();
                } else {
                    endSilence(nowNs);
                    tick(nowNs);
                }
            }
        }
    }

    private void endSilence(long nowNs) {
        if (nowNs - spokeNs >= MAX_SILENCE_NS) {
            spokeNs = nowNs;
            breakSilence();
            settle();
        }
    }

    private void endLate(@Nullable Misbehaviour kind, String reason) {
        guard.logRejection(reason);
        loop.terms().metrics().timedOut.increment();
        if (kind != null) {
            guard.misbehaved(kind);
        }
        close();
    }

    private void closeSlow() {
        if (!closing) {
            closing = true;
            guard.logRejection("the peer does not read what the pool sends");
            loop.terms().metrics().slowConsumers.increment();
            disconnect();
        }
    }

    // ---- reading

    @Override
    public final void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        times.onBytes(loop.beginTurn());
        guarded.onBytes(bytes.readableBytes());
        decodeAndPace(bytes);
    }

    @Override
    public final void channelReadComplete(ChannelHandlerContext ctx) {
        settle();
    }

    /** Returns whether the next message may be decoded. */
    public final boolean isReady() {
        return !closing
                && underWay < limits.maxInFlightSubmits()
                && hasRoom()
                && !isParked()
                && !isBackedUp()
                && isInPace();
    }

    private boolean isInPace() {
        return pace.isReady(loop.nowNs()) && guarded.waitNs(loop.nowNs()) == 0;
    }

    /** Counts a message against the timeouts and the rate limit. Call before handling it. */
    protected final void countMessage() {
        times.onMessage();
        pace.onRequest(loop.nowNs());
    }

    // ---- shares

    /**
     * Submits a share to the engine. If the result is {@link ShareVerdict#PENDING}, the caller must later call
     * {@link #onAnswered} or {@link #forgetSubmits}.
     */
    public final ShareVerdict submit(MinerSession session, ShareSubmission share) {
        ShareVerdict verdict = loop.shareBatch().submit(session, share, pace, loop.nowNs());
        if (verdict == ShareVerdict.PENDING) {
            underWay++;
            parked = session.isParked() ? session : null;
        }
        return verdict;
    }

    /** Records that the verdict has arrived for a share that was decoded at the given time. */
    public final void onAnswered(long decodedNs) {
        underWay--;
        loop.terms().metrics().shareLatency.record(loop.nowNs() - decodedNs);
    }

    /** Stops waiting for the given number of verdicts, because their session has closed. */
    public final void forgetSubmits(int count) {
        underWay -= count;
    }

    final boolean owesAnswer() {
        return underWay > 0;
    }

    private boolean isParked() {
        return parked != null && !parked.isClosed();
    }

    /** Tries to put the parked share into the ring buffer. Returns false if it is still waiting. */
    private boolean retryParked() {
        if (parked != null && (parked.isClosed() || loop.lane().retryParked(parked))) {
            parked = null;
        }
        return parked == null;
    }

    // ---- flow control

    private void decodeAndPace(@Nullable ByteBuf bytes) {
        decode(bytes);
        boolean ready = isReady();
        if (!ready && !suspended) {
            suspended = true;
            channel.config().setAutoRead(false);
        }
        if (ready && suspended) {
            suspended = false;
            channel.config().setAutoRead(!deaf);
        }
    }

    /**
     * Flushes pending output and resumes decoding if possible. Schedules a retry if the rate limit or a full ring
     * buffer still prevents it.
     */
    protected final void settle() {
        flush();
        while (suspended && isReady()) {
            decodeAndPace(null);
            flush();
        }
        if (closing) {
            disconnect();
        } else if (suspended && isWaitingForTime()) {
            loop.retryLater(this);
        }
    }

    private boolean isWaitingForTime() {
        return isParked() || !isInPace();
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
        settle();
        return closing || !suspended || !isWaitingForTime();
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
    }

    @Override
    public final void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (channel.isWritable() && !closing) {
            blocked = false;
            loop.beginTurn();
            J job = loop.currentJob();
            if (held && job != null && wants(job)) {
                send(job);
            }
            settle();
        }
    }

    final void onJob(J job) {
        if (!closing && offer(job)) {
            settle();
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
            if (held) {
                loop.terms().metrics().superseded.increment();
            }
            held = true;
            heldNewBlock |= job.isNewBlock();
            return false;
        }
        send(job);
        return true;
    }

    /** Writes a job that the miner needs, even if the miner is not reading. */
    public final void send(J job) {
        writeJob(job, heldNewBlock || job.isNewBlock());
        held = false;
        heldNewBlock = false;
        spoke();
    }

    /** Restarts the keep-alive timer. Call after writing a job. */
    public final void spoke() {
        spokeNs = loop.nowNs();
    }

    private boolean isBackedUp() {
        return out.pendingBytes() >= limits.holdOutboundBytes();
    }
}
