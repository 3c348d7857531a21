/**
 * What paying and repairing share: one coin's wallet, chain and ledger. Nothing here decides whom to pay. Not exported.
 *
 * <pre>
 *   PaymentContext               the wallet and the chain: is a transaction final, and can it still confirm?
 *   PaymentLedger                queries the ledger, and writes the records of payments
 *   LedgerHistory                what the ledger state no longer has, through PaymentJournal and replays
 *   LedgerCopy, ReadOnlyWallet   stand in for the ledger and the wallet in a dry run
 *   Obstacle, ObstacleException  why payouts stall, with the health code and the remedy
 * </pre>
 */
@NullMarked
package io.otedama.payment.context;

import org.jspecify.annotations.NullMarked;
