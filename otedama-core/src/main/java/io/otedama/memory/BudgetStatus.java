package io.otedama.memory;

import io.otedama.health.HealthCode;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.MetricsSink.Gauge;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The health and the metrics of a budget. Closing it unregisters the metrics. Thread-safe. */
public final class BudgetStatus implements AutoCloseable {
    /** How long health reports a shortage after its last effect. */
    static final long REPORT_NS = TimeUnit.MINUTES.toNanos(5);

    private static final String COMPONENT = "memory";

    private final MemoryBudget budget;
    private final List<Gauge> gauges;

    public BudgetStatus(MemoryBudget budget, MetricsSink metrics) {
        this.budget = budget;
        this.gauges = List.of(
                metrics.gauge(
                        "memory.budget.bytes",
                        "Memory that clients may cause, on and off the heap",
                        budget::limitBytes),
                metrics.gauge("memory.used.bytes", "Part of the memory budget that is in use", budget::usedBytes));
        budget.shortages().countIn(metrics);
    }

    /** Returns null while the budget has room. */
    public @Nullable ComponentHealth health() {
        String use = (budget.usedBytes() >> 20) + " of " + (budget.limitBytes() >> 20)
                + " MiB of the memory budget are in use";
        Shortages shortages = budget.shortages();
        if (shortages.happenedWithin(REPORT_NS)) {
            String largest = shortages.largest().isEmpty() ? "" : ", above all from " + shortages.largest();
            return ComponentHealth.degraded(
                            COMPONENT, "clients were closed or rejected for lack of memory" + largest + "; " + use)
                    .dueTo(
                            HealthCode.MEMORY_FULL,
                            "If these are your miners, raise the heap with -Xmx, or memoryBudget if you have set it."
                                    + " Otherwise ban their address, or wait until they leave.");
        }
        return budget.stayingBytes() < budget.warningBytes()
                ? null
                : ComponentHealth.degraded(COMPONENT, use)
                        .dueTo(
                                HealthCode.MEMORY_NEARLY_FULL,
                                "Raise the heap with -Xmx, or memoryBudget if you have set it.");
    }

    @Override
    public void close() {
        gauges.forEach(Gauge::close);
    }
}
