/**
 * The {@code payout} commands: what would be paid, what was, and orders to a wallet while no pool runs. They decide nothing: {@link
 * io.otedama.payout} shares out rewards, and {@link io.otedama.payment} sends them.
 *
 * <pre>
 *   plan, status                                LedgerDataCommand: read only
 *   run, cancel, raise, book, ignore            PayingCommand: DIR/journal --OfflinePayouts--&gt; wallet
 *   paid                                        StoppedPoolCommand: payments that were made by hand
 * </pre>
 */
@NullMarked
package io.otedama.pool.data.payout;

import org.jspecify.annotations.NullMarked;
