package io.otedama.region;

import io.otedama.account.AccountDirectory;
import io.otedama.accounting.RegionBook;
import io.otedama.accounting.RegionBook.OwnRun;
import io.otedama.accounting.RunIds;
import io.otedama.error.PoolException;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.session.RejectedLogins;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.PoolClock;
import io.otedama.spi.RegionTransport;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A regional server's connection to its main pool, for one run. It is opened before the pool is assembled, because that
 * needs the main pool's {@linkplain #awaitSettings settings}. Its work is done on its own thread, which mining never
 * waits for. Thread-safe.
 */
public final class MainPoolLink implements AutoCloseable {
    /** The name of its health component. */
    public static final String NAME = "main pool";

    private static final Log LOG = Log.of(MainPoolLink.class);
    private static final long TICK_MS = 100;
    private static final int MAX_REPLIES_PER_TICK = 64;
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final Duration FINISH_TIMEOUT = Duration.ofSeconds(3);

    /** A main pool that has replied this recently is worth waiting for at shutdown. */
    private static final long RESPONSIVE_MS = 5_000;

    private final long run = RunIds.of(new SecureRandom().nextLong());
    private final ServerConfig config;
    private final PoolClock clock;
    private final MainPoolCopy copy;
    private final RegionTransport.Endpoint endpoint;
    private final MessageSender sender; // guarded by this
    private final ReplySources sources;
    private final RecentProblem rejectedReplies;
    private final RecentProblem exportFailures;
    private final ScheduledExecutorService scheduler = Threads.scheduler("otedama-region-export");
    private final CompletableFuture<Void> outdated = new CompletableFuture<>();
    private final AtomicReference<@Nullable SharedSettings> inUse = new AtomicReference<>();
    private Consumer<Boolean> reserveListener = isSpent -> {}; // guarded by this
    private List<OwnRun> awaitedRuns = List.of(); // guarded by this
    private Runnable onAwaitedRun = () -> {}; // guarded by this
    private long answeredNumber; // guarded by this
    private long firstUnbooked; // guarded by this
    private volatile long bookedUntilMillis;
    private volatile long bookedShares;
    private volatile long clockOffsetMillis;
    private volatile boolean isClosed;

    private MainPoolLink(ServerConfig config, PoolClock clock) {
        this.config = config;
        this.clock = clock;
        this.copy = new MainPoolCopy(config);
        copy.limitContactTo(clock.epochMillis());
        this.endpoint = config.transport().openServer(config.name());
        this.sender = new MessageSender(config, endpoint, run, copy.accounts().digests(), clock);
        this.sources = new ReplySources(clock);
        this.rejectedReplies = new RecentProblem(clock);
        this.exportFailures = new RecentProblem(clock);
        this.bookedUntilMillis = clock.epochMillis();
    }

    /** Opens a link and starts asking for the settings. Without a pool, it does not disturb a server of the same name. */
    public static MainPoolLink open(ServerConfig config, PoolClock clock) {
        MainPoolLink link = new MainPoolLink(config, clock);
        var unused = link.scheduler.scheduleWithFixedDelay(link::tick, 0, TICK_MS, TimeUnit.MILLISECONDS);
        return link;
    }

    /** Returns the saved copy of the settings, without contacting the main pool or writing anything. */
    public static Optional<SharedSettings> savedSettings(ServerConfig config) {
        return Optional.ofNullable(new MainPoolCopy(config).settings());
    }

    /** Returns whether the saved copy came from another ledger than these settings, whichever key signed it. */
    public static boolean lastServedOtherLedger(ServerConfig config, SharedSettings present) {
        return new MainPoolCopy(config)
                .savedLedger().stream().anyMatch(saved -> !RegionBook.isSameLedger(saved, present.ledger()));
    }

    /**
     * Returns the settings for this run: the saved copy at once, or else the first one that arrives. Later calls return
     * the same.
     *
     * @return empty after the timeout or an interrupt; {@link #health} then gives the reason
     */
    public Optional<SharedSettings> awaitSettings(Duration timeout) {
        Threads.poll(() -> isClosed || copy.settings() != null, timeout, POLL_NS);
        inUse.compareAndSet(null, copy.settings());
        return Optional.ofNullable(inUse.get());
    }

