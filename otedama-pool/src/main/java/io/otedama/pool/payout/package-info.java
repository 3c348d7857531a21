/**
 * Commands about payouts: what would be paid, what was, and orders to a wallet while no pool runs.
 *
 * <pre>
 *   plan, status                                LedgerDataCommand: read only
 *   run, cancel, raise, book, ignore            PayingCommand: DIR/journal --OfflinePayouts--&gt; wallet
 *   paid                                        PayoutPaidCommand: payments that were made by hand
 * </pre>
 */
@NullMarked
package io.otedama.pool.payout;

import org.jspecify.annotations.NullMarked;
