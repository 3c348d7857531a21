package io.otedama.engine;

import io.otedama.chain.Hash256;
import io.otedama.health.CoveredOutage;
import io.otedama.health.HealthCode;
import io.otedama.job.Job;
import io.otedama.job.JobFactory;
import io.otedama.metrics.HashrateWindow;
import io.otedama.pipeline.SharePipeline;
import io.otedama.region.JournalExport;
import io.otedama.region.MainPoolLink;
import io.otedama.region.ServerReport;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.PoolClock;
import io.otedama.spi.RegionNoteRecord;
import io.otedama.spi.RegionNoteRecord.Kind;
import io.otedama.spi.RegionNoteRecord.Span;
import io.otedama.spi.ShareJournal;
import io.otedama.watch.outcome.RegionTally;
import io.otedama.watch.outcome.ShareEvidence;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/** Connects a {@link MainPoolLink} to the pool's journal, ports, health and metrics. */
final class RegionalServerRole implements RegionRole {
    private static final long ISSUE_REFRESH_NS = TimeUnit.SECONDS.toNanos(5);

    private final MainPoolLink link;
    private final Engine engine;
    private final PoolClock clock;
    private final long sequenceAtStart;

    // Used only while the link sends.
    private Optional<ComponentHealth> issue = Optional.empty();
    private long issueNs;

    RegionalServerRole(MainPoolLink link, Engine engine) {
        this.link = link;
        this.sequenceAtStart = engine.settings().journal.durableSequence();
        this.engine = engine;
        this.clock = engine.settings().clock;
        this.issueNs = clock.nanoTime();
    }

    /** Starts the export before the node is needed, so that earlier shares leave even if it supplies no work. */
    @Override
    public void open(PoolAccounting accounting, PoolOutcomes outcomes) {
        ShareJournal journal = engine.settings().journal;
        SharePipeline pipeline = accounting.pipeline();
        ShareEvidence shares = outcomes.shares();
        journalRun(pipeline, journal.restoredSequence());
        link.onceBooked(
                pipeline.ask(ledger -> ledger.regions().unclaimedRuns()),
                () -> pipeline.write(
                        RegionNoteRecord.of(clock.epochMillis(), Kind.LEDGER_JOINED, link.name(), Span.NONE)));
        link.report(engine.workers().rejectedLogins());
        link.startExport(
                pipeline.ask(ledger -> new JournalExport(journal, ledger)),
                () -> report(pipeline, shares),
                pipeline.refusals()::setMainReserveSpent);
        engine.shutdown().add(ShutdownSequence.Phase.EXPORT_LAST_RECORDS, () -> link.finish(journal.durableSequence()));
        accounting.forEachCoin(coin -> engine.health().add(coin::lateBlocksHealth));
        engine.health().add(link::health);
        engine.health().add(link::transportHealth);
        engine.health().add(link::duplicateHealth);
        missingCoins().ifPresent(problem -> engine.health().add(() -> problem));
        engine.meters()
                .gauge(
                        "region.export.lag.seconds",
                        "How far the main pool's ledger is behind this regional server's journal",
                        () -> link.lagMillis() / 1_000.0);
        outcomes.watchRegions(() -> List.of(new RegionTally(
                link.name(), link.run(), shares.acceptedShares(), shares.acceptedWork(), link.bookedShares())));
    }

    private void journalRun(SharePipeline pipeline, long restoredSequence) {
        boolean isRestored = restoredSequence > 0
                && pipeline.ask(ledger -> ledger.regions().ownRuns()).stream()
                        .allMatch(run -> run.firstSequence() <= restoredSequence);
        // Another copy of the journal may have other records here, so none of these may count for the previous run.
        long first = (isRestored ? restoredSequence : sequenceAtStart) + 1;
        pipeline.write(RegionNoteRecord.of(
                clock.epochMillis(),
                isRestored ? Kind.RUN_RESTORED : Kind.RUN_STARTED,
                link.name(),
                new Span(link.run(), first, link.settings().ledger(), 0)));
    }

    /** A server keeps mining when the main pool adds a coin, because stopping would cost far more than that coin earns. */
    private Optional<ComponentHealth> missingCoins() {
        Set<String> missing = new TreeSet<>(link.settings().mergedAddresses().keySet());
        engine.settings().merged.forEach(coin -> missing.remove(coin.chain().name()));
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(ComponentHealth.degraded(
                                "regional coins", "this server finds no blocks of " + String.join(", ", missing))
                        .dueTo(
                                HealthCode.REGION_COIN_MISSING,
                                "Add the coin with its nodes to merged on this server, and restart it."));
    }

    private ServerReport report(SharePipeline pipeline, ShareEvidence shares) {
        refreshIssue();
        Job job = engine.jobs().newest();
        return new ServerReport(
                link.settings().chainId(),
                job == null ? Hash256.ZERO : job.previousBlock(),
                job == null ? 0 : job.height() - 1,
                engine.health().connections(),
                pipeline.hashrate().hashesPerSecond(HashrateWindow.FIVE_MINUTES, clock.epochMillis()),
                shares.acceptedShares(),
                shares.acceptedWork(),
                issue.map(health -> health.component() + ": "
                                + (health.cause().isEmpty() ? health.detail() : health.cause()))
                        .orElse(""),
                issue.filter(RegionalServerRole::isCoveredOutage).isPresent());
    }

    /** Leaves out the link's own health, which the main pool judges by what arrives. A covered outage hides no other issue. */
    private void refreshIssue() {
        if (clock.nanoTime() - issueNs >= ISSUE_REFRESH_NS) {
            issueNs = clock.nanoTime();
            List<String> own = List.of(MainPoolLink.NAME, link.transportHealth().component());
            issue = engine.health().components().stream()
                    .filter(health -> health.status() != ComponentHealth.Status.UP && !own.contains(health.component()))
                    .sorted(Comparator.comparing(RegionalServerRole::isCoveredOutage))
                    .findFirst();
        }
    }

    private static boolean isCoveredOutage(ComponentHealth health) {
        return CoveredOutage.is(health.code(), health.status() == ComponentHealth.Status.DOWN);
    }

    /** Unlike the name, the random run also tells two copies of one server apart, and fits every coin's work. */
    @Override
    public long workId(long boot) {
        return link.run();
    }

    @Override
    public String coinbaseTag(String configured) {
        String suffix = link.name() + "/";
        return configured.substring(0, Math.min(configured.length(), JobFactory.maxTagBytes() - suffix.length()))
                + suffix;
    }

    @Override
    public boolean allowsMining() {
        return link.allowsMining();
    }
}
