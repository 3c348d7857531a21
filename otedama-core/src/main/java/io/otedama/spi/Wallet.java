package io.otedama.spi;

import io.otedama.chain.Hash256;
import io.otedama.error.WalletException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The wallet that pays miners. The order that cannot pay twice, whatever dies when:
 *
 * <pre>
 *   prepare  -> the caller writes raw, txid and inputs down durably
 *            -> broadcast -> state, until it is deep enough
 *   after a restart, of either side: lock the inputs of whatever is not settled; then state, then broadcast again
 * </pre>
 *
 * <p>All calls block up to the adapter's time-out; one thread at a time. All amounts are base units. Every method throws
 * {@link WalletException}; with reason {@code UNREACHABLE} the outcome is not known, and asking again
 * is always safe; with {@code NOT_ASKED} it is certain that nothing was sent.
 */
public interface Wallet {
    /** What could be spent now: confirmed, mature, not locked. */
    long spendable();

    /**
     * Keeps other transactions from spending these coins. Locked ones stay locked, and spent ones are passed over: they
     * cannot be spent again. Locks need not outlive a restart of the wallet.
     */
    void lock(List<TxOutPoint> inputs);

    /** Frees these coins; what is not locked is passed over. */
    void unlock(List<TxOutPoint> inputs);

    /**
     * Selects coins, builds and signs. Sends nothing. The inputs are locked on return; when it throws, they are not.
     *
     * @throws WalletException {@code INSUFFICIENT_FUNDS}, {@code LOCKED}, {@code UNREACHABLE}, or {@code
     *     REFUSED} when the fee is above the plan's, an output is too small for the node (after its part of the fee), or anything is not as
     *     planned; {@link io.otedama.error.PaymentTooDearException} says that it was the fee
     */
    PreparedTransaction prepare(TransactionPlan plan);

    /**
     * Like {@link #prepare(TransactionPlan)}, but includes these UTXOs if they are still spendable. The pool passes the inputs
     * of cancelled payments, so that a cancelled transaction and its replacement cannot both confirm. The default ignores them.
     */
    default PreparedTransaction prepare(TransactionPlan plan, Set<TxOutPoint> spendFirst) {
        return prepare(plan);
    }

    /**
     * Sends a transaction. May be repeated as often as one likes: a transaction that waits or is in a block already is a
     * success.
     *
     * @param raw full serialisation, as prepared; not modified, not kept
     * @param txid its id
     * @throws IllegalArgumentException when {@code raw} is not the transaction {@code txid}
     */
    BroadcastResult broadcast(byte[] raw, Hash256 txid);

    /**
     * What became of a transaction.
     *
     * @param inputs what it spends, by which a conflict is seen even when the wallet never heard of the transaction
     */
    TransactionState state(Hash256 txid, List<TxOutPoint> inputs);

    /**
     * Prepares a dearer version of a transaction: it spends the same coins, and more where their change does not suffice, and
     * pays exactly what is planned. So only one of the two can ever confirm. Sends nothing. The coins that are added are locked on
     * return; when it throws, nothing has changed.
     *
     * @param plan the outputs of the transaction without its change, and what the new one may cost
     * @param raw full serialisation of the last version, as it was sent
     * @param fee what that one pays, base units
     * @throws WalletException as {@link #prepare}; {@code REFUSED} also when this wallet cannot do it, or the node
     *     would not take it in place of the last one
     */
    default PreparedTransaction raise(TransactionPlan plan, byte[] raw, long fee) {
        throw new WalletException(WalletException.Reason.REFUSED, "this wallet cannot raise the fee of a transaction");
    }

    /** A transaction that spends coins of this wallet; empty when there is none, or the wallet cannot tell. */
    default Optional<WalletTransaction> find(Hash256 txid) {
        return Optional.empty();
    }

    /**
     * What this wallet has sent, by whomever, the oldest first: waiting or in a block, not what was replaced or given up.
     *
     * @param epochMillis from then on, milliseconds since 1970
     * @return nothing where the wallet cannot tell
     */
    default List<WalletSend> sentSince(long epochMillis) {
        return List.of();
    }

    /**
     * As {@link #sentSince(long)}, but by transaction id: no clock can hide a transaction.
     *
     * @param isKnown whether the caller knows a transaction. What the wallet sent before one that is known and deep in the chain need not
     *     be told
     */
    default List<WalletSend> sentSince(Predicate<Hash256> isKnown) {
        return sentSince(0);
    }

    /**
     * The outputs of one transaction that pay addresses outside this wallet; empty if the wallet does not know it. The default
     * searches {@link #sentSince(Predicate)}; override it if the wallet can look up a single transaction.
     */
    default List<PaymentOutput> sentBy(Hash256 txid) {
        return sentSince(txid::equals).stream()
                .filter(send -> send.txid().equals(txid))
                .flatMap(send -> send.outputs().stream())
                .toList();
    }

    /**
     * Whether the wallet has no record of a transaction although it spends this wallet's UTXOs, as happens after restoring an
     * old backup. The pool holds payouts while a confirmed payment is missing. Returns false if the wallet cannot tell.
     *
     * @param inputs the UTXOs that the transaction spends
     */
    default boolean isMissing(Hash256 txid, List<TxOutPoint> inputs) {
        return false;
    }

    /** Whether the wallet's owner has given up this transaction, so that its coins can be spent again. */
    default boolean isAbandoned(Hash256 txid) {
        return false;
    }

    /**
     * Why this wallet may not know yet all that it has sent: its daemon lacks blocks, or reads them anew.
     *
     * @param newest a block that the caller knows; null: none
     * @param height of that block
     * @return empty when it knows, or cannot tell
     */
    default Optional<String> lag(@Nullable Hash256 newest, int height) {
        return Optional.empty();
    }

    /** Whether the wallet's daemon knows this block, and has it outside its chain. */
    default boolean isOrphaned(Hash256 block) {
        return false;
    }

    /** Coins that are locked, but not by this object: other programs that use the wallet may be about to spend them. */
    default Set<TxOutPoint> lockedByOthers() {
        return Set.of();
    }

    /** False when some of these coins, spent or not, never were this wallet's; true where it cannot tell. */
    default boolean owns(List<TxOutPoint> coins) {
        return true;
    }

    /**
     * A block of the chain that this wallet sees, so far below the tip that chance does not replace it any more. The pool makes no
     * payment while that is not in the chain that it mines: after a chain split they may be on two branches.
     *
     * @return empty where the wallet cannot tell, or the chain is too young
     */
    default Optional<Hash256> settledBlock() {
        return Optional.empty();
    }

    /** How the way to it is. Any thread; asks nobody and never blocks. */
    default ComponentHealth health() {
        return ComponentHealth.up("wallet", "asked when a payment is due");
    }
}
