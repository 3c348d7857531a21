package io.otedama.stratum.v1;

import io.otedama.chain.ShareTarget;
import io.otedama.security.GuardedWorker;
import io.otedama.session.MinerSession;
import io.otedama.session.PortDifficulty;
import io.otedama.session.Worker;
import io.otedama.spi.MiningJob;
import io.otedama.stratum.loop.PeerGuard;
import org.jspecify.annotations.Nullable;

/**
 * How far one miner has come, and the work it was sent. Event loop only.
 *
 * <pre>
 *   connected -- configure, subscribe, authorize, in any order --&gt; subscribed and authorized: first job, clean
 *     version mask, difficulty, job; no mask where none was agreed on
 *   silence: version mask or difficulty is repeated, so that nobody takes the pool for dead
 *   a coinbase that is too large for the firmware: the login is refused; later a message, and the connection ends
 *   slow: the job is held back; when the socket has room the newest one goes out, clean if any held one was
 * </pre>
 */
final class V1Session {
    /** Miners connect anew after 90 seconds without a word. */
    static final long MAX_SILENCE_NS = 60_000_000_000L;

    private final V1Loop loop;
    private final V1Outbound out;
    private final AuthorizedWorkers workers;
    private final V1Connection connection;
    private final PortDifficulty port;
    private final PeerGuard guard;

    private @Nullable MinerSession session;
    private boolean subscribed;
    private String remark = "";
    private String lastUser = "";
    private boolean started;
    private long lastJob = -1;
    private boolean held;
    private boolean heldClean;
    private long spokeNs;

    V1Session(
            V1Loop loop,
            V1Outbound out,
            AuthorizedWorkers workers,
            V1Connection connection,
            PeerGuard guard,
            PortDifficulty port) {
        this.guard = guard;
        this.loop = loop;
        this.out = out;
        this.workers = workers;
        this.connection = connection;
        this.port = port;
    }

    /** The engine's session, opened when first needed; null when the pool takes no more. */
    @Nullable
    MinerSession open() {
        if (session == null) {
            session = loop.lane().connect(connection, port);
        }
        return session;
    }

    /** The engine's session, null when none was needed yet. */
    @Nullable
    MinerSession opened() {
        return session;
    }

    /** The engine's session once the miner has subscribed, else null. */
    @Nullable
    MinerSession subscribedSession() {
        return subscribed ? session : null;
    }

    void subscribe() {
        subscribed = true;
    }

    /** To the operator: many machines do not show why they cannot log in. */
    void tellRefused(String user, String reason) {
        loop.terms().log().refusedWorker(user, connection.remoteAddress(), reason);
    }

    /** Why the worker may not mine here; null when he may. */
    @Nullable
    String authorize(MinerSession opened, String user, String password) {
        int maxWorkers = loop.terms().limits().maxWorkers();
        if (workers.count() >= maxWorkers && !workers.knows(user)) {
            return "more than " + maxWorkers + " workers on one connection";
        }
        String banned = guard.refusal(user);
        if (banned != null) {
            return banned;
        }
        Worker worker = opened.authorize(user, password);
        if (worker == null) {
            if (opened.isLoginFailed()) {
                guard.loginFailed();
            }
            return opened.refusal();
        }
        EncodedJob job = loop.currentJob();
        String tooLarge = subscribed && job != null ? opened.refusalOf(job.job()) : null;
        if (tooLarge != null) {
            return tooLarge;
        }
        if (workers.knows(user)) {
            return guard.refusal(worker.name()); // which may be another than he has sent
        }
        GuardedWorker guarded = guard.admit(worker.name());
        if (guarded == null) {
            return "worker is banned from this address";
        }
        workers.add(user, worker, guarded);
        lastUser = user;
        remark = opened.remark();
        loop.terms().log().unclearWish(user, connection.remoteAddress(), remark);
        return null;
    }

