package io.otedama.stratum.family;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.otedama.chain.Puzzle;
import io.otedama.chain.ShareTarget;
import io.otedama.security.GuardedWorker;
import io.otedama.security.Misbehaviour;
import io.otedama.session.LineDialog;
import io.otedama.session.LineProtocol;
import io.otedama.session.MinerConnection;
import io.otedama.session.MinerLink;
import io.otedama.session.MinerSession;
import io.otedama.session.PortDifficulty;
import io.otedama.session.ShareSubmission;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.MiningJob;
import io.otedama.stratum.loop.LoopConnection;
import io.otedama.stratum.loop.LoopJob;
import io.otedama.stratum.loop.Outbound;
import io.otedama.stratum.loop.PeerGuard;
import io.otedama.stratum.transport.LineDecoder;
import io.otedama.stratum.transport.LineSink;
import io.otedama.stratum.transport.StratumLimits;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Connects one miner's socket to its {@link LineDialog} and to the engine. Event loop only. */
final class FamilyConnection extends LoopConnection<LoopJob> implements LineSink, MinerConnection {
    /** Verification is expensive, so the connection is not read while it has this many shares without a verdict. */
    static final int MAX_PENDING_SHARES = 2;

    private final FamilyLoop loop;
    private final PortDifficulty port;
    private final Outbound out;
    private final LineDecoder decoder;
    private final LineDialog dialog;

    /** Shares awaiting a verdict, keyed by token because verifier threads finish in any order. */
    private final Map<Long, PendingShare> pending = new HashMap<>();

    private @Nullable MinerSession session;
    private PeerGuard.@Nullable Admitted worker;
    private long lastJobNumber = -1;
    private long nextToken;

    private record PendingShare(long receivedNs, Consumer<ShareVerdict> onVerdict) {}

    FamilyConnection(
            FamilyLoop loop,
            Channel channel,
            InetAddress address,
            PortDifficulty port,
            Outbound out,
            LineProtocol protocol) {
        super(loop, channel, address, out);
        StratumLimits limits = loop.context().limits();
        this.loop = loop;
        this.port = port;
        this.out = out;
        this.decoder = new LineDecoder(limits.maxLineBytes(), limits.maxPendingInboundBytes(), loop.lineBuffer);
        this.dialog = protocol.open(new Link());
    }

    @Override
    protected void decode(@Nullable ByteBuf bytes) {
        LineDecoder.Outcome outcome = bytes == null ? decoder.resume(this) : decoder.feed(bytes, this);
        if (outcome != LineDecoder.Outcome.OK && !isClosing()) {
            guard().reportMisbehaviour(Misbehaviour.OVERSIZED);
            drop();
        }
    }

    @Override
    public void onLine(byte[] line, int length) {
        countMessage();
        String text = new String(line, 0, length, StandardCharsets.UTF_8);
        inTurn(length, () -> {
            dialog.onLine(text);
            sendFirstJob();
        });
    }

    private void sendFirstJob() {
        LoopJob job = loop.currentJob();
        if (worker != null && lastJobNumber < 0 && job != null) {
            send(job);
        }
    }

    /** Opens the session for a login. Returns the reason if there can be no login. */
    private Optional<String> prepareLogin(String userAgent) {
        if (worker != null) {
            guard().strike();
            return Optional.of("this connection is already logged in");
        }
        if (isWorkWithdrawn()) {
            drop();
            return Optional.of(ShareVerdict.NO_WORK.message());
        }
        if (session == null) {
            session = connect(this, port);
        }
        MinerSession activeSession = session;
        if (activeSession == null) {
            loop.context().metrics().rejected.increment();
            drop();
            return Optional.of("the pool accepts no more connections");
        }
        activeSession.identify(userAgent);
        return Optional.empty();
    }

    private PeerGuard.Attempt beginLogin(String user, String password) {
        return guard().beginLogin(Objects.requireNonNull(session), user, password);
    }

    private Optional<String> finishLogin(PeerGuard.Attempt attempt) {
        PeerGuard.Login login = attempt.finish();
        if (login instanceof PeerGuard.Rejected rejected) {
            return Optional.of(rejected.reason());
        }
        worker = (PeerGuard.Admitted) login;
        return Optional.empty();
    }

    private boolean isWorkWithdrawn() {
        LoopJob current = loop.currentJob();
        Puzzle puzzle = current == null ? null : current.job().puzzle();
        return puzzle != null && puzzle.isWithdrawn();
    }

