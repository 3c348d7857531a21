package io.otedama.region;

import io.otedama.RegionStatus;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.BookedServer;
import io.otedama.accounting.SafetyHold;
import io.otedama.coin.CoinAccounting;
import io.otedama.error.PoolException;
import io.otedama.internal.Plurals;
import io.otedama.internal.Threads;
import io.otedama.ledger.StateReader;
import io.otedama.metrics.RejectedLogin;
import io.otedama.region.ServerMonitor.Outcome;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.PoolClock;
import io.otedama.spi.RegionNoteRecord;
import io.otedama.spi.RegionTransport;
import io.otedama.watch.outcome.RegionTally;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Receives the messages of a main pool's regional servers on its own thread, books them, and replies. Thread-safe.
 *
 * <p>It verifies and decodes the next message while the pipeline writes a batch. That message is booked only once the batch
 * is durable, from the position that the ledger has then, so a failed write cannot leave a gap.
 *
 * <p>A block is credited only if the main pool's nodes show that its coinbase pays what the server claims. If they have
 * pruned it, the reward in the wallet counts instead. Without a wallet, or if the coinbase pays its finder, the
 * operator must verify it.
 */
public final class RegionIntake implements AutoCloseable {
    private static final String NAME = "regions";
    private static final long TICK_MS = 25;

    /** How often servers get replies while messages keep arriving. */
    private static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long CLOSE_WAIT_MS = 15_000;

    /** Allows for differences between the servers' clocks when stored messages are read again. */
    private static final long REREAD_MS = 60_000;

    /** A server whose runs are all older finds its position one run at a time. */
    private static final int REPORTED_RUNS = 16;

    private final MainConfig config;
    private final SharedSettings settings;
    private final MainLedger ledger;
    private final LedgerFindings findings;
    private final PoolClock clock;
    private final long boot;
    private final RegionTransport.Endpoint endpoint;
    private final Map<String, ServerMonitor> monitors = new LinkedHashMap<>();
    private final RecentProblem rejections;
    private final SecondPoolWatch secondPool;
    private final MetricsSink.Counter rejectedMessages;
    private final ScheduledExecutorService scheduler = Threads.scheduler("otedama-region-intake");
    private volatile @Nullable String failure;
    private volatile boolean isClosing;

    // Used only on the intake's thread.
    private final BatchLimits limits;
    private final AccountNames accounts = new AccountNames();

    /** The run of each server that has delivered everything that it accepted before this pool started. */
    private final Map<String, Long> caughtUp = new HashMap<>();

    /** The message being booked, and at most one more. They are kept after a failure, because their servers may be gone. */
    private final Queue<Received> unbooked = new ArrayDeque<>();

    private long retryNs;
    private long refreshNs;

    private record Received(ServerMonitor monitor, ServerMessage message, List<BatchBooking.Item> items) {
        String server() {
            return monitor.server().name();
        }
    }

    public RegionIntake(
            MainConfig config, SharedSettings settings, MainLedger ledger, RecentTips tips, MetricsSink metrics) {
        this.config = config;
        this.settings = settings;
        this.ledger = ledger;
        this.findings = new LedgerFindings(ledger, config);
        this.limits = new BatchLimits(ledger);
        this.clock = ledger.clock();
        this.boot = ledger.pipeline().ask(Accounting::bootNumber);
        this.secondPool = new SecondPoolWatch(boot, clock);
        this.rejections = new RecentProblem(clock);
        this.rejectedMessages = metrics.counter(
                "regions.messages.rejected",
                "Messages from regional servers that were skipped for their name, signature, size or content");
        this.retryNs = clock.nanoTime();
        this.refreshNs = retryNs;
        config.servers()
                .forEach(server -> monitors.put(
                        server.name(),
                        new ServerMonitor(server, ledger.read(server.name(), BookedServer::untilMillis), tips, clock)));
        long lastSentMillis =
                ledger.pipeline().ask(accounting -> accounting.regions().lastSentMillis());
        this.endpoint = config.transport().openMain(Math.max(0, lastSentMillis - REREAD_MS));
    }

    /** Starts booking. The ledger must have a job of this run, by which per-share schemes settle. */
    public void start() {
        noteAddress(ledger.coins().get(0), settings.address());
        ledger.coins().stream()
                .skip(1)
                .forEach(coin -> noteAddress(
                        coin,
                        settings.mergedAddresses()
                                .getOrDefault(coin.coin().chain().name(), "")));
        ledger.coins().forEach(this::noteMaturity);
        ledger.coins()
                .forEach(
                        coin -> coin.holds()
                                .waitWhile(
                                        secondPool::isListening,
                                        "payouts wait until the regional servers can tell whether a second main pool is running"));
        refreshMonitors();
        var unused = scheduler.scheduleWithFixedDelay(this::tick, 0, TICK_MS, TimeUnit.MILLISECONDS);
    }

