package io.otedama.security;

import static io.otedama.internal.ConfigChecks.require;

import io.otedama.annotation.Internal;
import io.otedama.event.PoolEvent;
import io.otedama.internal.Quota;
import io.otedama.spi.GuardRecord;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.MetricsSink.Counter;
import io.otedama.spi.PoolClock;
import io.otedama.spi.PoolControl.Ban;
import io.otedama.spi.PoolControl.Standing;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The pool's admission control and DDoS protection. It applies rate limits, scores each client's behaviour, and returns
 * the sanction that the front end must carry out. Thread-safe; it does no I/O and holds locks only briefly.
 *
 * <ul>
 *   <li>Floods from one address, one subnet or everywhere are limited by {@link RateLimit}s. Excess connections and
 *       handshakes are rejected. Excess shares and bytes are read later, never dropped.
 *   <li>Malformed messages and invalid shares cost points, which decay over time and are offset by accepted shares.
 *   <li>All tables are bounded. Idle addresses are evicted before offenders; open connections and the operator's bans never.
 *   <li>A shared address is not banned while a miner behind it submits valid shares. A worker is banned only from the
 *       address where it misbehaves, so nobody can get someone else's name banned.
 * </ul>
 */
public final class Guard {
    /** The minimum number of misbehaving workers for which their address is banned as a whole. */
    static final int MIN_BAD_WORKERS = 3;

    /** The maximum length of the reason for a manual ban, in characters. */
    public static final int MAX_REASON_CHARS = 200;

    private static final Duration MAX_BAN_DURATION = Duration.ofDays(3_650);

    private final GuardJudge judge;
    private final GuardArchive archive;

    /**
     * Creates a guard of your own. That of a running pool is {@link io.otedama.Pool#guard()}.
     *
     * @param events receives ban events on the thread that caused them; must not block
     */
    public Guard(GuardConfig config, PoolClock clock, MetricsSink metrics, Consumer<PoolEvent> events) {
        this(config, clock, metrics, events, Quota.unlimited());
    }

    /** Creates a guard that pays for automatic bans, and for what it remembers of closed connections, from a quota. */
    @Internal
    @SuppressWarnings("exports") // for Otedama's own modules, to which that package is exported
    public Guard(GuardConfig config, PoolClock clock, MetricsSink metrics, Consumer<PoolEvent> events, Quota memory) {
        this.judge = new GuardJudge(config, clock, metrics, events, memory);
        this.archive = new GuardArchive(judge);
    }

    /** Creates a guard with the default limits that publishes no events. */
    public static Guard withDefaults(PoolClock clock, MetricsSink metrics) {
        return new Guard(GuardConfig.defaults(), clock, metrics, event -> {});
    }

    /** Returns the limits and rules in force. */
    public GuardConfig config() {
        return judge.config;
    }

    // ---- admission

    /** Decides whether to accept a new connection from the address, and counts it against the rate limits. */
    public GuardVerdict admit(InetAddress from) {
        byte[] bytes = from.getAddress();
        return judge.isExempt(bytes) ? GuardVerdict.ADMITTED : judge.metrics.count(checkConnection(bytes));
    }

    private GuardVerdict checkConnection(byte[] bytes) {
        Source source = Source.of(bytes);
        if (!judge.isAllowListed(bytes)) {
            if (judge.isDenied(bytes)) {
                return GuardVerdict.DENIED;
            }
            if (judge.bans.findActive(bytes, source, judge.clock.epochMillis()) != null) {
                return GuardVerdict.BANNED;
            }
        }
        return applyRateLimits(source, GuardedAction.CONNECT);
    }

