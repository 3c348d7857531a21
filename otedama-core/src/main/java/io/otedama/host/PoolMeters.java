package io.otedama.host;

import io.otedama.accounting.Customers;
import io.otedama.coin.CoinAccounting;
import io.otedama.error.ErrorHandler;
import io.otedama.job.JobTable;
import io.otedama.metrics.HashrateWindow;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.metrics.MetricsSnapshot;
import io.otedama.metrics.TeeMetrics;
import io.otedama.pipeline.PipelineIngress;
import io.otedama.pipeline.SharePipeline;
import io.otedama.session.WorkerTable;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.ClientClass;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.MiningJob;
import io.otedama.spi.PoolClock;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds one pool's metrics for its snapshot, and forwards them to the application's sink if there is one. Closing it
 * unregisters the gauges, since that sink may outlive the pool. Thread-safe.
 */
public final class PoolMeters implements AutoCloseable {
    private final InMemoryMetrics inMemory;
    private final MetricsSink sink;
    private final List<MetricsSink.Gauge> gauges = new CopyOnWriteArrayList<>();

    public PoolMeters(MetricsSink applicationSink, ErrorHandler errors) {
        if (applicationSink instanceof InMemoryMetrics memory) {
            inMemory = memory;
            sink = memory;
        } else {
            inMemory = new InMemoryMetrics();
            sink = new TeeMetrics(inMemory, new HostMetrics(applicationSink, errors));
        }
    }

    /** Returns the sink with which all components of the pool register their metrics. */
    public MetricsSink sink() {
        return sink;
    }

    public MetricsSnapshot snapshot() {
        return inMemory.snapshot();
    }

    public void watch(
            SharePipeline pipeline, PipelineIngress ingress, WorkerTable workers, JobTable jobs, PoolClock clock) {
        gauge("pipeline.ring.slots", "Capacity of the share queue (ring buffer), in slots", pipeline::ringSize);
        gauge("pipeline.ring.used", "Slots of the share queue currently in use", pipeline::ringUsed);
        gauge("pipeline.parked.now", "Shares currently waiting for room in the share queue", ingress::parked);
        gauge("sessions.open", "Open mining sessions on all front ends", ingress::connections);
        for (ClientClass clientClass : ClientClass.all()) {
            gauge(
                    "sessions.firmware." + clientClass.name().toLowerCase(Locale.ROOT),
                    "Open mining sessions by firmware class, according to the user agent",
                    () -> ingress.clients().open(clientClass));
        }
        gauge("workers.known", "Workers that are connected or were ever credited", workers::knownCount);
        gauge(
                "workers.names.fill",
                "Fraction of the memory for worker names that is taken. Health warns from 0.6, and new names are limited from 0.7",
                workers::nameFill);
        workers.countRefusedNamesIn(sink.counter(
                "workers.names.refused",
                "New worker names that had no room, and were rejected or credited to another worker of their account"));
        gauge(
                "pool.hashrate",
                "Pool hashrate in hashes per second, from credited shares, averaged over five minutes",
                () -> pipeline.hashrate().hashesPerSecond(HashrateWindow.FIVE_MINUTES, clock.epochMillis()));
        gauge("job.height", "Height of the block being mined", () -> height(jobs.newest()));
    }

    public void watch(CoinAccounting accounting) {
        gauge(
                "block.in.chain",
                "Blocks of this pool that are in the best chain",
                () -> accounting.count(EnumSet.of(Status.IN_CHAIN, Status.MATURE)));
        gauge(
                "block.orphaned",
                "Blocks of this pool that were orphaned",
                () -> accounting.count(EnumSet.of(Status.ORPHANED, Status.LOST)));
    }

    public void watch(Customers customers, PoolClock clock) {
        gauge("accounts.registered", "Registered customer accounts, including closed ones", customers::size);
        gauge("accounts.held", "Customer accounts whose payouts are held", customers::heldCount);
        gauge("accounts.closed", "Customer accounts whose logins are rejected", customers::closedCount);
        gauge(
                "accounts.delayed",
                "Customer accounts whose payouts wait for a change of address to take effect."
                        + " A sudden rise can mean a stolen API key",
                () -> customers.delayedCount(clock.epochMillis()));
    }

    private static double height(@Nullable MiningJob job) {
        return job == null ? Double.NaN : job.height();
    }

    public void gauge(String name, String description, DoubleSupplier value) {
        gauges.add(sink.gauge(name, description, value));
    }

    /** Unregisters this pool's gauges. */
    @Override
    public void close() {
        gauges.forEach(MetricsSink.Gauge::close);
        gauges.clear();
    }
}