    /** A server may find a block for this address long after the settings have changed. */
    private void noteAddress(CoinAccounting coin, String address) {
        if (!address.isEmpty()
                && !coin.gate()
                        .ask(accounting -> accounting.regions().addresses().contains(address))) {
            coin.gate()
                    .write(RegionNoteRecord.of(
                            clock.epochMillis(), RegionNoteRecord.Kind.ADDRESS, address, RegionNoteRecord.Span.NONE));
        }
    }

    /** A restored ledger needs it to tell which of the blocks that servers send again a lost payment may have paid. */
    private void noteMaturity(CoinAccounting coin) {
        int maturity = coin.coin().maturity();
        if (coin.gate()
                .ask(accounting ->
                        accounting.tracksFunds() && accounting.regions().maturity() != maturity)) {
            coin.gate()
                    .write(RegionNoteRecord.of(
                            clock.epochMillis(),
                            RegionNoteRecord.Kind.MATURITY,
                            "",
                            new RegionNoteRecord.Span(0, maturity, 0, 0)));
        }
    }

    private void tick() {
        if (clock.nanoTime() - retryNs < 0) {
            return;
        }
        try {
            if (secondPool.isListening() && !isConnected()) {
                secondPool.onBrokerDown();
            }
            boolean hasMore;
            do {
                hasMore = round();
                failure = null;
            } while (hasMore && !isClosing);
        } catch (RuntimeException | Error e) { // Either would cancel the schedule.
            failure = e instanceof PoolException ? e.getMessage() : e.toString();
            retryNs = clock.nanoTime() + SECOND_NS;
        }
    }

    /** Books messages for a limited time, answers each sender's latest, and returns whether more may be waiting. */
    private boolean round() {
        Map<Long, Runnable> replies = new LinkedHashMap<>();
        // A busy server's request for account names is seldom its latest message.
        Map<Long, List<Long>> accountDigests = new HashMap<>();
        long endNs = clock.nanoTime() + ROUND_NS;
        boolean hasMore = true;
        while (hasMore && !isClosing && clock.nanoTime() - endNs < 0) {
            hasMore = !unbooked.isEmpty() || receive();
            Received received = unbooked.peek();
            if (received != null) {
                holdIfDuplicated(received);
                boolean isBooked = book(received);
                long sender = received.message.stamp().sender();
                List<Long> digests = accountDigests.merge(
                        sender, received.message.accountDigests(), (older, newer) -> newer.isEmpty() ? older : newer);
                replies.put(sender, () -> reply(received.server(), received.message, isBooked, digests));
                unbooked.remove();
            }
        }
        if (!replies.isEmpty() || clock.nanoTime() - refreshNs >= 0) {
            refreshMonitors();
        }
        replies.values().forEach(Runnable::run);
        return hasMore;
    }

    /** Takes the next message, and returns false if there is none. A valid one is queued. */
    private boolean receive() {
        byte[] bytes = endpoint.poll();
        if (bytes == null) {
            return false;
        }
        try {
            unbooked.add(Envelope.TO_MAIN.open(bytes, this::keyOf, this::decode));
        } catch (RejectedMessageException e) {
            rejectedMessages.increment();
            rejections.report(String.valueOf(e.getMessage()));
        }
        return true;
    }

    private void receiveAhead() {
        if (unbooked.size() == 1) {
            receive();
        }
    }

    private @Nullable VerifyingKey keyOf(String server) {
        ServerMonitor monitor = monitors.get(server);
        return monitor == null ? null : monitor.server().key();
    }

    private Received decode(String server, StateReader in) {
        ServerMessage message = ServerMessage.read(in);
        ServerMessage.Batch batch = message.batch();
        if (batch != null && !batch.report().chainId().equals(settings.chainId())) {
            throw new RejectedMessageException("a message from " + server + " has shares of another chain");
        }
        List<BatchEntry> entries = batch == null ? List.of() : BatchDecoder.decode(batch.entries(), batch.range());
        limits.admit(server, entries);
        List<BatchBooking.Item> items = entries.stream()
                .map(entry -> BatchBooking.Item.lookUp(entry, ledger.workers()))
                .toList();
        return new Received(Objects.requireNonNull(monitors.get(server)), message, items);
    }

    private boolean isConnected() {
        ComponentHealth transport = endpoint.health();
        return transport.status() == ComponentHealth.Status.UP
                && !"false".equals(transport.facts().get("connected"));
    }

    private void holdIfDuplicated(Received received) {
        boolean isProven = secondPool.isProvenBy(received.server(), received.message);
        if (ledger.coins().stream().allMatch(coin -> coin.isHeldFor(SafetyHold.SECOND_MAIN_POOL))) {
            secondPool.forgetReports();
        } else if (isProven) {
            ledger.coins().forEach(coin -> coin.holds().place(SafetyHold.SECOND_MAIN_POOL));
        }
    }