    /**
     * Takes one token from the address, subnet and global rate limits in that order, stopping at the first that is
     * exhausted.
     */
    private GuardVerdict applyRateLimits(Source source, GuardedAction action) {
        long nowNs = judge.clock.nanoTime();
        if (!judge.addresses.getOrCreate(source, judge::newAddress).rates.tryTake(action, nowNs)) {
            return GuardVerdict.TOO_FAST_ADDRESS;
        }
        if (!judge.subnets.getOrCreate(source.subnet(), judge::newSubnet).tryTake(action, nowNs)) {
            return GuardVerdict.TOO_FAST_SUBNET;
        }
        return judge.globalRates.tryTake(action, nowNs) ? GuardVerdict.ADMITTED : GuardVerdict.TOO_FAST_GLOBAL;
    }

    /** Returns whether a CPU-intensive handshake (Noise or TLS) from the address may proceed now. */
    public boolean admitHandshake(InetAddress from) {
        return tryAdmit(from, GuardedAction.HANDSHAKE, judge.metrics.handshakesRejected);
    }

    /** Returns whether an HTTP request from the address may be served now. Otherwise, tell it to retry in a second. */
    public boolean admitRequest(InetAddress from) {
        return tryAdmit(from, GuardedAction.REQUEST, judge.metrics.requestsRejected);
    }

    /** Returns whether the address may open another mining channel now. */
    public boolean admitChannel(InetAddress from) {
        return tryAdmit(from, GuardedAction.CHANNEL, judge.metrics.channelsRejected);
    }

    private boolean tryAdmit(InetAddress from, GuardedAction action, Counter rejectedCounter) {
        byte[] bytes = from.getAddress();
        boolean admitted = judge.isExempt(bytes) || applyRateLimits(Source.of(bytes), action) == GuardVerdict.ADMITTED;
        if (!admitted) {
            rejectedCounter.increment();
        }
        return admitted;
    }

    /**
     * Starts tracking an admitted connection. Use the result only on the connection's thread, and close it with the
     * connection.
     */
    public GuardedConnection open(InetAddress from) {
        return new GuardedConnection(judge, from);
    }

    /** Returns whether the address is exempt from all limits and bans. */
    public boolean isExempt(InetAddress from) {
        return judge.isExempt(from.getAddress());
    }

    /** Returns whether {@link #ban} accepts the address. */
    @Internal
    public boolean isBannable(InetAddress from) {
        return !isExempt(from) && !judge.isAllowListed(from.getAddress());
    }

    /** Returns whether the whole address is currently banned. */
    public boolean isBanned(InetAddress from) {
        return judge.findActiveBan(from.getAddress(), null) != null;
    }

    /** Returns whether the worker is banned at the address, alone or with all of it. */
    @Internal
    public boolean isBanned(InetAddress from, String worker) {
        return judge.findActiveBan(from.getAddress(), worker) != null;
    }

    /**
     * Scores misbehaviour outside a {@link GuardedConnection}, such as over HTTP or before a protocol has started.
     *
     * @param worker the authenticated worker responsible, or null
     */
    public GuardStep onMisbehaviour(InetAddress from, @Nullable String worker, Misbehaviour kind) {
        byte[] bytes = from.getAddress();
        if (judge.isExempt(bytes)) {
            return GuardStep.NONE;
        }
        boolean allowListed = judge.isAllowListed(bytes);
        if (worker != null) {
            return judge.withWorker(
                    Source.of(bytes), worker, entry -> judge.penalizeWorker(entry, kind, true, allowListed));
        }
        return judge.withAddress(Source.of(bytes), address -> {
            if (kind != Misbehaviour.ABANDONED_HANDSHAKE) {
                return judge.penalizeAnonymous(address, kind, allowListed);
            }
            address.onHandshakeAbandoned(judge.clock.nanoTime(), judge.clock.epochMillis());
            return GuardStep.NONE;
        });
    }

    // ---- operator actions

    /** Returns at most the given number of active bans, latest expiry first. */
    public List<Ban> bans(int limit) {
        long now = judge.clock.epochMillis();
        return judge.bans.all().stream()
                .filter(ban -> ban.isActive(now))
                .sorted(Comparator.comparingLong(BanRecord::untilMillis)
                        .reversed()
                        .thenComparing(ban -> ban.subject().toString()))
                .limit(limit)
                .map(BanRecord::toBan)
                .toList();
    }

