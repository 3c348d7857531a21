package io.otedama.spi;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.error.ConfigurationException;
import io.otedama.error.WalletException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The wallet that pays miners. The following call sequence never pays twice, whichever process crashes at whatever
 * point.
 *
 * <p>Call {@code prepare}, persist the raw transaction with its txid and inputs, call {@code broadcast}, and poll
 * {@code state} until the transaction is confirmed. After a restart of the pool or the wallet, lock the inputs of all
 * unsettled payments, check their state, and broadcast them again.
 *
 * <p>Calls block up to the adapter's timeout and are made by one thread at a time. Amounts are in base units. Every
 * method may throw {@link WalletException}. With reason {@code UNREACHABLE} the outcome is unknown, and retrying is
 * always safe; with {@code NOT_ASKED}, nothing was sent.
 */
public interface Wallet {
    /** Who built one of the wallet's outgoing transactions. */
    enum Origin {
        /** A pool, through {@link #prepare} or {@link #raise}; not necessarily this one. */
        POOL,
        /** Somebody else, such as the operator with the wallet's own commands. */
        OTHER,
        /** The wallet cannot determine the origin. */
        UNKNOWN
    }

    /** Returns the balance that can be spent now: confirmed, mature and unlocked. */
    long spendable();

    /**
     * Returns the funds that back the miners' balances: {@link #spendable}, plus the change of the wallet's own
     * transactions that cannot be spent yet. Immature block rewards do not count.
     */
    default long funds() {
        return spendable();
    }

    /**
     * Returns the {@link #funds} without these UTXOs, whether or not they are locked, and locks nothing. It lets
     * {@code ledger summary} account for a payment that a stopped pool has signed but not broadcast.
     *
     * @throws WalletException {@code REFUSED} if this wallet cannot tell; the funds are then reported as unknown
     */
    default long fundsWithout(Set<TxOutPoint> inputs) {
        throw new WalletException(
                WalletException.Reason.REFUSED,
                "this wallet cannot account for a payment that awaits broadcast; start the pool to send it");
    }

    /**
     * Returns the positive amounts that the wallet shows but {@link #funds} leaves out, except for immature rewards, unconfirmed
     * receipts and the inputs of the pool's payments. Each key completes "1 BTC is …" with the reason and its remedy.
     */
    @Internal
    default Map<String, Long> unspendable() {
        return Map.of();
    }

    /**
     * Verifies that the wallet has the keys to sign payments, without making one. Called by {@code check}, and by a
     * running pool until it succeeds.
     *
     * @throws ConfigurationException if it lacks them
     */
    default void checkCanSign() {
        whyCannotSign().ifPresent(problem -> {
            throw new ConfigurationException("wallet", problem, "Name a wallet that has private keys");
        });
    }

    /** Returns the problem that the default {@link #checkCanSign} reports; empty if there is none. */
    @Internal
    default Optional<String> whyCannotSign() {
        return Optional.empty();
    }

    /**
     * Locks these UTXOs against use by other transactions, ignoring those already locked or spent. Locks need not
     * survive a restart of the wallet.
     */
    void lock(List<TxOutPoint> inputs);

    /** Unlocks these UTXOs, ignoring those that are not locked. */
    void unlock(List<TxOutPoint> inputs);

    /**
     * Selects UTXOs, then builds and signs a transaction without broadcasting it. The inputs are locked only if this
     * succeeds. The outputs keep the plan's order.
     *
     * @throws WalletException {@code INSUFFICIENT_FUNDS}, {@code LOCKED}, {@code UNREACHABLE}, or {@code REFUSED} if
     *     the fee exceeds the plan's limit (as {@link io.otedama.error.PaymentTooDearException}), the payment does
     *     not fit one transaction (as {@link io.otedama.error.PaymentTooLargeException}), an output is dust after its
     *     part of the fee, or the result differs from the plan
     */
    PreparedTransaction prepare(TransactionPlan plan);

