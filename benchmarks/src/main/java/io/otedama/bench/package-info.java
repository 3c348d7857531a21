/**
 * The benchmark command line: one jar, with one command per kind of measurement.
 *
 * <pre>
 *   load      miners against any Stratum server; tip        curve     the same at rising rates, as a picture
 *   attack    honest miners while others attack             cases     whole pools in one process: block, restart, ...
 *   bare      the baseline: a server that only checks shares   jmh       single pieces, each beside a baseline
 *   summary   what all results of a directory say
 *
 *   miner     the simulated miner                           node      the mock daemon: mock-node
 *   run       results, processes and the host, for all commands
 * </pre>
 *
 * <p>It uses only public types of the other modules.
 */
@NullMarked
package io.otedama.bench;

import org.jspecify.annotations.NullMarked;
