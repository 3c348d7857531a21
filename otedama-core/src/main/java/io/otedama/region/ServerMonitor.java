package io.otedama.region;

import static io.otedama.operation.Operation.REGIONS_ACCEPT_LOSS;

import io.otedama.RegionStatus;
import io.otedama.accounting.BookedServer;
import io.otedama.health.CoveredOutage;
import io.otedama.internal.RecentMap;
import io.otedama.metrics.RejectedLogin;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.PoolClock;
import io.otedama.spi.RegionNoteRecord.Span;
import io.otedama.watch.outcome.RegionTally;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the main pool has observed of one regional server since it started, for health and display. Thread-safe. */
final class ServerMonitor {
    private static final int MAX_SENDERS = 16;

    private final MainConfig.Server server;
    private final PoolClock clock;
    private final RecentTips tips;
    private final RecentProblem duplicates;
    private final StaleWork staleWork = new StaleWork();

    /** The highest message number of each recent run. */
    private final Map<Long, Long> lastNumbers = RecentMap.byUse(MAX_SENDERS);

    private ServerReport report = ServerReport.NONE;
    private Booked booked = new Booked(0, 0, 0, Optional.empty(), Optional.empty(), Optional.empty());
    private List<RejectedLogin> rejectedLogins = List.of();
    private long sender;
    private long heardMillis;
    private long bookedUntilMillis;
    private long onTipMillis;
    private long currentSinceMillis;
    private long receivedMillis;
    private long clockOffsetMillis;
    private boolean isForOtherLedger;

    /** What became of a batch. */
    enum Outcome {
        BOOKED,
        /** Earlier records are missing. */
        EARLY,
        OTHER_LEDGER
    }

    /** @param runShares the booked shares of {@code run}; negative if the loss of some was accepted */
    record Booked(
            long totalShares,
            long run,
            long runShares,
            Optional<Span> gap,
            Optional<Span> replaced,
            Optional<Span> repriced) {
        static Booked of(BookedServer ledger, long run) {
            return new Booked(
                    ledger.totalShares(),
                    run,
                    ledger.shares(run).orElse(-1),
                    ledger.gap(),
                    ledger.replaced(),
                    ledger.repriced());
        }
    }

    /** @param ledgerUntilMillis see {@link BookedServer#untilMillis} */
    ServerMonitor(MainConfig.Server server, long ledgerUntilMillis, RecentTips tips, PoolClock clock) {
        this.tips = tips;
        this.server = server;
        this.clock = clock;
        this.duplicates = new RecentProblem(clock);
        this.currentSinceMillis = clock.epochMillis();
        this.bookedUntilMillis =
                ledgerUntilMillis == 0 ? currentSinceMillis : Math.min(currentSinceMillis, ledgerUntilMillis);
    }

    MainConfig.Server server() {
        return server;
    }

    /** Returns the run that was heard last; 0 before the first. */
    synchronized long sender() {
        return sender;
    }

    synchronized void onBatch(ServerMessage message, ServerMessage.Batch batch, Outcome outcome) {
        ServerMessage.Stamp stamp = message.stamp();
        Long lastNumber = lastNumbers.get(stamp.sender());
        if (lastNumber != null && stamp.number() <= lastNumber) {
            return;
        }
        long now = clock.epochMillis();
        boolean wasOnline = isOnline();
        if (lastNumber != null && stamp.sender() != sender && wasOnline) {
            duplicates.report("two processes send as " + server.name());
        }
        lastNumbers.put(stamp.sender(), stamp.number());
        sender = stamp.sender();
        report = batch.report();
        if (message.rejectedLogins() != null) {
            rejectedLogins = message.rejectedLogins().stream()
                    .map(login -> login.at(server.name()))
                    .toList();
        }
        heardMillis = Math.min(now, stamp.sentMillis());
        receivedMillis = now;
        // A message from the future is proof enough. One from the past may only be late, which the server can rule out.
        long aheadMillis = stamp.sentMillis() - now;
        clockOffsetMillis = aheadMillis > RegionIssue.TOLERANCE_MS ? aheadMillis : message.clockOffsetMillis();
        isForOtherLedger = outcome == Outcome.OTHER_LEDGER;
        staleWork.onReport(sender, report, tips.wasReplaced(report.tip(), stamp.sentMillis()));
        if (tips.contains(report.tip()) || !wasOnline) {
            onTipMillis = now;
        }
        currentSinceMillis = currentSinceMillis();
        if (outcome == Outcome.BOOKED) {
            bookedUntilMillis = Math.min(now, batch.range().untilMillis());
        }
    }

