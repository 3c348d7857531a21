/**
 * The runnable pool: the command line, and a complete pool assembled from settings.
 *
 * <pre>
 *   PoolMain -- run, proxy, mine, profile   the commands of this package
 *           \-- check                       validates settings and nodes           check
 *           \-- demo                        a pool with a chain and miners         demo
 *           \-- status                      reports on a running pool              status
 *           \-- journal, ledger, store …    reads a data directory                 data
 *           \-- payout                      plans and makes payments               data.payout
 *           \-- account                     manages customer accounts              data.account
 *           \-- replica                     manages a high-availability cluster    replica
 *           \-- drill                       tests cluster failover                 drill
 *
 *   these build on, top to bottom:  run       the pool assembled from its settings
 *                                  request   carries a command's ledger entry to a running pool
 *                                  backup    the continuous backup, and copies of a data directory
 *                                  settings  every key and its default
 *                                  input     parsing of YAML, options and variables
 *                                  console   terminal output, exit codes and logging
 * </pre>
 *
 * <p>Each command extends {@code PoolCommand}, which gives it its output and its stop signal. {@code embed} runs the same pool inside an
 * application.
 *
 * <p>Standard output carries only lines for scripts ({@code CommandOutput#printResult}); everything else goes to standard
 * error.
 */
@NullMarked
package io.otedama.pool;

import org.jspecify.annotations.NullMarked;