    /** @throws PoolException if there is no copy of the settings yet */
    public SharedSettings settings() {
        return awaitSettings(Duration.ZERO)
                .orElseThrow(() ->
                        new PoolException("a regional server cannot start before it has the main pool's settings"));
    }

    /** Completes when the main pool's settings differ from this run's. The server must then be assembled again. */
    public CompletableFuture<Void> outdated() {
        return outdated.copy();
    }

    public String name() {
        return config.name();
    }

    /** Returns the random id of this run. */
    public long run() {
        return run;
    }

    public AccountDirectory accounts() {
        return copy.accounts();
    }

    /** Returns the first journal sequence that must not be pruned. */
    public long retainFrom() {
        return copy.retainFrom();
    }

    /** Returns how many shares of this run the main pool has booked; negative if it has accepted the loss of some. */
    public long bookedShares() {
        return bookedShares;
    }

    /** Returns how far the main pool's ledger is known to be behind this server's journal. */
    public long lagMillis() {
        return Math.max(0, clock.epochMillis() - bookedUntilMillis);
    }

    /** Runs an action when the main pool's ledger first knows one of these runs, before their shares are sent again. */
    public synchronized void onceBooked(List<OwnRun> runs, Runnable action) {
        awaitedRuns = runs;
        onAwaitedRun = action;
    }

    /** @param reserveSpent is told, now and after each reply, whether the main pool's reserve is exhausted */
    public synchronized void startExport(
            JournalExport export, Supplier<ServerReport> reports, Consumer<Boolean> reserveSpent) {
        reserveListener = reserveSpent;
        reserveSpent.accept(copy.isReserveSpent());
        bookedUntilMillis = clock.epochMillis();
        sender.startExport(export, reports);
    }

    /** Passes the names that this server keeps rejecting on to the main pool's fleet. */
    public synchronized void report(RejectedLogins logins) {
        sender.reportRejectedLogins(() -> RejectedLogins.ranked(logins.list(clock.epochMillis())));
    }

    private synchronized void tick() {
        try {
            byte[] reply;
            for (int i = 0; i < MAX_REPLIES_PER_TICK && (reply = endpoint.poll()) != null; i++) {
                receive(reply);
            }
            sender.reportMainPools(sources.duplicates());
            sender.sendDue();
        } catch (RuntimeException | Error e) { // Either would cancel the schedule.
            exportFailures.report("the export to the main pool failed and is retried: " + e);
        }
    }

    private void receive(byte[] bytes) {
        try {
            MainReply reply = Envelope.TO_SERVER.open(
                    bytes,
                    server -> server.equals(name()) ? config.mainKey() : null,
                    (server, in) -> MainReply.read(in));
            if (reply.message().sender() == run
                    && sources.admit(reply, copy.settings())
                    && reply.message().number() > answeredNumber) {
                answeredNumber = reply.message().number();
                onReply(reply);
            }
        } catch (RejectedMessageException e) {
            rejectedReplies.report(String.valueOf(e.getMessage()));
        }
    }

    private void onReply(MainReply reply) {
        if (awaitedRuns.stream().map(OwnRun::id).anyMatch(reply.progress().positions()::containsKey)) {
            onAwaitedRun.run();
            awaitedRuns = List.of();
        }
        clockOffsetMillis = reply.clockOffsetAt(clock.epochMillis());
        boolean hasAllAccounts = copy.onReply(reply);
        reserveListener.accept(reply.isReserveSpent());
        bookedShares = reply.progress().shares();
        if (reply.progress().untilMillis() > 0) {
            bookedUntilMillis = reply.progress().untilMillis();
        }
        sender.onReply(reply, hasAllAccounts ? List.of() : copy.accounts().digests())
                .ifPresent(sequence -> {
                    firstUnbooked = sequence;
                    copy.onBooked(sequence, clock.epochMillis());
                });
        copy.saveIfDue(clock.epochMillis());
        SharedSettings current = inUse.get();
        if (current != null && !current.equals(reply.settings()) && outdated.complete(null)) {
            LOG.info("The main pool's settings have changed");
        }
    }

