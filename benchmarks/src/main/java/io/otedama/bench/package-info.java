/**
 * The command line of the benchmarks: one jar, one command per way of measuring.
 *
 * <pre>
 *   load      miners against any Stratum server; tip        curve     the same at rising rates, as a picture
 *   attack    honest miners while others attack             cases     whole pools in one process: block, restart, ...
 *   bare      the floor: a server that only checks shares   jmh       single pieces, each beside a baseline
 *   summary   what all results of a directory say
 *
 *   miner     the one miner that is not real                node      the one daemon that is not real: mock-node
 *   run       results, processes and the machine, for all commands
 * </pre>
 *
 * Only public types of the other modules are used.
 */
@NullMarked
package io.otedama.bench;

import org.jspecify.annotations.NullMarked;
