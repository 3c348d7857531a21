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
 * The protocol-independent part of a miner's connection: flow control, rate limits, timeouts and job delivery.
 * Confined to the event loop.
 *
 * <p>Received bytes go to the protocol's decoder, which calls {@code isReady()} before each message. If that returns
 * false, reading stops and the remaining bytes are kept until {@code settle()} resumes it:
 *
 * <ul>
 *   <li>If the engine's ring buffer is full or the request rate is exceeded, reading is retried every millisecond and
 *       after each batch of share verdicts.
 *   <li>If too many shares await a verdict, reading resumes after the next verdict.
 *   <li>If the miner is not reading its responses, reading resumes when the socket is writable again.
 * </ul>
 *
 * <p>Jobs for a miner that is not reading are held back, and only the newest is sent once the socket is writable.
 * After a minute without a job, the protocol sends a keep-alive.
 */
public abstract class LoopConnection<J extends LoopJob> extends ProtocolHandler<J> {
    /** Miners connect anew after 90 seconds without a word. */
    private static final long MAX_SILENCE_NS = TimeUnit.MINUTES.toNanos(1);

    /** Place in the loop's list; the loop's business. */
    int index;

    /** Whether the loop retries this connection; the loop's business. */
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

    /** Submits without a verdict yet. */
    private int underWay;

    /** Whose share waits for room in the ring; at most one, because then nothing more is read. */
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

    /** IP address of the peer, as text. */
    public final String remoteAddress() {
        return address.getHostAddress();
    }

    // ---- life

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

    /** From now on nothing is read; what was read is still answered. */
    final void stopReading() {
        deaf = true;
        channel.config().setAutoRead(false);
    }

    /** Sends what is ready, then ends. */
    final void close() {
        closing = true;
        writeLast();
        out.flush();
        disconnect();
    }

    /** Ends once what is ready has been sent; nothing more is decoded. */
    public final void drop() {
        closing = true;
    }

    protected final boolean isClosing() {
        return closing;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // handlerRemoved tells the end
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

    /** Something went wrong with this connection that must not concern the others of the loop: ends it. */
    final void fail(Throwable cause) {
        boolean ours = !(cause instanceof IOException); // else the peer ended it, or the line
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

    /** Each second: time-outs. */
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

    /** True while the next message may be decoded. */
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

    /** A message is about to be handled. */
    protected final void countMessage() {
        times.onMessage();
        pace.onRequest(loop.nowNs());
    }

    // ---- shares

    /** Gives a share to the engine. After {@link ShareVerdict#PENDING} comes {@link #onAnswered} or {@link #forgetSubmits}. */
    public final ShareVerdict submit(MinerSession session, ShareSubmission share) {
        ShareVerdict verdict = loop.shareBatch().submit(session, share, pace, loop.nowNs());
        if (verdict == ShareVerdict.PENDING) {
            underWay++;
            parked = session.isParked() ? session : null;
        }
        return verdict;
    }

    /** The verdict has come of a submit that was decoded then. */
    public final void onAnswered(long decodedNs) {
        underWay--;
        loop.terms().metrics().shareLatency.record(loop.nowNs() - decodedNs);
    }

    /** The verdicts of so many will not come: their session has ended. */
    public final void forgetSubmits(int count) {
        underWay -= count;
    }

    final boolean owesAnswer() {
        return underWay > 0;
    }

    private boolean isParked() {
        return parked != null && !parked.isClosed();
    }

    /** Tries to bring the parked share into the ring; false while it still waits. */
    private boolean retryParked() {
        if (parked != null && (parked.isClosed() || loop.lane().retryParked(parked))) {
            parked = null;
        }
        return parked == null;
    }

    // ---- pace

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

    /** Sends what is ready, goes on decoding if it may, and arranges to be asked again if it may not. */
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
     * Called by the loop each millisecond and after verdicts, while this connection waits for time or the ring.
     *
     * @return true when it no longer does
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
     * A new job has come: writes it, unless this miner does not want it or does not read.
     *
     * @return true when something was written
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

    /** Writes a job that the miner wants, whether it reads or not. */
    public final void send(J job) {
        writeJob(job, heldNewBlock || job.isNewBlock());
        held = false;
        heldNewBlock = false;
        spoke();
    }

    /** Work was written: the silence begins anew. */
    public final void spoke() {
        spokeNs = loop.nowNs();
    }

    private boolean isBackedUp() {
        return out.pendingBytes() >= limits.holdOutboundBytes();
    }
}
