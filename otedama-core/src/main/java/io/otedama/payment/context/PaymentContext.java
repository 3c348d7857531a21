package io.otedama.payment.context;

import io.otedama.accounting.PayoutPause;
import io.otedama.chain.Hash256;
import io.otedama.error.NodeException;
import io.otedama.internal.StoredTimes;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.ledger.PaymentBook.Transaction;
import io.otedama.payment.context.ObstacleException.PaymentsWaitException;
import io.otedama.payment.context.PaymentJournal.KnownBlock;
import io.otedama.spi.ChainView;
import io.otedama.spi.ChainView.State;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.PoolClock;
import io.otedama.spi.TransactionState;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletTransaction;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The wallet, chain and ledger of one coin, with the queries that paying and repairing share.
 *
 * <p>A transaction is final when it has enough confirmations and its block is on the branch that the pool mines. The
 * wallet's count alone is not enough, because its daemon may be on the other side of a chain split. Confined to the
 * payment thread.
 */
public final class PaymentContext {
    public enum Depth {
        /** Too few confirmations, or no node is reachable to verify its block. */
        NOT_YET,
        /** Enough confirmations, but in a block that is not in the chain of the pool's nodes. */
        OTHER_BRANCH,
        FINAL
    }

    /** A hash that no block has. It is not zero, which daemons use for the parent of the genesis block. */
    private static final Hash256 NO_BLOCK = Hash256.ofDisplay("f".repeat(2 * Hash256.BYTES));

    /** Higher than any chain. */
    private static final int MAX_HEIGHT_STEP = 1 << 28;

    private final Wallet wallet;
    private final @Nullable ChainView chain;
    private final PaymentLedger ledger;
    private final int confirmations;
    private final StoredTimes storedTimes = new StoredTimes();
    private volatile Optional<String> externalAddress = Optional.empty();

    /**
     * @param chain the chain that the pool mines; null to trust the wallet's chain without verification
     * @param confirmations how many make a transaction final
     */
    public PaymentContext(Wallet wallet, @Nullable ChainView chain, PaymentLedger ledger, int confirmations) {
        this.wallet = wallet;
        this.chain = chain;
        this.ledger = ledger;
        this.confirmations = confirmations;
    }

    /** Returns a context that writes to a copy of the ledger, and cannot change the wallet. */
    public PaymentContext on(LedgerCopy copy) {
        PaymentContext context = new PaymentContext(ReadOnlyWallet.of(wallet), chain, ledger.on(copy), confirmations);
        context.externalAddress = externalAddress;
        return context;
    }

    /** Sets the pool's reward address, which the operator has declared to be outside the wallet. */
    public void setExternalAddress(String address) {
        externalAddress = Optional.of(address);
    }

    /**
     * Returns that address while the operator has paused payouts. The wallet needs no funds then, and its coins may follow the
     * rewards, as they do in a move to another wallet.
     */
    public Optional<String> nextWalletAddress() {
        return externalAddress.filter(address -> isPausedByOperator());
    }

    public boolean isPausedByOperator() {
        return ledger.query(PayoutPause::of).filter(pause -> !pause.isByPool()).isPresent();
    }

    public Wallet wallet() {
        return wallet;
    }

    @Nullable
    public ChainView chain() {
        return chain;
    }

    public PaymentLedger ledger() {
        return ledger;
    }

    /** Returns how many confirmations make a transaction final. */
    public int confirmations() {
        return confirmations;
    }

    public PoolClock clock() {
        return ledger.clock();
    }

    /** Returns how long ago a payment was created. */
    public long ageMillis(Payment payment) {
        long now = clock().epochMillis();
        return now - storedTimes.corrected(payment.sinceMillis(), now);
    }

    public Depth depth(TransactionState state) {
        if (state.confirmations() < confirmations) {
            return Depth.NOT_YET;
        }
        Hash256 block = state.block();
        if (chain == null || block == null || block.equals(Hash256.ZERO)) {
            return Depth.FINAL;
        }
        try {
            return chain.find(block).state() == State.IN_CHAIN ? Depth.FINAL : Depth.OTHER_BRANCH;
        } catch (NodeException e) {
            return Depth.NOT_YET;
        }
    }

    public boolean isFinal(Hash256 txid, List<TxOutPoint> inputs) {
        return depth(wallet.state(txid, inputs)) == Depth.FINAL;
    }

    /**
     * Returns a deeply confirmed block of the wallet's chain that is not in the pool's chain. If there is one, the
     * wallet's UTXOs may not exist on the pool's branch.
     *
     * @return empty if the chains agree, or the wallet cannot report such a block
     * @throws NodeException if no node is reachable
     */
    public Optional<Hash256> otherBranch() {
        ChainView nodes = chain;
        return nodes == null
                ? Optional.empty()
                : wallet.settledBlock().filter(block -> nodes.find(block).state() != State.IN_CHAIN);
    }

    /** Returns whether the pool's chain, or else the wallet's, has another block at this one's height. */
    public boolean isOrphaned(Hash256 block, int height) {
        ChainView nodes = chain;
        return nodes == null
                ? wallet.isOrphaned(block, height)
                : nodes.find(block, height).state() == State.STALE;
    }

    /** Returns the height of the wallet's chain, by bisection; {@code known} if it is not higher or the wallet cannot tell. */
    public int walletHeightFrom(int known) {
        return searchHeight(wallet, known).orElse(known + 1);
    }