    /**
     * Bans an address, a network, or with {@code ADDRESS WORKER} one worker at an address. Its connections close within a second.
     *
     * @throws IllegalArgumentException if the network is malformed, exempt or on the allow list, the duration is not
     *     positive or exceeds ten years, or the reason is too long
     */
    public Ban ban(String network, Duration duration, String reason) {
        Subject subject = Subject.toBan(network);
        AddressRange range = subject.network();
        for (AddressRange protectedRange : judge.config.exempt()) {
            require(
                    !protectedRange.containsAll(range),
                    "cannot ban this network, because " + network + " is exempt: " + protectedRange);
        }
        for (AddressRange protectedRange : judge.config.allow()) {
            require(
                    !protectedRange.containsAll(range),
                    "cannot ban this network, because " + network + " is on the allow list: " + protectedRange);
        }
        require(
                duration.toMillis() > 0 && duration.compareTo(MAX_BAN_DURATION) <= 0,
                "a ban's duration must be positive and at most ten years");
        require(reason.length() <= MAX_REASON_CHARS, "a reason has at most " + MAX_REASON_CHARS + " characters");
        BanRecord ban = judge.bans.banManually(subject, duration, reason, judge.clock.epochMillis());
        judge.publishBan(ban);
        return ban.toBan();
    }

    /**
     * Lifts a ban, resets the score that led to it, and removes it from the ban history.
     *
     * @param network the subject as in {@link Ban#network()}, or an equivalent spelling
     * @return false if exactly that subject has no ban
     */
    public boolean unban(String network) {
        Subject subject = Subject.parse(network);
        if (subject == null || !judge.bans.lift(subject)) {
            return false;
        }
        judge.onBanLifted(subject);
        return true;
    }

    /**
     * Returns the reputation of an address, a banned network, a worker, or a worker at an address; empty if unknown.
     */
    public Optional<Standing> standing(String subject) {
        return archive.standing(subject);
    }

    /** Returns a subject in canonical form. A text that does not start with a network is returned unchanged. */
    public String canonical(String subject) {
        return Objects.toString(Subject.parse(subject), subject);
    }

    /** Returns the number of addresses, subnets, workers and bans currently tracked. */
    public int remembered() {
        return judge.addresses.size()
                + judge.subnets.size()
                + judge.workers.size()
                + judge.bans.all().size();
    }

    // ---- persistence

    /**
     * Returns a counter that increases with every change that must be persisted, except those counted by
     * {@link #scoreChangeCount}.
     */
    long changeCount() {
        return judge.changes.get();
    }

    /**
     * Returns a counter that increases with penalties and with accepted shares, which mark an address as having active
     * miners. These changes need saving only occasionally.
     */
    long scoreChangeCount() {
        return judge.scoreChanges.sum();
    }

    /**
     * Returns at most the given number of records to persist, worst offenders first: bans, subjects with penalty
     * points, and addresses with accepted shares.
     */
    List<GuardRecord> records(int limit) {
        return archive.records(limit);
    }

    /** Returns the journal sequence of the last {@linkplain #applyDecision decision} that the bans include, or 0. */
    @Internal
    public long lastDecision() {
        return archive.lastDecision();
    }

    /**
     * Applies an operator's decision from the journal, without publishing an event. Its sequence is stored with the bans, so
     * that a restart does not apply it over a later change.
     *
     * @param ban null to lift the network's ban
     */
    @Internal
    public void applyDecision(long sequence, String network, @Nullable Ban ban) {
        archive.applyDecision(sequence, network, ban);
    }

    /** Restores the bans and scores loaded from a {@code GuardStore}. */
    public void restore(List<GuardRecord> records) {
        records.forEach(archive::restore);
    }
}