    /**
     * Like {@link #prepare(TransactionPlan)}, but includes these UTXOs if they are still spendable. The pool passes the inputs
     * of cancelled payments, so that a cancelled transaction and its replacement cannot both confirm. The default ignores them.
     * The pool does not send a transaction that spends no input of a cancelled one which is still valid.
     */
    default PreparedTransaction prepare(TransactionPlan plan, Set<TxOutPoint> spendFirst) {
        return prepare(plan);
    }

    /**
     * Estimates the total fee of the transactions of one payout run at the current rate, without locking or signing
     * anything. The plans' fee limits do not apply. Empty if the wallet cannot tell.
     */
    default OptionalLong estimateFee(List<TransactionPlan> plans) {
        return OptionalLong.empty();
    }

    /**
     * Broadcasts a transaction. Idempotent: a transaction that is already in the mempool or a block counts as success.
     * The outcome is {@code KNOWN} once it is confirmed, and {@code CONFLICT} if another transaction has spent an input.
     *
     * @param raw full serialisation, as prepared; must not be modified or retained
     * @param txid its id
     * @throws IllegalArgumentException when {@code raw} is not the transaction {@code txid}
     */
    BroadcastResult broadcast(byte[] raw, Hash256 txid);

    /**
     * Returns a transaction's current status.
     *
     * @param inputs its inputs, used to detect a conflict even if the wallet has never seen the transaction
     */
    TransactionState state(Hash256 txid, List<TxOutPoint> inputs);

    /**
     * Explains why a transaction that {@link #state} has just found in the mempool needs the operator, and what to do.
     * A wallet that can bump fees does not need this.
     *
     * @return empty while it can be expected to confirm
     */
    default Optional<String> whyStuck(Hash256 txid) {
        return Optional.empty();
    }

    /**
     * Prepares a replacement with a higher fee (RBF), without broadcasting it. It pays exactly the planned outputs and
     * spends the same inputs, plus more if the change is too small, so only one version can confirm. Added inputs are
     * locked on success; on failure nothing changes.
     *
     * @param plan the original outputs without the change, and the new fee rate and limit
     * @param raw the previous version as it was broadcast
     * @param fee the previous version's fee, in base units
     * @throws WalletException as for {@link #prepare}; also {@code REFUSED} if this wallet cannot bump fees or the node
     *     would reject the replacement
     */
    default PreparedTransaction raise(TransactionPlan plan, byte[] raw, long fee) {
        throw new WalletException(WalletException.Reason.REFUSED, "this wallet does not support fee bumping (RBF)");
    }

    /**
     * Returns the fee that {@link #raise} would pay now, without locking or signing anything. Empty if the wallet cannot
     * tell.
     *
     * @throws WalletException if it is already clear that {@code raise} would fail
     */
    default OptionalLong replacementFee(TransactionPlan plan, byte[] raw, long fee) {
        return OptionalLong.empty();
    }

    /**
     * Returns the sum of all outputs, including the change, of a prepared transaction that may never have been
     * broadcast. Empty if it does not spend this wallet's UTXOs, or if the wallet cannot tell; the pool then reports its
     * funds without that change.
     */
    default OptionalLong totalOutput(byte[] raw) {
        return OptionalLong.empty();
    }

    /** Looks up a transaction that spends this wallet's UTXOs; empty if there is none or the wallet cannot tell. */
    default Optional<WalletTransaction> find(Hash256 txid) {
        return Optional.empty();
    }

    /**
     * Returns the base units that a transaction has paid to others, without its fee; empty if that is unknown. The pool
     * asks only about a confirmed transaction whose {@linkplain WalletSend#payeesUnknown payees are unknown}.
     */
    @Internal
    default OptionalLong amountSent(Hash256 txid) {
        return OptionalLong.empty();
    }

    /** Returns the base units that a transaction has paid to others in outputs that its {@link WalletSend} cannot list. */
    @Internal
    default long sentWithoutAddress(Hash256 txid) {
        return 0;
    }

    /** Returns the base units by which a transaction's outputs exceed this wallet's inputs to it. */
    @Internal
    default long fundedByOthers(Hash256 txid) {
        return 0;
    }

