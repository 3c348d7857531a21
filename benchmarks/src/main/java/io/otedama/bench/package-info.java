/**
 * The benchmark command line: one jar, with one command per kind of measurement.
 *
 * <p>The package {@code load} runs simulated miners against any Stratum server, and also has the {@code tip} command;
 * {@code curve} does so at rising rates and draws a chart. {@code attack} measures honest miners while the pool is
 * under attack. {@code cases} measures complete pools, for example block latency and restart time. {@code bare} is
 * the baseline server, which only checks shares. {@code jmh} runs microbenchmarks, each with a baseline, and
 * {@code summary} summarizes a directory of results.
 *
 * <p>The commands share the packages {@code miner} (the simulated miner), {@code node} (the mock daemon, also
 * available as the {@code mock-node} command) and {@code run} (results, processes and host details).
 *
 * <p>It uses only public types of the other modules.
 */
@NullMarked
package io.otedama.bench;

import org.jspecify.annotations.NullMarked;
