package io.otedama.stratum.loop;

import io.otedama.security.GuardStep;
import io.otedama.security.GuardedConnection;
import io.otedama.security.GuardedWorker;
import io.otedama.security.MinerPassword;
import io.otedama.security.Misbehaviour;
import io.otedama.security.RepeatLog;
import io.otedama.security.StrikeCounter;
import io.otedama.security.StrikeVerdict;
import io.otedama.session.MinerSession;
import io.otedama.session.Worker;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.Admission;
import io.otedama.stratum.transport.Rejections;
import io.otedama.stratum.transport.StratumLimits;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Applies the guard's abuse protection to one connection, for either protocol: checks logins against bans, counts
 * malformed requests and rejected shares, and carries out the resulting action. Confined to the event loop.
 *
 * <pre>
 *   rejected share, garbage --&gt; guard --&gt; WARN        warn the miner, if the protocol has a message for that
 *                                         RESEND_JOB  resend the difficulty, with a new job
 *                                         RECONNECT   ask the miner to connect again
 *                                         DROP        close the connection
 *                                         BAN         ban the worker; close the connection if no other worker uses it
 * </pre>
 */
public final class PeerGuard {
    /** The warning sent to a miner before the guard escalates. */
    public static final String WARNING = "too many of your shares or requests are rejected; check this worker";

    private static final long STRIKE_EXPIRY_NS = TimeUnit.MINUTES.toNanos(1);

    /** The result of a login check. */
    public sealed interface Login {}

    /** The worker may mine, until {@link #forget} is called. */
    public record Admitted(Worker worker, GuardedWorker guarded) implements Login {}

    /**
     * The login is rejected.
     *
     * @param reason a message for the miner, which is also logged
     */
    public record Rejected(String reason, Cause cause) implements Login {}

    /** Why a login is rejected. */
    public enum Cause {
        /** The pool does not accept the name or password. */
        INVALID,
        BANNED,
        /** The login could not be checked, or the pool has no room for it, so the miner should try again. */
        UNAVAILABLE
    }

    /** A login whose check has begun. */
    public final class Attempt {
        private final MinerSession session;
        private final String user;
        private final String password;
        private final @Nullable String ban;
        private final CompletableFuture<Admission> check;

        private Attempt(MinerSession session, String user, String password) {
            this.session = session;
            this.user = user;
            this.password = password;
            this.ban = guarded.refusal(user);
            this.check = ban == null
                    ? session.checkLogin(user, password)
                    : CompletableFuture.completedFuture(Admission.refused(ban));
        }

        CompletableFuture<Admission> check() {
            return check;
        }

        /** Logs the worker in. Blocks until the check is complete, which {@link LoopConnection#inTurn} avoids. */
        public Login finish() {
            return ban == null ? login(session, user, password, check.join()) : rejectLogin(user, ban, Cause.BANNED);
        }
    }

    private final GuardedConnection guarded;
    private final LoopConnection<?> connection;
    private final MinerLoop<?> loop;

    private @Nullable StrikeCounter strikes; // Created lazily, because few connections need it.

    PeerGuard(GuardedConnection guarded, LoopConnection<?> connection, MinerLoop<?> loop) {
        this.guarded = guarded;
        this.connection = connection;
        this.loop = loop;
    }

    /**
     * Checks a login against the guard's bans, then starts the pool's check. A banned worker is therefore notified
     * of its ban even if its login is also invalid.
     */
    public Attempt beginLogin(MinerSession session, String user, String password) {
        return new Attempt(session, user, password);
    }

    private Login login(MinerSession session, String user, String password, Admission checked) {
        Worker worker = session.authorize(user, password, checked);
        if (worker == null) {
            if (session.isLoginFailed()) {
                applyStep(guarded.onFailedLogin(), null, Misbehaviour.FAILED_LOGIN);
            } else if (checked instanceof Admission.Refused || session.isShortOfRoom()) {
                connection.onLoginUnavailable();
                return rejectLogin(user, session.refusal(), Cause.UNAVAILABLE);
            }
            return rejectLogin(user, session.refusal(), Cause.INVALID);
        }
        String name = worker.displayName();
        // The canonical spellings may be banned too; a stored ban may include merged-mining addresses.
        String ban = name.equals(user) ? null : guarded.refusal(name);
        if (ban == null && !worker.name().equals(name) && !worker.name().equals(user)) {
            ban = guarded.refusal(worker.name());
        }
        GuardedWorker admitted = ban == null ? guarded.worker(name) : null;
        if (admitted == null) {
            return rejectLogin(
                    user, Objects.requireNonNullElse(ban, "worker is banned from this address"), Cause.BANNED);
        }
        loop.context().log().unclearWish(MinerPassword.hideIn(user), connection.remoteAddress(), session.remark());
        return new Admitted(worker, admitted);
    }