    /** Behind the first job: some firmware takes whatever comes before the answer to {@code mining.subscribe} for that answer. */
    private void sendRemark() {
        if (started && !remark.isEmpty()) {
            out.line(NotifyEncoder.message(remark));
            remark = "";
        }
    }

    /**
     * Each second: when there was no job for long, repeats what is in force, also while another difficulty waits: late in a long
     * block its job may take half an hour.
     *
     * <p>The version mask where there is one. cgminer keeps a difficulty for the next job, and one that follows for the job after
     * that: it would begin the next job with the old one.
     *
     * @return true when something was written
     */
    boolean breakSilence(long nowNs) {
        MinerSession s = session;
        ShareTarget target = s == null ? null : s.currentTarget();
        if (!started || s == null || target == null || nowNs - spokeNs < MAX_SILENCE_NS) {
            return false;
        }
        spokeNs = nowNs;
        int mask = s.versionMask();
        out.line(mask == 0 ? NotifyEncoder.difficulty(target.difficulty()) : NotifyEncoder.versionMask(mask));
        return true;
    }

    /** Nothing but a coinbase is in the newest job, or there is none. */
    boolean isBlockEmpty() {
        EncodedJob job = loop.currentJob();
        return job == null || job.job().merkleBranch().isEmpty();
    }

    boolean isStarted() {
        return started;
    }

    /** Sends the first job as soon as the miner is subscribed and authorized; called after each step. */
    void startIfReady() {
        if (!started && subscribed && workers.count() > 0) {
            started = true;
            EncodedJob job = loop.currentJob();
            if (job != null) {
                send(job);
            }
        }
        sendRemark();
    }

    /**
     * A new job has come.
     *
     * @return true when something was written
     */
    boolean onJob(EncodedJob encoded) {
        MinerSession s = session;
        MiningJob job = encoded.job();
        if (!started || s == null || job.number() <= lastJob) {
            return false;
        }
        if (!encoded.isForEverybody() && !s.hasPendingDifficulty()) {
            return false;
        }
        if (out.pendingBytes() >= loop.terms().limits().holdOutboundBytes()) {
            hold(job);
            return false;
        }
        send(encoded);
        return true;
    }

    private void hold(MiningJob job) {
        if (held) {
            loop.terms().metrics().superseded.increment();
        }
        held = true;
        heldClean |= job.purpose() == MiningJob.Purpose.NEW_BLOCK;
    }

    /** The socket has room again: sends what was held back, if it is still news. */
    void sendHeld() {
        EncodedJob job = loop.currentJob();
        if (held && job != null && job.job().number() > lastJob) {
            send(job);
        }
    }

    private void send(EncodedJob encoded) {
        MinerSession s = session;
        if (s == null) {
            return;
        }
        MiningJob job = encoded.job();
        String tooLarge = s.refusalOf(job);
        if (tooLarge != null) {
            out.line(NotifyEncoder.message(tooLarge));
            tellRefused(lastUser, tooLarge);
            connection.drop();
            return;
        }
        boolean clean = lastJob < 0 || heldClean || job.purpose() == MiningJob.Purpose.NEW_BLOCK;
        if (lastJob < 0 && s.versionMask() != 0) {
            out.line(NotifyEncoder.versionMask(
                    s.versionMask())); // some firmware needs it beside the answer to configure
        }
        boolean changed = s.assign(job);
        ShareTarget target = s.currentTarget();
        if (changed && target != null) {
            out.line(NotifyEncoder.difficulty(target.difficulty()));
        }
        out.shared(encoded.line(job.variant(s.clientClass(), s.owner()), clean));
        lastJob = job.number();
        spokeNs = loop.nowNs();
        held = false;
        heldClean = false;
    }

    /** The connection is gone. */
    void close() {
        MinerSession s = session;
        if (s != null) {
            session = null;
            started = false;
            loop.lane().disconnect(s);
        }
    }
}
