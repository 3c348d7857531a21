/**
 * The runnable pool: a whole pool from its settings, and the commands around it.
 *
 * <pre>
 *   PoolMain -- run, proxy, mine, profile   the commands of this package
 *           \-- check                       what would go wrong                    check
 *           \-- demo                        a pool with a chain and miners         demo
 *           \-- journal, ledger, store …    what a data directory says             data
 *           \-- payout                      what is paid                           data.payout
 *           \-- replica                     the machines of one pool               replica
 *           \-- drill                       what happens when one of them dies     drill
 *
 *   each of them, downwards only:  run       the pool assembled from its settings
 *                                  settings  every key and its default
 *                                  input     what people type
 *                                  console   what they see
 * </pre>
 *
 * <p>Each command extends {@code PoolCommand}, which gives it its output and its signal to stop. {@code embed} runs the same pool inside an
 * application.
 *
 * <p>Standard output carries only lines for scripts ({@code CommandOutput#contract}); everything else goes to standard
 * error.
 */
@NullMarked
package io.otedama.pool;

import org.jspecify.annotations.NullMarked;
