/**
 * The {@code payout} commands, which show planned and pending payments and operate the wallet of a stopped pool. They
 * contain no payment logic: {@link io.otedama.payout} divides rewards and {@link io.otedama.payment} sends them.
 *
 * <pre>
 *   plan, status                                LedgerDataCommand: read only
 *   run, cancel, raise, book, ignore            PayingCommand: DIR/journal --OfflinePayouts--&gt; wallet
 *   paid                                        ActionCommand: records a manual payment, on a running pool too
 * </pre>
 */
@NullMarked
package io.otedama.pool.data.payout;

import org.jspecify.annotations.NullMarked;