    private void submit(long jobNumber, byte[] solution, Consumer<ShareVerdict> onVerdict) {
        MinerSession activeSession = session;
        PeerGuard.Admitted admitted = worker;
        if (activeSession == null || admitted == null || admitted.guarded().isBanned()) {
            respond(ShareVerdict.UNAUTHORIZED, onVerdict);
            guard().strike();
            return;
        }
        ShareSubmission share = new ShareSubmission();
        share.worker = admitted.worker();
        share.jobNumber = jobNumber;
        share.answer = solution;
        share.token = nextToken++;
        admitted.guarded().onShare(loop.nowNs());
        ShareVerdict verdict = submit(activeSession, share);
        if (verdict == ShareVerdict.PENDING) {
            pending.put(share.token, new PendingShare(loop.nowNs(), onVerdict));
        } else {
            respond(verdict, onVerdict);
        }
    }

    @Override
    public void onVerdict(long token, ShareVerdict verdict) {
        PendingShare share = Objects.requireNonNull(pending.remove(token));
        onVerdictReceived(share.receivedNs());
        respond(verdict, share.onVerdict());
    }

    private void respond(ShareVerdict verdict, Consumer<ShareVerdict> onVerdict) {
        loop.context().metrics().recordVerdict(verdict);
        onVerdict.accept(verdict);
        PeerGuard.Admitted admitted = worker;
        if (admitted != null) {
            guard().onVerdict(admitted.guarded(), verdict);
        }
    }

    @Override
    public void onVerdictsDelivered() {
        flushAndResume();
    }

    @Override
    protected boolean wants(LoopJob job) {
        return worker != null && session != null && job.isWantedBy(session, lastJobNumber);
    }

    @Override
    protected void writeJob(LoopJob next, boolean newBlock) {
        MinerSession activeSession = Objects.requireNonNull(session);
        MiningJob job = next.job();
        Puzzle puzzle = Objects.requireNonNull(job.puzzle(), "the coin family's template has no puzzle");
        if (puzzle.isWithdrawn()) {
            return;
        }
        activeSession.assign(job);
        ShareTarget target = Objects.requireNonNull(activeSession.currentTarget());
        lastJobNumber = job.number();
        dialog.onWork(new LineDialog.Assignment(job, puzzle, activeSession.extranonce1(), target));
    }

    @Override
    protected boolean hasRoom() {
        return pending.size() < MAX_PENDING_SHARES;
    }

    @Override
    protected boolean isStarted() {
        return worker != null;
    }

    @Override
    protected boolean mayBeIdle() {
        return isStarted();
    }

    @Override
    protected long heldBytes() {
        return decoder.heldBytes();
    }

    @Override
    protected boolean hasPartialMessage() {
        return decoder.pendingBytes() > 0;
    }

    @Override
    protected void tickSessions() {
        if (session != null) {
            session.onTick();
        }
        if (worker != null && pending.isEmpty() && isWorkWithdrawn()) {
            drop(); // Disconnect so that the miner fails over to its backup pool.
            flushAndResume();
        }
    }

    /** A repeated job would make the miner repeat its shares, so the regular job refresh has to suffice. */
    @Override
    protected void sendKeepAlive() {}

    /** Line protocols have no reconnect message; miners reconnect when the connection closes. */
    @Override
    protected void reconnect(@Nullable GuardedWorker culprit) {
        drop();
    }

    @Override
    protected void renewJob(@Nullable GuardedWorker culprit) {
        if (session != null) {
            session.requestJob();
        }
    }

    @Override
    protected void expel(GuardedWorker culprit) {
        drop();
    }

    @Override
    protected void release() {
        if (session != null) {
            loop.lane().disconnect(session);
            session = null;
            worker = null;
        }
        decoder.release();
    }

    /** The part of this connection that the dialog may use. */
    private final class Link implements MinerLink {
        @Override
        public Optional<String> login(String user, String password, String userAgent) {
            return prepareLogin(userAgent).or(() -> finishLogin(beginLogin(user, password)));
        }

        @Override
        public void login(String user, String password, String userAgent, Consumer<Optional<String>> onResult) {
            Optional<String> rejection = prepareLogin(userAgent);
            if (rejection.isPresent()) {
                onResult.accept(rejection);
                return;
            }
            PeerGuard.Attempt attempt = beginLogin(user, password);
            continueAfter(attempt, () -> {
                onResult.accept(finishLogin(attempt));
                sendFirstJob();
            });
        }

        @Override
        public void submit(long jobNumber, byte[] solution, Consumer<ShareVerdict> onVerdict) {
            FamilyConnection.this.submit(jobNumber, solution, onVerdict);
        }

        @Override
        public void send(String line) {
            ByteBuf bytes = out.buffer();
            bytes.writeCharSequence(line, StandardCharsets.UTF_8);
            bytes.writeByte('\n');
        }

        @Override
        public void reportMalformed() {
            guard().strike();
        }

        @Override
        public void reportRejectedLogin(String user, String reason) {
            guard().logRejectedLogin(user, reason);
        }

        @Override
        public void close() {
            drop();
        }
    }
}