    private Rejected rejectLogin(String user, String reason, Cause cause) {
        logRejectedLogin(user, reason);
        return new Rejected(reason, cause);
    }

    /** Logs a rejected login, because many miners do not display why they cannot mine. */
    public void logRejectedLogin(String user, String reason) {
        loop.context().log().refusedWorker(MinerPassword.hideIn(user), connection.remoteAddress(), reason);
    }

    /** Logs why the connection is being closed. */
    public void logRejection(String reason) {
        Rejections.log(loop.context().log(), "a connection", connection.address(), reason);
    }

    /** Releases one use of a worker that was admitted at login. */
    public void forget(GuardedWorker worker) {
        guarded.forget(worker, loop.nowNs());
    }

    /** Reports misbehaviour of the connection and applies the resulting action. */
    public void reportMisbehaviour(Misbehaviour kind) {
        applyStep(guarded.onMisbehaviour(kind), null, kind);
    }

    /** Counts a malformed request. Too many in a short time close the connection. */
    public void strike() {
        loop.context().metrics().malformed.increment();
        reportMisbehaviour(Misbehaviour.MALFORMED);
        if (strikes == null) {
            strikes = newStrikeCounter(loop.context().limits(), loop.nowNs());
        }
        if (strikes.strike(loop.nowNs()) == StrikeVerdict.CLOSE) {
            logRejection("too many malformed requests");
            connection.drop();
        }
    }

    /**
     * Creates the counter for one connection's malformed requests, at the pool or the edge proxy. One strike expires
     * each minute.
     */
    public static StrikeCounter newStrikeCounter(StratumLimits limits, long nowNs) {
        return new StrikeCounter(limits.maxMalformedLines(), limits.maxMalformedLines(), STRIKE_EXPIRY_NS, nowNs);
    }

    /** Reports the verdict on a worker's share and applies the resulting action. */
    public void onVerdict(GuardedWorker worker, ShareVerdict verdict) {
        if (verdict.isAccepted()) {
            worker.onAccepted();
            return;
        }
        Misbehaviour kind = misbehaviourOf(verdict);
        if (kind != null) {
            applyStep(worker.onMisbehaviour(kind), worker, kind);
        }
    }

    /** Returns the misbehaviour that a verdict indicates, or null if the miner is not at fault. */
    private static @Nullable Misbehaviour misbehaviourOf(ShareVerdict verdict) {
        return switch (verdict.reason()) {
            case STALE -> Misbehaviour.STALE_SHARE;
            case DUPLICATE -> Misbehaviour.DUPLICATE_SHARE;
            case LOW_DIFFICULTY -> Misbehaviour.LOW_DIFFICULTY_SHARE;
            case MALFORMED ->
                verdict == ShareVerdict.WRONG_RESULT ? Misbehaviour.FORGED_SHARE : Misbehaviour.INVALID_SHARE;
            case OTHER -> null;
        };
    }

    private void logEscalation(GuardStep step, @Nullable GuardedWorker culprit, Misbehaviour kind) {
        String from = connection.remoteAddress();
        String source = culprit == null ? from : "worker '" + RepeatLog.clean(culprit.name()) + "' from " + from;
        String reason = kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        loop.context()
                .log()
                .info(
                        source + reason,
                        source + " has too many rejections of the kind: " + reason + " (escalation step " + step + ")");
    }

    private void applyStep(GuardStep step, @Nullable GuardedWorker culprit, Misbehaviour kind) {
        if (step != GuardStep.NONE) {
            logEscalation(step, culprit, kind);
        }
        switch (step) {
            case NONE -> {
                // nothing to do
            }
            case WARN -> connection.warn();
            case RESEND_JOB -> connection.renewJob(culprit);
            case RECONNECT -> connection.reconnect(culprit);
            case DROP -> connection.drop();
            case BAN -> {
                if (culprit != null && guarded.hasWelcomeWorkers()) {
                    connection.expel(culprit);
                } else {
                    connection.drop();
                }
            }
        }
    }
}