    synchronized void onLedger(Booked latest) {
        booked = latest;
    }

    /** Returns since when the server's shares have been arriving on time; the present while they are late. */
    synchronized long currentSinceMillis() {
        return lagMillis() > RegionIssue.TOLERANCE_MS ? clock.epochMillis() : currentSinceMillis;
    }

    synchronized List<RejectedLogin> rejectedLogins() {
        return isOnline() ? rejectedLogins : List.of();
    }

    private boolean isOnline() {
        return clock.epochMillis() - heardMillis <= RegionIssue.TOLERANCE_MS;
    }

    private boolean isOnTip() {
        return heardMillis - onTipMillis <= RegionIssue.TOLERANCE_MS;
    }

    private long lagMillis() {
        return Math.max(0, clock.epochMillis() - bookedUntilMillis);
    }

    synchronized RegionStatus status() {
        return new RegionStatus(
                server.name(),
                server.stratum(),
                isOnline(),
                report.connections(),
                report.hashrate(),
                report.height(),
                isOnTip(),
                lagMillis(),
                booked.totalShares,
                staleWork.ratio());
    }

    /** Returns the counts for the credit check; empty while they belong to different runs. */
    synchronized Optional<RegionTally> tally() {
        return booked.run == sender
                ? Optional.of(new RegionTally(
                        server.name(), sender, report.acceptedShares(), report.acceptedWork(), booked.runShares))
                : Optional.empty();
    }

    synchronized ComponentHealth health() {
        String component = "region " + server.name();
        return booked.gap
                .map(gap -> RegionIssue.GAP.down(
                        component,
                        "its shares and blocks " + period(gap) + " are missing, and its later ones wait"
                                + acceptance()))
                .or(() -> duplicates.detail().map(detail -> RegionIssue.DUPLICATE_NAME.degraded(component, detail)))
                .or(() -> clockIssue(component))
                .or(() -> liveIssue(component))
                .or(() -> booked.replaced.map(span -> RegionIssue.JOURNAL_REPLACED.degraded(
                        component,
                        "any shares and blocks that it accepted " + period(span) + " may be missing" + acceptance())))
                .or(() -> booked.repriced.map(span -> RegionIssue.REPRICED.degraded(
                        component,
                        "its work " + period(span) + " counts under a scheme or fee that took effect later"
                                + acceptance())))
                .or(() -> reportedIssue(component))
                .or(() -> staleWorkIssue(component))
                .orElseGet(() -> ComponentHealth.up(
                        component, sender == 0 ? "waiting for its first batch" : "its shares are booked"))
                .with("lagMillis", lagMillis());
    }

    private String acceptance() {
        return ". To accept that: " + REGIONS_ACCEPT_LOSS.command(server.name());
    }

    private Optional<ComponentHealth> clockIssue(String component) {
        boolean isSending = clock.epochMillis() - receivedMillis <= RegionIssue.TOLERANCE_MS;
        return isSending ? RegionIssue.ofClock(component, clockOffsetMillis) : Optional.empty();
    }

    private Optional<ComponentHealth> staleWorkIssue(String component) {
        return staleWork.isExcessive()
                ? Optional.of(RegionIssue.STALE_WORK.degraded(
                        component,
                        Math.round(100 * staleWork.ratio()) + " % of its recent work was done on replaced tips"))
                : Optional.empty();
    }

    private Optional<ComponentHealth> liveIssue(String component) {
        if (lagMillis() > RegionIssue.TOLERANCE_MS) {
            RegionIssue issue = isForOtherLedger ? RegionIssue.OTHER_LEDGER : RegionIssue.SERVER_LAGS;
            return Optional.of(
                    issue.degraded(component, "the ledger is " + lagMillis() / 1_000 + " s behind its journal"));
        }
        if (!isOnTip()) {
            return Optional.of(RegionIssue.OTHER_TIP.degraded(
                    component, "it mines on block " + report.tip() + " at height " + report.height()));
        }
        return Optional.empty();
    }

    private Optional<ComponentHealth> reportedIssue(String component) {
        return report.issue().isEmpty()
                ? Optional.empty()
                : Optional.of(RegionIssue.SERVER_UNHEALTHY
                        .degraded(component, report.issue())
                        .with(CoveredOutage.FACT, report.isOutageCovered()));
    }

    static String period(Span span) {
        String until = "until " + Instant.ofEpochMilli(span.untilMillis());
        return span.fromMillis() == 0 ? until : "from " + Instant.ofEpochMilli(span.fromMillis()) + " " + until;
    }
}