    private boolean book(Received received) {
        ServerMessage.Stamp stamp = received.message.stamp();
        ServerMessage.Batch batch = received.message.batch();
        if (batch == null) {
            return true;
        }
        JournalRange range = batch.range();
        if (!range.run()
                .belongsTo(settings.ledger())) { // That ledger may have paid for it, and this one would not know.
            received.monitor.onBatch(received.message, batch, Outcome.OTHER_LEDGER);
            return false;
        }
        boolean isBacklog = settings.payout().usesReserve()
                && caughtUp.getOrDefault(received.server(), 0L) != range.run().id();
        boolean isBooked = new BatchBooking(ledger, received.server(), range, stamp.sentMillis(), isBacklog)
                .book(received.items, this::receiveAhead);
        if (isBooked && range.isAtEnd() && received.message.mainBoot() == boot) {
            caughtUp.put(received.server(), range.run().id());
        }
        received.monitor.onBatch(received.message, batch, isBooked ? Outcome.BOOKED : Outcome.EARLY);
        return isBooked;
    }

    private void reply(String server, ServerMessage message, boolean isBooked, List<Long> accountDigests) {
        MainReply.Progress progress = ledger.read(server, booked -> progress(booked, message, isBooked));
        accounts.copyFrom(ledger.workers().accounts());
        MainReply reply = new MainReply(
                message.stamp(),
                boot,
                progress,
                ledger.pipeline().refusals().isReserveSpent(),
                settings,
                accounts.updateFor(accountDigests),
                clock.epochMillis());
        // A lost reply needs no retry, because the server's next message gets a newer one.
        var unused = endpoint.send(server, Envelope.TO_SERVER.seal(server, config.key(), reply::write));
    }

    private static MainReply.Progress progress(BookedServer booked, ServerMessage message, boolean isBooked) {
        Map<Long, Long> positions = booked.recentPositions(REPORTED_RUNS);
        JournalRange range = message.batch() == null ? null : message.batch().range();
        if (range != null) {
            LongStream.of(range.run().id(), range.previousRun())
                    .filter(run -> booked.position(run) > 0)
                    .forEach(run -> positions.put(run, booked.position(run)));
        }
        return new MainReply.Progress(
                isBooked,
                isBooked && range != null && !range.isProbe() ? range.untilMillis() : 0,
                positions,
                booked.shares(message.stamp().sender()).orElse(-1));
    }

    /** Also picks up a loss that the operator has accepted meanwhile. */
    private void refreshMonitors() {
        refreshNs = clock.nanoTime() + SECOND_NS;
        ledger.pipeline()
                .ask(accounting -> {
                    findings.refresh(accounting.regions());
                    return monitors.values().stream()
                            .collect(Collectors.toMap(
                                    monitor -> monitor,
                                    monitor -> ServerMonitor.Booked.of(
                                            accounting
                                                    .regions()
                                                    .server(monitor.server().name()),
                                            monitor.sender())));
                })
                .forEach(ServerMonitor::onLedger);
    }

    /** Returns each server's status, in configuration order. */
    public List<RegionStatus> statuses() {
        return monitors.values().stream().map(ServerMonitor::status).toList();
    }

    public List<RejectedLogin> rejectedLogins() {
        return monitors.values().stream()
                .flatMap(monitor -> monitor.rejectedLogins().stream())
                .toList();
    }

    public List<RegionTally> tallies() {
        return monitors.values().stream()
                .flatMap(monitor -> monitor.tally().stream())
                .toList();
    }

    /** Returns since when a server's shares have been arriving on time; 0 for a name that is not configured. */
    public long currentSinceMillis(String server) {
        ServerMonitor monitor = monitors.get(server);
        return monitor == null ? 0 : monitor.currentSinceMillis();
    }

    /** Registers the health checks of the intake, the transport and each server. */
    public void reportTo(Consumer<Supplier<@Nullable ComponentHealth>> health) {
        health.accept(this::health);
        health.accept(endpoint::health);
        health.accept(findings::restoreHealth);
        health.accept(findings::removedCoinHealth);
        monitors.values().forEach(monitor -> health.accept(monitor::health));
    }

    private ComponentHealth health() {
        return Optional.ofNullable(failure)
                .map(detail -> RegionIssue.BOOKING_FAILS.degraded(NAME, detail))
                .or(() -> rejections.detail().map(detail -> RegionIssue.REJECTED_MESSAGES.degraded(NAME, detail)))
                .orElseGet(() -> ComponentHealth.up(
                        NAME, "receiving from " + Plurals.count(monitors.size(), "regional server")));
    }

    @Override
    public void close() {
        isClosing = true;
        Threads.shutdownOrInterrupt(scheduler, CLOSE_WAIT_MS);
        endpoint.close();
    }
}