    /**
     * Returns the node's fee rate for a confirmation target, in base units per 1,000 virtual bytes. Empty unless transactions
     * have Bitcoin's format.
     */
    @Internal
    default OptionalLong feeRate(int targetBlocks) {
        return OptionalLong.empty();
    }

    /** Returns the transactions that {@code sentSince} omits because all their outputs are change, while one of those is unspent. */
    @Internal
    default List<WalletSend> unlistedTransfers() {
        return List.of();
    }

    /** Returns the unlisted transfers whose change this transaction spends, directly or through others of them. */
    @Internal
    default List<WalletSend> unlistedAncestors(Hash256 txid) {
        return List.of();
    }

    /** Returns this wallet's other transactions that spend an input of this one, such as its versions before a fee bump. */
    @Internal
    default List<Hash256> conflicts(Hash256 txid) {
        return List.of();
    }

    /**
     * Returns who built an outgoing transaction. The pool uses this to distinguish a payment that its journal has lost
     * from a withdrawal, even if nobody has marked the journal as restored.
     */
    default Origin origin(Hash256 txid) {
        return Origin.UNKNOWN;
    }

    /**
     * Returns the wallet's outgoing transactions, whoever created them, oldest first. Replaced and abandoned ones are
     * omitted.
     *
     * @param epochMillis the earliest time to include
     * @return empty if the wallet cannot tell
     */
    default List<WalletSend> sentSince(long epochMillis) {
        return List.of();
    }

    /**
     * Like {@link #sentSince(long)}, but bounded by transaction id, so that a wrong clock cannot hide a transaction.
     *
     * @param isKnown whether the caller already knows a transaction; those before a known, deeply confirmed one may be
     *     omitted
     */
    default List<WalletSend> sentSince(Predicate<Hash256> isKnown) {
        return sentSince(0);
    }

    /**
     * Returns the outputs of one transaction that pay addresses outside this wallet; empty if the wallet does not know
     * it. The default searches {@link #sentSince(Predicate)}; override it if the wallet can look up a single
     * transaction.
     */
    default List<PaymentOutput> sentBy(Hash256 txid) {
        return sentSince(txid::equals).stream()
                .filter(send -> send.txid().equals(txid))
                .flatMap(send -> send.outputs().stream())
                .toList();
    }

    /**
     * Returns whether the wallet has no record of a transaction although it spends this wallet's UTXOs, as happens
     * after restoring an old backup. The pool holds payouts while a confirmed payment is missing. Returns false if the
     * wallet cannot tell.
     *
     * @param inputs the UTXOs that the transaction spends
     */
    default boolean isMissing(Hash256 txid, List<TxOutPoint> inputs) {
        return false;
    }

    /**
     * Returns what confirmed transactions have paid to these addresses, in any order, including immature coinbases.
     * Transactions that spend this wallet's own UTXOs must be left out, or the pool would share its own money as
     * income. The pool uses this to share the earnings of upstream pools, and to find block rewards that its ledger lacks.
     *
     * @param addresses in their canonical spelling
     * @param depth receipts with more confirmations than this may be omitted
     * @throws WalletException {@code REFUSED} by default
     */
    default List<WalletReceipt> receipts(Set<String> addresses, int depth) {
        throw new WalletException(
                WalletException.Reason.REFUSED,
                "this wallet cannot list incoming payments, so upstream earnings are not shared");
    }

    /** Returns what the last {@link #receipts} left out because the daemon could not read the block that would prove it. */
    @Internal
    default List<WalletReceipt> unverifiedReceipts() {
        return List.of();
    }

    /**
     * Returns the {@link #receipts} that are block rewards, whichever address of this wallet they pay. The pool uses this to
     * verify that each of its rewards arrives.
     *
     * @param depth rewards with more confirmations than this may be omitted
     * @return empty if the wallet cannot tell; a reward that bypasses it is then noticed only at maturity
     */
    default Optional<List<WalletReceipt>> rewards(int depth) {
        return Optional.empty();
    }

