/**
 * Fixtures for your own JMH suites, from {@code io.otedama:otedama-jmh}. A suite extends {@link
 * io.otedama.jmh.ShortRuns}, measures a payout scheme in a {@link io.otedama.jmh.SampleLedger}, and takes reproducible
 * inputs from {@link io.otedama.jmh.SampleWork}.
 */
@NullMarked
package io.otedama.jmh;

import org.jspecify.annotations.NullMarked;