    /** Returns whether the mining ports may be open. */
    public boolean allowsMining() {
        SharedSettings current = inUse.get();
        return current != null
                && !outdated.isDone()
                && silenceMillis() <= config.maxLagUnder(current).toMillis();
    }

    private long silenceMillis() {
        return clock.epochMillis() - copy.contactMillis();
    }

    public ComponentHealth transportHealth() {
        return endpoint.health();
    }

    /** Returns a problem while more than one main pool replies; otherwise null. */
    public @Nullable ComponentHealth duplicateHealth() {
        List<Instant> starts = sources.duplicates().keySet().stream()
                .map(Instant::ofEpochMilli)
                .toList();
        return starts.isEmpty()
                ? null
                : RegionIssue.DUPLICATE_MAIN.degraded(
                        SecondPoolWatch.COMPONENT, "replies come from pools that started at " + starts);
    }

    /** Returns a problem if the latest reply proves that this host's clock differs from the main pool's. */
    public Optional<ComponentHealth> clockHealth() {
        return RegionIssue.ofClock(NAME, clockOffsetMillis);
    }

    public ComponentHealth health() {
        return exportFailures
                .detail()
                .map(detail -> RegionIssue.EXPORT_FAILS.degraded(NAME, detail))
                .or(() -> rejectedReplies.detail().map(detail -> RegionIssue.REJECTED_REPLIES.degraded(NAME, detail)))
                .orElseGet(this::contactHealth)
                .with("server", name())
                .with("lagMillis", lagMillis())
                .with("settingsPending", sources.hasPendingSettings());
    }

    private ComponentHealth contactHealth() {
        if (inUse.get() == null) {
            return RegionIssue.MAIN_LAGS.down(NAME, "waiting for the main pool's settings");
        }
        if (outdated.isDone()) {
            return RegionIssue.SETTINGS_CHANGED.down(NAME, "this run has the main pool's previous settings");
        }
        if (!allowsMining()) {
            return RegionIssue.NO_CONTACT.down(
                    NAME, "the main pool has booked nothing for " + silenceMillis() / 1_000 + " s");
        }
        if (lagMillis() > RegionIssue.TOLERANCE_MS) {
            return RegionIssue.MAIN_LAGS.degraded(
                    NAME, "the main pool's ledger is " + lagMillis() / 1_000 + " s behind");
        }
        return clockHealth().orElseGet(() -> ComponentHealth.up(NAME, "the main pool books this server's shares"));
    }

    /** Exports the last records at shutdown, waits briefly for their confirmation, and closes the link. */
    public void finish(long lastSequence) {
        Threads.shutdownAndWait(scheduler, FINISH_TIMEOUT.toMillis());
        synchronized (this) {
            if (isClosed) {
                return;
            }
            sender.flush(lastSequence);
            Threads.poll(() -> tickUntil(lastSequence), FINISH_TIMEOUT, POLL_NS);
            if (firstUnbooked > lastSequence) {
                LOG.info("The main pool has booked all shares of this server");
            } else {
                LOG.warn(
                        "The main pool has not confirmed this server's latest shares. Keep the data directory; the next start sends them again");
            }
        }
        close();
    }

    private boolean tickUntil(long lastSequence) {
        tick();
        return firstUnbooked > lastSequence || (!sender.isSending() && silenceMillis() > RESPONSIVE_MS);
    }

    @Override
    public void close() {
        Threads.shutdownAndWait(scheduler, FINISH_TIMEOUT.toMillis());
        synchronized (this) {
            if (!isClosed) {
                isClosed = true;
                sender.close();
                if (answeredNumber > 0) {
                    copy.save();
                }
                endpoint.close();
            }
        }
    }
}