    /**
     * Returns the bytes that the miner of a block chose in its coinbase, such as the input script. The pool recognises
     * its own blocks by the boot number in them.
     *
     * @param txid a coinbase transaction among the {@link #receipts}
     * @return empty if the wallet cannot tell; rewards that the ledger lacks then go unnoticed
     */
    default byte[] coinbaseData(Hash256 txid) {
        return new byte[0];
    }

    /**
     * Makes the wallet forget a transaction that can never confirm, so that its remaining inputs can be spent again. Does
     * nothing unless the wallet still regards it as pending.
     */
    default void abandon(Hash256 txid) {}

    /** Returns whether the transaction was abandoned in the wallet, so that its inputs can be spent again. */
    default boolean isAbandoned(Hash256 txid) {
        return false;
    }

    /**
     * Returns the abandoned transactions in the part of the history that the last {@code sentSince} read. Other nodes may
     * still mine them, and a restored journal may not know that they were payments.
     */
    default List<WalletTransaction> abandoned() {
        return List.of();
    }

    /** Returns whether the wallet rebroadcasts its unconfirmed transactions by itself until they are abandoned. */
    default boolean rebroadcasts() {
        return true;
    }

    /**
     * Returns why the wallet's history may be incomplete: its daemon is syncing or rescanning.
     *
     * @param newest the newest block that the caller knows, or null
     * @param height the height of that block
     * @return empty if it is up to date or cannot tell
     */
    default Optional<String> lag(@Nullable Hash256 newest, int height) {
        return Optional.empty();
    }

    /** Returns whether the wallet's daemon has this block outside its best chain. */
    default boolean isOrphaned(Hash256 block) {
        return false;
    }

    /**
     * Returns whether the wallet's daemon has another block at this height, even if it no longer knows this one. The
     * default ignores the height.
     */
    default boolean isOrphaned(Hash256 block, int height) {
        return isOrphaned(block);
    }

    /** Returns the UTXOs locked by other programs that share the wallet and may be about to spend them. */
    default Set<TxOutPoint> lockedByOthers() {
        return Set.of();
    }

    /** Returns those of these UTXOs that {@link #prepare} could spend now. It may include others if it cannot tell. */
    @Internal
    default List<TxOutPoint> usable(Set<TxOutPoint> utxos) {
        Set<TxOutPoint> locked = lockedByOthers();
        return utxos.stream()
                .filter(utxo -> !locked.contains(utxo) && owns(List.of(utxo)))
                .toList();
    }

    /**
     * Makes {@link #prepare} and {@link #raise} pass the UTXOs that they are about to lock to a listener, which replaces
     * any earlier one. The pool journals them, so that another cluster node can unlock them if this one is killed. If the
     * listener throws, nothing is locked.
     *
     * @return false if the listener will not be called, as in a wallet that releases such locks by itself
     */
    default boolean announceLocks(Consumer<List<TxOutPoint>> listener) {
        return false;
    }

    /** Returns false if payments to this address do not arrive in this wallet; true if it cannot tell. */
    default boolean ownsAddress(String address) {
        return true;
    }

    /** Returns true if payments to this address stay in this wallet. Unlike {@link #ownsAddress}, false if it cannot tell. */
    default boolean recognisesAddress(String address) {
        return false;
    }

    /** Returns false if any of these outputs, spent or not, never belonged to this wallet; true if it cannot tell. */
    default boolean owns(List<TxOutPoint> outPoints) {
        return true;
    }

    /**
     * Returns a block in the wallet's chain that is too deep for an ordinary reorg. The pool makes no payment unless
     * the chain it mines contains that block, since the two could be on different sides of a chain split.
     *
     * @return empty where the wallet cannot tell, or the chain is too young
     */
    default Optional<Hash256> settledBlock() {
        return Optional.empty();
    }

    /** Returns the signer that guards this wallet, if there is one. Does no I/O. A wrapper must forward this call. */
    @Internal
    default Optional<WalletSigner> signer() {
        return Optional.empty();
    }

    /** Returns the health of the connection to the wallet. Thread-safe; does no I/O. */
    default ComponentHealth health() {
        return ComponentHealth.up("wallet", "contacted only when a payment is due");
    }
}