    /** Returns the height of a wallet's chain; empty if it cannot tell. */
    public static OptionalInt heightOf(Wallet wallet) {
        return searchHeight(wallet, 0).stream().filter(height -> height > 0).findFirst();
    }

    /** Returns empty if the wallet reports every unknown block as orphaned, whatever its height. */
    private static OptionalInt searchHeight(Wallet wallet, int known) {
        int reached = known;
        int step = 1;
        for (; step < MAX_HEIGHT_STEP && wallet.isOrphaned(NO_BLOCK, reached + step); step *= 2) {
            reached += step;
        }
        if (step == MAX_HEIGHT_STEP) {
            return OptionalInt.empty();
        }
        for (step /= 2; step > 0; step /= 2) {
            if (wallet.isOrphaned(NO_BLOCK, reached + step)) {
                reached += step;
            }
        }
        return OptionalInt.of(reached);
    }

    public static String explainOtherBranch(@Nullable Hash256 block) {
        return "block " + block
                + " of the wallet's chain is not in the chain that the pool mines; the wallet's daemon is on"
                + " another branch, or the pool's nodes are far behind";
    }

    /** Returns why the wallet's history may be incomplete; empty if it is in sync. */
    public Optional<String> lag() {
        KnownBlock newest = ledger.history().newestBlock();
        return wallet.lag(newest.hash(), newest.height());
    }

    /**
     * Verifies that the wallet is in sync.
     *
     * @throws PaymentsWaitException if there is a {@link #lag}
     */
    public void requireWalletSynced() {
        lag().ifPresent(reason -> {
            throw new PaymentsWaitException(Obstacle.WALLET_BEHIND, reason);
        });
    }

    /** Returns the state of each version of a payment, oldest first. */
    public List<TransactionState> states(Payment payment) {
        return payment.transactions().stream()
                .map(t -> wallet.state(t.txid(), PaymentTransactions.inputs(t)))
                .toList();
    }

    /** Whether a version of the payment is in the mempool. If so, no wallet call follows the one that found it. */
    public boolean isInMempool(Payment payment) {
        return payment.transactions().stream()
                .map(t -> wallet.state(t.txid(), PaymentTransactions.inputs(t)))
                .anyMatch(state -> state.status() == TransactionState.Status.IN_MEMPOOL);
    }

    /** Whether the operator has abandoned at least one version of the payment, and so does not want it rebroadcast. */
    public boolean hasAbandonedVersion(Payment payment) {
        return payment.transactions().stream().anyMatch(t -> wallet.isAbandoned(t.txid()));
    }

    /**
     * Whether the wallet may rebroadcast this transaction by itself: the wallet has the transaction, and it has not
     * been abandoned.
     */
    boolean mayRebroadcast(Hash256 txid) {
        return wallet.rebroadcasts()
                && !wallet.isAbandoned(txid)
                && wallet.find(txid).isPresent();
    }

    /**
     * Returns the versions of a payment that are in neither the chain nor the mempool, and that the wallet may still
     * rebroadcast.
     */
    public List<Hash256> versionsToAbandon(Payment payment) {
        return payment.transactions().stream()
                .filter(t -> mayRebroadcast(t.txid()))
                .filter(t ->
                        wallet.state(t.txid(), PaymentTransactions.inputs(t)).status()
                                == TransactionState.Status.UNKNOWN)
                .map(Transaction::txid)
                .toList();
    }

    /** Returns the instruction to abandon these transactions, for use in messages. */
    public static String abandonAdvice(List<Hash256> versions) {
        return "run abandontransaction in the wallet for "
                + versions.stream().map(Hash256::toString).collect(Collectors.joining(" and "));
    }

    /**
     * Whether the wallet should have a confirmed transaction and does not.
     *
     * @param payments the payments that this transaction confirmed
     */
    public boolean isMissing(Hash256 txid, List<Payment> payments) {
        List<TxOutPoint> inputs = PaymentTransactions.inputs(payments, txid);
        return !inputs.isEmpty() && wallet.isMissing(txid, inputs);
    }

    /**
     * Returns how many of the payment's payees another transaction pays, whatever the amount; 0 if the wallet does not
     * have that transaction.
     */
    public long countPayeesPaidBy(Payment payment, Hash256 conflictingTxid) {
        List<PaymentOutput> paid =
                wallet.find(conflictingTxid).map(WalletTransaction::outputs).orElse(List.of());
        return ledger.scripts(payment).stream()
                .filter(script -> paid.stream().anyMatch(o -> Arrays.equals(o.script(), script)))
                .count();
    }

    /** Whether an input is missing without a known cause that could become final, as when its parent was evicted. */
    private static boolean mayRegainInput(TransactionState state) {
        return state.equals(TransactionState.lost(0));
    }

    /**
     * Whether a transaction can never confirm: a conflicting one is final, or its inputs have been gone for as many
     * blocks.
     *
     * @param isAbandoned whether it was abandoned in the wallet, in which case it only has to be out of the mempool
     */
    public boolean canNeverConfirm(TransactionState state, List<TxOutPoint> inputs, boolean isAbandoned) {
        Hash256 conflictingTxid = state.conflict();
        return switch (state.status()) {
            case CONFIRMED, IN_MEMPOOL -> false;
            case UNKNOWN -> isAbandoned;
            case CONFLICTED ->
                state.confirmations() >= confirmations
                        || (isAbandoned && mayRegainInput(state))
                        || (conflictingTxid != null && isFinal(conflictingTxid, inputs));
        };
    }
}
