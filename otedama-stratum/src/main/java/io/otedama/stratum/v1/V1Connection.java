package io.otedama.stratum.v1;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.otedama.security.GuardedWorker;
import io.otedama.security.Misbehaviour;
import io.otedama.session.MinerConnection;
import io.otedama.session.MinerSession;
import io.otedama.session.PortDifficulty;
import io.otedama.share.ShareVerdict;
import io.otedama.stratum.loop.LoopConnection;
import io.otedama.stratum.loop.PeerGuard;
import io.otedama.stratum.transport.LineDecoder;
import io.otedama.stratum.transport.LineSink;
import io.otedama.stratum.transport.StratumLimits;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/**
 * One Stratum V1 miner's socket: understands its lines, and answers those that are malformed. Event loop only.
 *
 * <pre>
 *   read -&gt; LineDecoder -&gt; onLine -&gt; V1Shares (submits) or V1Session (all other methods)
 * </pre>
 */
final class V1Connection extends LoopConnection<EncodedJob> implements LineSink, MinerConnection {
    private final V1Loop loop;
    private final LineDecoder decoder;
    private final V1Outbound out;
    private final V1Session session;
    private final V1Shares shares;
    private boolean understood;

    V1Connection(V1Loop loop, Channel channel, InetAddress address, PortDifficulty port, V1Outbound out) {
        super(loop, channel, address, out);
        StratumLimits limits = loop.terms().limits();
        this.loop = loop;
        this.out = out;
        this.decoder = new LineDecoder(limits.maxLineBytes(), limits.maxPendingInboundBytes(), loop.line);
        AuthorizedWorkers workers = new AuthorizedWorkers();
        this.session = new V1Session(loop, out, workers, this, port);
        this.shares = new V1Shares(loop, out, workers, guard(), pace());
    }

    // ---- reading

    @Override
    protected void decode(@Nullable ByteBuf bytes) {
        LineDecoder.Outcome outcome = bytes == null ? decoder.resume(this) : decoder.feed(bytes, this);
        if (outcome != LineDecoder.Outcome.OK && !isClosing()) {
            guard().misbehaved(Misbehaviour.OVERSIZED);
            malformed(
                    IdTable.NO_ID, outcome == LineDecoder.Outcome.LINE_TOO_LONG ? "line is too long" : "too much data");
            drop();
        }
    }

    @Override
    public void onLine(byte[] line, int length) {
        countMessage();
        if (loop.scanner.scan(line, length, loop.id, loop.fields)) {
            submit(out.ids().token(loop.id, line));
        } else {
            V1Request request = loop.parser.parse(line, length, loop.id);
            onRequest(request, out.ids().token(loop.id, line));
        }
    }

    private void onRequest(V1Request request, long token) {
        String problem = request.problem();
        if (problem == null && request.method().equals("mining.submit")) {
            problem = V1RequestParser.submitFields(request.params(), loop.fields);
            if (problem == null) {
                submit(token); // keeps the id until the verdict
                return;
            }
        }
        if (problem != null) {
            malformed(token, problem);
        } else {
            understood = true;
            if (!request.isAnswer()) {
                session.handle(request, token);
            }
        }
        out.ids().release(token);
    }

    private void submit(long token) {
        understood = true;
        shares.submit(session.subscribedSession(), token);
    }

    private void malformed(long token, String problem) {
        byte[] reply = V1Replies.error(V1Replies.OTHER, problem);
        if (token == IdTable.NO_ID) {
            out.replyWithoutId(reply);
        } else {
            out.reply(token, reply);
        }
        if (!understood && problem.equals(V1RequestParser.NOT_AN_OBJECT)) {
            // HTTP, or Stratum V2 where there is none: a mistake in settings, and no step on the guard's ladder
            loop.terms().metrics().malformed.increment();
            drop();
        } else {
            guard().strike();
        }
    }

    @Override
    protected boolean hasRoomForSubmits() {
        return shares.isReady();
    }

    @Override
    protected boolean owesAnswer() {
        return shares.underWay() > 0;
    }

    // ---- the engine

    @Override
    protected boolean isStarted() {
        return session.isStarted();
    }

    /** Some proxies subscribe at once, and log in when their first machine comes. */
    @Override
    protected boolean isMiner() {
        return session.opened() != null;
    }

    /** A slow miner has nothing to say for hours; one that is gone stops taking its jobs. */
    @Override
    protected boolean mayBeSilent() {
        return session.isStarted();
    }

    @Override
    protected boolean isParked() {
        MinerSession opened = session.opened();
        return opened != null && opened.isParked();
    }

    @Override
    protected boolean retryParked() {
        MinerSession opened = session.opened();
        return opened == null || loop.lane().retryParked(opened);
    }

    @Override
    protected void tickSessions() {
        MinerSession opened = session.opened();
        if (opened != null) {
            opened.onTick();
        }
    }

    @Override
    public void onVerdict(long token, ShareVerdict verdict) {
        shares.onVerdict(token, verdict);
    }

    @Override
    public void onVerdictsDelivered() {
        settle();
    }

    // ---- writing

    @Override
    protected boolean wants(EncodedJob job) {
        return session.wants(job);
    }

    @Override
    protected void writeJob(EncodedJob job, boolean newBlock) {
        session.writeJob(job, newBlock);
    }

    @Override
    protected void breakSilence() {
        session.breakSilence();
    }

    @Override
    protected void writeReconnect() {
        out.line(NotifyEncoder.reconnect());
        MinerSession opened = session.opened();
        if (opened != null && !opened.reconnectsWhenAsked()) {
            drop();
        }
    }

    @Override
    public void warn() {
        out.line(NotifyEncoder.message(PeerGuard.WARNING));
    }

    @Override
    public void renewJob(@Nullable GuardedWorker culprit) {
        MinerSession opened = session.opened();
        if (opened != null) {
            opened.requestJob();
        }
    }

    /** Its further submits are answered that it is not authorized. */
    @Override
    public void expel(GuardedWorker culprit) {
        warn();
    }

    @Override
    protected boolean isAmidMessage() {
        return decoder.pendingBytes() > 0;
    }

    @Override
    protected void release() {
        session.close();
        decoder.release();
    }
}
