package io.otedama.region;

import io.otedama.RegionStatus;
import io.otedama.accounting.BookedServer;
import io.otedama.internal.RecentMap;
import io.otedama.outcome.RegionTally;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.PoolClock;
import io.otedama.spi.RegionNoteRecord.Span;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** What the main pool has observed of one regional server since it started, for health and display. Thread-safe. */
final class ServerMonitor {
    private static final int MAX_SENDERS = 16;

    private final MainConfig.Server server;
    private final PoolClock clock;
    private final RecentProblem duplicates;

    /** The highest message number of each recent run. */
    private final Map<Long, Long> lastNumbers = RecentMap.byUse(MAX_SENDERS);

    private ServerReport report = ServerReport.NONE;
    private Booked booked = new Booked(0, 0, 0, Optional.empty(), Optional.empty(), Optional.empty());
    private long sender;
    private long heardMillis;
    private long bookedUntilMillis;
    private long onTipMillis;
    private long currentSinceMillis;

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

    ServerMonitor(MainConfig.Server server, PoolClock clock) {
        this.server = server;
        this.clock = clock;
        this.duplicates = new RecentProblem(clock);
        this.bookedUntilMillis = clock.epochMillis();
        this.currentSinceMillis = bookedUntilMillis;
    }

    MainConfig.Server server() {
        return server;
    }

    /** Returns the run that was heard last; 0 before the first. */
    synchronized long sender() {
        return sender;
    }

    synchronized void onBatch(ServerMessage.Stamp stamp, ServerMessage.Batch batch, boolean isBooked, boolean isOnTip) {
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
        heardMillis = Math.min(now, stamp.sentMillis());
        if (isOnTip || !wasOnline) {
            onTipMillis = now;
        }
        currentSinceMillis = currentSinceMillis();
        if (isBooked) {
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
                booked.totalShares);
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
                        component, "its shares and blocks " + period(gap) + " are missing, and its later ones wait"))
                .or(() -> duplicates.detail().map(detail -> RegionIssue.DUPLICATE_NAME.degraded(component, detail)))
                .or(() -> liveIssue(component))
                .or(() -> booked.replaced.map(span -> RegionIssue.JOURNAL_REPLACED.degraded(
                        component, "any shares and blocks that it accepted " + period(span) + " may be missing")))
                .or(() -> booked.repriced.map(span -> RegionIssue.REPRICED.degraded(
                        component, "its work " + period(span) + " counts under a scheme that took effect later")))
                .or(() -> reportedIssue(component))
                .orElseGet(() -> ComponentHealth.up(
                        component, sender == 0 ? "waiting for its first batch" : "its shares are booked"))
                .with("lagMillis", lagMillis());
    }

    private Optional<ComponentHealth> liveIssue(String component) {
        if (lagMillis() > RegionIssue.TOLERANCE_MS) {
            return Optional.of(RegionIssue.SERVER_LAGS.degraded(
                    component, "the ledger is " + lagMillis() / 1_000 + " s behind its journal"));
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
                : Optional.of(RegionIssue.SERVER_UNHEALTHY.degraded(component, report.issue()));
    }

    static String period(Span span) {
        String until = "until " + Instant.ofEpochMilli(span.untilMillis());
        return span.fromMillis() == 0 ? until : "from " + Instant.ofEpochMilli(span.fromMillis()) + " " + until;
    }
}
