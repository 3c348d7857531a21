/**
 * A pool's status as metrics: its health, regional servers and trial blocks. {@code StatusSeries} defines the series once,
 * for {@code /metrics} and for an application's sinks, and {@code StatusMetrics} keeps them registered.
 */
@NullMarked
package io.otedama.watch.status;

import org.jspecify.annotations.NullMarked;
