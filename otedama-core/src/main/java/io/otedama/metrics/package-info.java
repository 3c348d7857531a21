/**
 * Metrics, hashrate estimates and Flight Recorder events of a running pool.
 *
 * <pre>
 * any thread --- Counter.add ----------> LongAdder --------.
 * any thread --- LatencyRecorder ------> LatencyHistogram --+--> InMemoryMetrics.snapshot() -> MetricsSnapshot
 * on demand  &lt;-- Gauge ---------------- GaugeSum -----------'
 * one writer --- add(time, work) ------> HashrateEstimate -----> hashesPerSecond(window, time)
 * </pre>
 *
 * <p>Updates never block or allocate. {@code TeeMetrics} copies them to the application's sink. Flight Recorder events
 * are disabled by default. Floating point is used only for statistics, never for money.
 */
@NullMarked
package io.otedama.metrics;

import org.jspecify.annotations.NullMarked;
