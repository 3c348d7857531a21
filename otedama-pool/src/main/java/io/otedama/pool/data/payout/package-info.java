/**
 * The {@code payout} commands, which show planned and pending payments and make or resolve them. They
 * contain no payment logic: {@link io.otedama.payout} divides rewards and {@link io.otedama.payment} sends them.
 *
 * <pre>
 *   plan, status                  LedgerDataCommand: read only
 *   hold, release, paid           ActionCommand: the running pool, or else DIR/journal
 *   raise, cancel, book, ignore   PayoutActionCommand: the running pool, or else DIR/journal --OfflinePayouts--&gt; wallet
 *   run                           a stopped pool only: DIR/journal --OfflinePayouts--&gt; wallet
 * </pre>
 */
@NullMarked
package io.otedama.pool.data.payout;

import org.jspecify.annotations.NullMarked;
