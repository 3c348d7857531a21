package io.otedama.security;

import io.otedama.internal.Plurals;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks rate limits and misbehaviour for one connection. It counts locally and charges the shared address, subnet and
 * global limits in batches ({@value #BATCH_SHARES} shares, {@value #BATCH_BYTES} bytes, or each {@link #tick}), so a
 * share costs two additions and no lock. If a limit is exceeded, {@link #waitNs} says how long to pause reading; no
 * input is dropped.
 *
 * <p>Not thread-safe. Call {@link #close} when the connection ends.
 */
public final class GuardedConnection {
    /** The number of shares counted locally before they are charged to the shared limits. */
    static final int BATCH_SHARES = 64;

    /** The number of bytes counted locally before they are charged to the shared limits. */
    static final int BATCH_BYTES = 65_536;

    private static final GuardStep MAX_CONNECTION_SANCTION = GuardStep.DROP;

    final GuardJudge judge;
    private final byte[] addressBytes;
    private final boolean allowListed;
    private final @Nullable AddressEntry address;
    private final @Nullable Rates subnet;
    private final @Nullable BehaviourScore connectionScore;
    private final Map<String, GuardedWorker> workers = new LinkedHashMap<>(2);
    // Workers no longer in use that are still banned on this connection.
    private final List<GuardedWorker> locallyBanned = new ArrayList<>(0);
    private int pendingBytes;
    private int pendingAccepted;
    private long resumeAtNs;
    private boolean paused;
    private int banVersion;
    private boolean closed;

    GuardedConnection(GuardJudge judge, InetAddress from) {
        this.judge = judge;
        this.addressBytes = from.getAddress();
        boolean exempt = judge.isExempt(addressBytes);
        this.allowListed = exempt || judge.isAllowListed(addressBytes);
        // Starts out of date, so that the first tick sees bans issued since the connection was admitted.
        this.banVersion = judge.bans.version() - 1;
        Source source = Source.of(addressBytes);
        this.address = exempt ? null : judge.addresses.acquire(source, judge::newAddress);
        this.subnet = exempt ? null : judge.subnets.acquire(source.subnet(), judge::newSubnet);
        this.connectionScore = exempt ? null : new BehaviourScore(judge.config, judge.clock.epochMillis());
    }

    // ---- rate limits

    /** Counts received bytes. */
    public void onBytes(int count) {
        pendingBytes += count;
    }

    /** Returns how many nanoseconds to pause reading from this connection, or 0 to continue. Charges any full batch. */
    public long waitNs(long nowNs) {
        if (pendingBytes >= BATCH_BYTES) {
            flushBytes(nowNs);
        }
        if (!paused) {
            return 0;
        }
        long wait = resumeAtNs - nowNs;
        if (wait > 0) {
            return wait;
        }
        paused = false;
        return 0;
    }

    private void flushBytes(long nowNs) {
        charge(GuardedAction.BYTE, pendingBytes, nowNs);
        pendingBytes = 0;
    }

    private void charge(GuardedAction action, long amount, long nowNs) {
        if (amount > 0 && address != null && subnet != null) {
            long wait = address.rates.charge(action, amount, nowNs);
            wait = Math.max(wait, subnet.charge(action, amount, nowNs));
            pause(Math.max(wait, judge.globalRates.charge(action, amount, nowNs)), nowNs);
        }
    }

    private void pause(long waitNs, long nowNs) {
        if (waitNs > 0 && (!paused || nowNs + waitNs - resumeAtNs > 0)) {
            paused = true;
            resumeAtNs = nowNs + waitNs;
        }
    }

    /** Charges a batch of a worker's shares to the rate limits, and credits the accepted ones to its score. */
    void chargeShares(WorkerEntry worker, int shares, int accepted, long nowNs) {
        if (shares > 0) {
            pause(worker.charge(shares, nowNs, judge.clock.epochMillis()), nowNs);
            charge(GuardedAction.SHARE, shares, nowNs);
        }
        if (accepted > 0) {
            judge.creditShares(worker, accepted);
        }
    }

    /** Counts an accepted share of any worker towards the connection's own score. */
    void countAccepted() {
        pendingAccepted++;
    }

    // ---- workers and misbehaviour

    /**
     * Registers a use of a worker, such as an authorisation or an opened channel. Each use ends with {@link #forget} or
     * with the connection.
     *
     * @return null if the worker is banned from this address; {@link #refusal} gives the message
     */
    public @Nullable GuardedWorker worker(String name) {
        GuardedWorker existing = workers.get(name);
        if (existing != null) {
            existing.refreshBanState(judge.clock.epochMillis());
            return existing.isBanned() ? null : existing.retain();
        }
        if (address == null || closed) {
            return GuardedWorker.EXEMPT;
        }
        if (refusal(name) != null) {
            return null;
        }
        GuardedWorker worker = new GuardedWorker(this, judge.acquireWorker(address.source, name));
        workers.put(name, worker);
        return worker;
    }

    /** Returns the message for a worker that is banned here, and counts the rejection; null if it may mine. */
    public @Nullable String refusal(String name) {
        BanRecord ban = judge.findActiveBan(addressBytes, name);
        long until = localBanExpiry(name);
        if (ban == null && until <= judge.clock.epochMillis()) {
            return null;
        }
        judge.metrics.workersRejected.increment();
        return ban == null
                ? "worker is banned on this connection for " + formatMinutesUntil(until)
                : "worker is banned from this address for " + formatMinutesUntil(ban.untilMillis()) + ": "
                        + ban.reason();
    }

    private long localBanExpiry(String name) {
        GuardedWorker inUse = workers.get(name);
        long until = inUse == null ? 0 : inUse.localBanUntilMillis();
        for (GuardedWorker released : locallyBanned) {
            if (released.name().equals(name)) {
                until = Math.max(until, released.localBanUntilMillis());
            }
        }
        return until;
    }

    private String formatMinutesUntil(long untilMillis) {
        return Plurals.count((untilMillis - judge.clock.epochMillis()) / 60_000 + 1, "more minute");
    }

    /** Ends one use of a worker. A ban on this connection stays in force until it expires. */
    public void forget(GuardedWorker worker, long nowNs) {
        if (worker.release() && workers.remove(worker.name(), worker)) {
            worker.detach(nowNs);
            long now = judge.clock.epochMillis();
            locallyBanned.removeIf(released -> released.localBanUntilMillis() <= now);
            if (worker.localBanUntilMillis() > now) {
                locallyBanned.add(worker);
            }
        }
    }

    /**
     * Scores misbehaviour that is not tied to a share. It counts against the worker if there is exactly one, and
     * against the address if there is none, except for failed logins.
     */
    public GuardStep onMisbehaviour(Misbehaviour kind) {
        if (address == null) {
            return GuardStep.NONE;
        }
        if (workers.size() == 1) {
            return workers.values().iterator().next().onMisbehaviour(kind);
        }
        // The client submits shares without having logged in.
        if (workers.isEmpty() && kind == Misbehaviour.FAILED_LOGIN) {
            return onFailedLogin();
        }
        GuardStep step = workers.isEmpty() ? judge.penalizeAnonymous(address, kind, allowListed) : GuardStep.NONE;
        return step.atLeast(penalizeConnection(kind));
    }

    /**
     * Scores a failed login against this connection only, which is closed after too many. The address and other workers
     * are not penalised, because a miner with a mistyped name retries forever.
     */
    public GuardStep onFailedLogin() {
        if (address == null) {
            return GuardStep.NONE;
        }
        address.onLoginFailed(judge.clock.epochMillis());
        return penalizeConnection(Misbehaviour.FAILED_LOGIN);
    }

    /** Scores a worker's misbehaviour, and returns the sanction to apply on this connection. */
    GuardStep penalizeWorker(GuardedWorker culprit, WorkerEntry worker, Misbehaviour kind) {
        culprit.flush(judge.clock.nanoTime());
        boolean connectionAtFault = culprit.penalize(kind, judge.config, judge.clock.epochMillis());
        GuardStep step = judge.penalizeWorker(worker, kind, connectionAtFault, allowListed);
        if (step == GuardStep.BAN) {
            culprit.ban();
            return step;
        }
        GuardStep connectionStep = penalizeConnection(kind);
        if (workers.size() <= 1) {
            return step.atLeast(connectionStep);
        }
        if (step == GuardStep.DROP && !allowListed && worker.isShared()) {
            // Ban the worker on this connection only, sparing the connection's other workers and the name's other
            // connections.
            culprit.banLocally(
                    judge.clock.epochMillis() + judge.config.firstBan().toMillis());
            return GuardStep.BAN;
        }
        return step.atMost(GuardStep.RESEND_JOB).atLeast(connectionStep);
    }

    private GuardStep penalizeConnection(Misbehaviour kind) {
        if (connectionScore == null) {
            return GuardStep.NONE;
        }
        long now = judge.clock.epochMillis();
        connectionScore.creditShares(pendingAccepted, now);
        pendingAccepted = 0;
        return connectionScore.penalize(kind, now).atMost(MAX_CONNECTION_SANCTION);
    }

    /** Returns whether at least one worker on this connection is not banned, or none has logged in yet. */
    public boolean hasWelcomeWorkers() {
        return workers.isEmpty() || workers.values().stream().anyMatch(worker -> !worker.isBanned());
    }

    /** Returns the number of workers in use on this connection. */
    public int workers() {
        return workers.size();
    }

    /**
     * Charges pending counts and checks for new bans. Call once per second.
     *
     * @return true if the connection must be closed; individual workers report bans through {@link
     *     GuardedWorker#isBanned}
     */
    public boolean tick(long nowNs) {
        flushBytes(nowNs);
        for (GuardedWorker worker : workers.values()) {
            worker.flush(nowNs);
            if (worker.isBanned()) {
                // An expiring ban does not change the ban table's version, so it must be polled.
                worker.refreshBanState(judge.clock.epochMillis());
            }
        }
        int version = judge.bans.version();
        if (allowListed || version == banVersion) {
            return false;
        }
        banVersion = version;
        for (GuardedWorker worker : workers.values()) {
            worker.refreshBanState(judge.clock.epochMillis());
        }
        return judge.findActiveBan(addressBytes, null) != null || !hasWelcomeWorkers();
    }

    /** Releases the connection's state. Idempotent. */
    public void close(long nowNs) {
        if (!closed && address != null) {
            closed = true;
            flushBytes(nowNs);
            workers.values().forEach(worker -> worker.detach(nowNs));
            workers.clear();
            judge.addresses.release(address.source);
            judge.subnets.release(address.source.subnet());
        }
    }
}
