/**
 * Pays miners through {@code monero-wallet-rpc}. {@link io.otedama.monero.wallet.MoneroWallet} is the entry point.
 *
 * <p>The wallet signs, but its records are unreliable: it loses whatever it has not stored when it is killed, drops
 * the payees of a transaction in a reorganisation, and overlooks transactions in the mempool that it did not relay
 * itself. So the daemon determines a transaction's state, and the pool stores each payment's payees in the wallet
 * before the
 * transaction can be broadcast.
 *
 * <pre>
 *   TransactionSigner  builds transactions        OutputLocks, SignedPayment
 *   TransactionStates  locates them               Daemons, Daemon
 *   SendHistory        lists what the wallet sent
 *   BalanceCorrection  corrects its balance       InputAmounts
 *   WalletRpc          the calls to the wallet
 * </pre>
 */
@NullMarked
package io.otedama.monero.wallet;

import org.jspecify.annotations.NullMarked;
