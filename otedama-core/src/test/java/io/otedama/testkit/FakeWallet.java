package io.otedama.testkit;

import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.chain.Sha256d;
import io.otedama.error.ConfigurationException;
import io.otedama.error.PaymentRefusedException;
import io.otedama.error.PaymentTooLargeException;
import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import io.otedama.internal.WalletBehindException;
import io.otedama.spi.BroadcastResult;
import io.otedama.spi.BroadcastResult.Outcome;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.PreparedTransaction;
import io.otedama.spi.TransactionPlan;
import io.otedama.spi.TransactionState;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletReceipt;
import io.otedama.spi.WalletSend;
import io.otedama.spi.WalletSigner;
import io.otedama.spi.WalletTransaction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory wallet with its own chain. Calls to the wallet interface are numbered from 1 over its lifetime. An
 * exception from the {@code before} hook fails a call before it takes effect; one from the {@code after} hook fails it
 * afterwards, as if the response were lost.
 */
public final class FakeWallet implements Wallet {
    /** Smaller outputs are rejected. */
    public static final long DUST = 546;

    /** The number of confirmations after which a transaction is considered final. */
    private static final int FINAL_CONFIRMATIONS = 3;

    private static final byte[] CHANGE = {0x51};

    /** A receiving address of the wallet. As in a daemon, the history lists what is sent to it. */
    public static final String RECEIVING_ADDRESS = FakeAddresses.of(77_777);

    private static final byte[] RECEIVING =
            Address.parse(RECEIVING_ADDRESS, Network.BITCOIN_REGTEST).script();

    private final Map<TxOutPoint, Long> utxos = new LinkedHashMap<>();
    private final Map<TxOutPoint, Hash256> spentBy = new HashMap<>();
    private final Map<Hash256, FakeTransaction> transactionsById = new LinkedHashMap<>();
    private final Map<Hash256, Integer> heights = new HashMap<>();
    private final Map<Hash256, Long> sentAt = new LinkedHashMap<>();
    private final Map<Hash256, byte[]> coinbaseScripts = new HashMap<>();
    private final Set<Hash256> mempool = new HashSet<>();
    private final Set<Hash256> dropped = new HashSet<>();
    private final Set<Hash256> prepared = new HashSet<>();
    private final Set<TxOutPoint> locked = new HashSet<>();
    private final Map<Hash256, Integer> lostAt = new HashMap<>();

    /** The heights at which reorgs removed these outputs, and so invalidated every transaction that spends one. */
    private final Map<TxOutPoint, Integer> removedAt = new HashMap<>();

    /** Incoming payments, by txid. */
    public final Map<Hash256, WalletReceipt> incoming = new LinkedHashMap<>();

    public final List<WalletReceipt> unverified = new ArrayList<>();

    /** How many blocks the latest read of incoming payments asked for. */
    public volatile int receiptDepth;

    /** The addresses that it reports as its own. */
    public final Set<String> ownAddresses = new HashSet<>();

    private final Set<TxOutPoint> inheritedLocks = new HashSet<>();
    private Consumer<List<TxOutPoint>> lockListener = inputs -> {};

    /** Whether it announces the UTXOs that it is about to lock. */
    public boolean announcesLocks;

    private int height;
    private long calls;
    private int salt;

    /** Called with the number of each call before it takes effect. */
    public LongConsumer before = n -> {};

    /** Called with the number of each call after it has taken effect. */
    public LongConsumer after = n -> {};

    /** The reason with which the node rejects new transactions, or null to accept them. */
    public @Nullable String rejectionReason;

    /** The wallet's clock, in epoch milliseconds. */
    public LongSupplier now = () -> 0;

    /** Whether the node accepts a higher-fee replacement for a mempool transaction (RBF). */
    public boolean allowsReplacement = true;

    /** Whether a fee bump adds another input. */
    public boolean feeBumpAddsInput;

    /** Whether it selects its newest UTXOs first, instead of its oldest. */
    public boolean prefersNewUtxos;

    /** The minimum fee that the node's mempool accepts, in base units. */
    public long minFee;

    /** The node's estimate, in base units per 1,000 virtual bytes. */
    public volatile long feeRate = 1_000;

    /** Scripts that the node rejects as outputs, in hexadecimal. */
    public final Set<String> rejectedScripts = new HashSet<>();

    /** The node rejects a transaction with more outputs as too large. */
    public int maxOutputs = Integer.MAX_VALUE;

    /** A payment that needs more inputs is too large. */
    public int maxInputs = Integer.MAX_VALUE;

    /** Why transactions in the mempool will not confirm; null if they will. */
    public @Nullable String stuck;

    /** Whether it rebroadcasts its transactions until they are abandoned. */
    public boolean rebroadcasts = true;

    /** The block hash reported for every confirmed transaction; zero if the wallet does not report one. */
    public Hash256 block = Hash256.ZERO;

    /** Whether it reports who built a transaction. */
    public boolean reportsOrigins = true;

    /** Whether it reports the block heights of its transactions. */
    public boolean reportsHeights;

    /** The blocks that {@link #isOrphaned(Hash256, int)} knows, by height. */
    public final Map<Integer, Hash256> blocks = new HashMap<>();

    /** Runs for each transaction that is read while scanning back to a known one, to simulate a long history. */
    public Runnable onRead = () -> {};

    /** The transactions that it reports as abandoned by its owner. */
    public final Set<Hash256> abandoned = new HashSet<>();

    /** Whether it can list abandoned transactions. */
    public boolean listsAbandoned = true;

    /** Its own transactions that it has no record of, as after restoring an old backup. */
    public final Set<Hash256> forgotten = new HashSet<>();

    /** Confirmed transactions of another wallet that the node cannot find, so that they seem to lack an input. */
    public final Set<Hash256> withoutUnspentOutputs = new HashSet<>();

    /** Transactions that the history omits, as a daemon's does if they pay only change. */
    public final Set<Hash256> unlisted = new HashSet<>();

    /** Transactions that the history lists without their payees. */
    public final Set<Hash256> payeesUnknown = new HashSet<>();

    /** What {@link #amountSent} reports. */
    public final Map<Hash256, Long> amountsSent = new HashMap<>();

    /** Transactions that {@link #find} returns without their bytes. */
    public final Set<Hash256> withoutBytes = new HashSet<>();

    /** Transactions that the history lists, but that {@link #find} does not return. */
    public final Set<Hash256> onlyListed = new HashSet<>();

    /** Whether it lacks the keys to sign. */
    public boolean isViewOnly;

    /** Whether it neither knows nor owns the inputs of any payment. */
    public boolean isAnotherWallet;

    /** Outputs of a former wallet. It cannot spend them, and cannot tell what has. */
    public final Set<TxOutPoint> ofFormerWallet = new HashSet<>();

    public volatile String foreignAddress = "";
    public volatile Map<String, Long> unspendable = Map.of();
    public volatile boolean listsRewards;

    /** Whether {@link #funds} fails, as a Monero wallet's does while it has lost the inputs of a transfer. */
    public volatile boolean isBalanceUnknown;

    /** Why part of its history is missing, or null if the history is complete. */
    public @Nullable String lag;

    /** The signer in front of it, if any. A pool asks for it at its start. */
    public volatile @Nullable FakeSigner signer;

    public FakeWallet() {}

    @Override
    public Optional<WalletSigner> signer() {
        return Optional.ofNullable(signer);
    }

    /** Returns the exception that a hook throws to simulate a missing response. */
    public static WalletException unreachable(long call) {
        return new WalletException(Reason.UNREACHABLE, "call " + call + " stays without an answer as told");
    }

    /** Adds a confirmed UTXO to the wallet. */
    public synchronized void fund(long amount) {
        utxos.put(new TxOutPoint(Sha256d.of(new byte[] {(byte) ++salt, (byte) (salt >> 8)}), 0), amount);
    }

    public synchronized long calls() {
        return calls;
    }

    public synchronized boolean hasLocks() {
        return !locked.isEmpty();
    }

    @Override
    public boolean ownsAddress(String address) {
        return !address.equals(foreignAddress);
    }

    @Override
    public Map<String, Long> unspendable() {
        return unspendable;
    }

    @Override
    public Optional<List<WalletReceipt>> rewards(int depth) {
        return listsRewards
                ? Optional.of(receipts(Set.of(), depth).stream()
                        .filter(receipt -> receipt.coinbase() && receipt.confirmations() <= Math.max(depth, 10_000))
                        .toList())
                : Optional.empty();
    }

    /** Loses every UTXO. */
    public synchronized void sweep() {
        utxos.clear();
    }

    @Override
    public boolean recognisesAddress(String address) {
        return ownAddresses.contains(address) || address.equals(RECEIVING_ADDRESS);
    }

    /** Mines a block that leaves the mempool as it is. */
    public synchronized void mineEmptyBlock() {
        height++;
    }

    /** Mines blocks, the first of which confirms all mempool transactions. */
    public synchronized void mine(int blocks) {
        mempool.forEach(txid -> heights.put(txid, height + 1));
        mempool.stream().map(transactionsById::get).forEach(t -> ownOutputs(t).forEach(utxos::put));
        mempool.clear();
        height += blocks;
    }

    /**
     * Simulates a reorg that removes a transaction from the chain and, optionally, the transactions that funded its
     * inputs.
     */
    public synchronized void reorgOut(Hash256 txid, boolean withInputs) {
        heights.remove(txid);
        evict(txid);
        ownOutputs(transactionsById.get(txid)).keySet().forEach(utxos::remove);
        if (withInputs) {
            transactionsById.get(txid).inputs().forEach(utxos::remove);
            transactionsById.get(txid).inputs().forEach(input -> removedAt.put(input, height));
            lostAt.put(txid, height);
        }
    }

    /** Simulates a reorg that invalidates a transaction, but leaves the inputs that the wallet lists for it spendable. */
    public synchronized void loseAnotherInputOf(Hash256 txid) {
        reorgOut(txid, false);
        lostAt.put(txid, height);
    }

    @Override
    public synchronized boolean announceLocks(Consumer<List<TxOutPoint>> listener) {
        lockListener = announcesLocks ? listener : lockListener;
        return announcesLocks;
    }

    @Override
    public synchronized Set<TxOutPoint> lockedByOthers() {
        return Set.copyOf(inheritedLocks);
    }

    /** Keeps the locks, but as those of another process. */
    public synchronized void changeProcess() {
        inheritedLocks.addAll(locked);
    }

    /** Simulates a restart of the wallet process, which clears the locks and the mempool. */
    public synchronized void restart() {
        locked.clear();
        mempool.forEach(txid -> transactionsById.get(txid).inputs().forEach(spentBy::remove));
        mempool.clear();
    }

    /** Simulates restoring the wallet from its keys: every transaction's send time becomes the time of the rescan. */
    public synchronized void rescan() {
        sentAt.replaceAll((txid, at) -> now.getAsLong());
    }

    /** Spends these UTXOs in a conflicting transaction that pays no third party. */
    public synchronized Hash256 spendElsewhere(List<TxOutPoint> inputs) {
        FakeTransaction conflicting = FakeTransaction.of(inputs, List.of(new PaymentOutput(CHANGE, ++salt)));
        addToMempool(conflicting);
        return conflicting.txid();
    }

    /** Spends UTXOs to these outputs, as another wallet with the same keys would. */
    public synchronized Hash256 pay(List<TxOutPoint> inputs, List<PaymentOutput> outputs) {
        FakeTransaction other = FakeTransaction.of(inputs, outputs);
        addToMempool(other);
        return other.txid();
    }

    /** Spends all available UTXOs on these outputs, the fee and the change, as the wallet's owner would. */
    public synchronized Hash256 spendAll(long fee, PaymentOutput... outputs) {
        List<PaymentOutput> all = new ArrayList<>(List.of(outputs));
        all.add(new PaymentOutput(
                CHANGE,
                spendable()
                        - fee
                        - all.stream().mapToLong(PaymentOutput::amount).sum()));
        return pay(availableUtxos(), all);
    }

    private static Map<TxOutPoint, Long> ownOutputs(FakeTransaction transaction) {
        Map<TxOutPoint, Long> own = transaction.change(CHANGE);
        own.putAll(transaction.change(RECEIVING));
        return own;
    }

    /** Like {@link #pay}, but from a new UTXO of the output's amount, with the fee subtracted from the output. */
    public synchronized Hash256 payLessFee(PaymentOutput output, long fee) {
        fund(output.amount());
        TxOutPoint utxo = List.copyOf(utxos.keySet()).get(utxos.size() - 1);
        return pay(List.of(utxo), List.of(new PaymentOutput(output.script(), output.amount() - fee)));
    }

    /** Returns the total paid to a script, including mempool transactions. */
    public synchronized long received(byte[] script) {
        return transactionsById.keySet().stream()
                .filter(this::isInMempoolOrChain)
                .flatMap(txid -> transactionsById.get(txid).change(script).values().stream())
                .mapToLong(Long::longValue)
                .sum();
    }

    /** Returns the transactions in the mempool or in a block. */
    public synchronized List<FakeTransaction> transactions() {
        return transactionsById.keySet().stream()
                .filter(this::isInMempoolOrChain)
                .map(transactionsById::get)
                .toList();
    }

    private boolean isInMempoolOrChain(Hash256 txid) {
        return mempool.contains(txid) || heights.containsKey(txid);
    }

    @Override
    public synchronized long spendable() {
        long call = startCall();
        long sum = availableUtxos().stream().mapToLong(utxos::get).sum();
        after.accept(call);
        return sum;
    }

    @Override
    public synchronized long funds() {
        if (isBalanceUnknown) {
            throw new WalletBehindException(WalletException.Reason.NOT_ASKED, "the wallet's balance is unknown");
        }
        return spendable()
                + mempool.stream()
                        .flatMap(txid -> ownOutputs(transactionsById.get(txid)).values().stream())
                        .mapToLong(Long::longValue)
                        .sum();
    }

    @Override
    public synchronized long fundsWithout(Set<TxOutPoint> inputs) {
        return funds()
                - availableUtxos().stream()
                        .filter(inputs::contains)
                        .mapToLong(utxos::get)
                        .sum();
    }

    @Override
    public synchronized void checkCanSign() {
        if (isViewOnly) {
            throw new ConfigurationException("wallet", "is view-only", "Use the wallet that has the spend key");
        }
    }

    @Override
    public synchronized Optional<String> whyStuck(Hash256 txid) {
        return Optional.ofNullable(stuck);
    }

    @Override
    public synchronized boolean rebroadcasts() {
        return rebroadcasts;
    }

    private List<TxOutPoint> availableUtxos() {
        return utxos.keySet().stream()
                .filter(c -> !locked.contains(c) && !spentBy.containsKey(c) && !ofFormerWallet.contains(c))
                .filter(c -> dropped.stream()
                        .noneMatch(txid -> isKept(txid)
                                && transactionsById.get(txid).inputs().contains(c)))
                .toList();
    }

    private long startCall() {
        before.accept(++calls);
        return calls;
    }

    @Override
    public synchronized void lock(List<TxOutPoint> inputs) {
        long call = startCall();
        locked.addAll(inputs);
        after.accept(call);
    }

    @Override
    public synchronized void unlock(List<TxOutPoint> inputs) {
        long call = startCall();
        inputs.forEach(locked::remove);
        inputs.forEach(inheritedLocks::remove);
        after.accept(call);
    }

    @Override
    public synchronized PreparedTransaction prepare(TransactionPlan plan) {
        return prepare(plan, Set.of());
    }

    @Override
    public synchronized PreparedTransaction prepare(TransactionPlan plan, Set<TxOutPoint> spendFirst) {
        long call = startCall();
        List<TxOutPoint> inputs = new ArrayList<>();
        long in = 0;
        long fee = 0;
        List<TxOutPoint> candidates = new ArrayList<>(availableUtxos());
        if (prefersNewUtxos) {
            Collections.reverse(candidates);
        }
        candidates.sort(Comparator.comparing(utxo -> !spendFirst.contains(utxo)));
        for (TxOutPoint utxo : candidates) {
            inputs.add(utxo);
            in += utxos.get(utxo);
            fee = FakeFees.fee(plan, FakeFees.weight(plan, inputs.size()));
            if (in >= FakeFees.requiredInput(plan, fee)) {
                Optional.ofNullable(signer).ifPresent(guard -> guard.sign(plan.outputs()));
                PreparedTransaction result = buildTransaction(plan, inputs, in, fee);
                lockListener.accept(inputs);
                locked.addAll(inputs);
                after.accept(call);
                return result;
            }
        }
        throw new WalletException(Reason.INSUFFICIENT_FUNDS, "there are only " + in);
    }

    @Override
    public synchronized OptionalLong estimateFee(List<TransactionPlan> plans) {
        return OptionalLong.of(plans.stream()
                .mapToLong(plan -> FakeFees.fee(plan, FakeFees.weight(plan, 1)))
                .sum());
    }

    @Override
    public OptionalLong feeRate(int targetBlocks) {
        return OptionalLong.of(feeRate);
    }

    private PreparedTransaction buildTransaction(TransactionPlan plan, List<TxOutPoint> inputs, long in, long fee) {
        List<PaymentOutput> outputs = FakeFees.afterFee(plan, fee);
        if (outputs.stream().anyMatch(o -> o.amount() < DUST)) {
            throw new PaymentRefusedException("an output is dust");
        }
        if (inputs.size() > maxInputs) {
            throw new PaymentTooLargeException("too many inputs");
        }
        if (outputs.size() > maxOutputs) {
            throw new PaymentRefusedException("tx-size");
        }
        if (outputs.stream().anyMatch(o -> rejectedScripts.contains(Hex.encode(o.script())))) {
            throw new PaymentRefusedException("scriptpubkey");
        }
        long change = in - FakeFees.requiredInput(plan, fee);
        List<PaymentOutput> all = new ArrayList<>(outputs);
        if (change > 0) {
            all.add(new PaymentOutput(CHANGE, change));
        }
        FakeTransaction t = FakeTransaction.of(inputs, all);
        prepared.add(t.txid());
        return new PreparedTransaction(
                t.txid(), t.raw(), inputs, outputs, change, fee, FakeFees.weight(plan, inputs.size()));
    }

    @Override
    public synchronized BroadcastResult broadcast(byte[] raw, Hash256 txid) {
        FakeTransaction transaction = FakeTransaction.parse(raw);
        if (!transaction.txid().equals(txid)) {
            throw new IllegalArgumentException("the bytes are not " + txid);
        }
        long call = startCall();
        BroadcastResult result = send(transaction);
        after.accept(call);
        return result;
    }

    private BroadcastResult send(FakeTransaction t) {
        if (isInMempoolOrChain(t.txid())) {
            return BroadcastResult.KNOWN;
        }
        if (!evictCheaper(t)) {
            return new BroadcastResult(Outcome.CONFLICT, "an input is spent");
        }
        if (rejectionReason != null) {
            return new BroadcastResult(Outcome.REJECTED, rejectionReason);
        }
        if (fee(t) < minFee) {
            return new BroadcastResult(Outcome.REJECTED, "mempool min fee not met");
        }
        addToMempool(t);
        return BroadcastResult.ACCEPTED;
    }

    private long fee(FakeTransaction t) {
        long in = t.inputs().stream().mapToLong(i -> utxos.getOrDefault(i, 0L)).sum();
        return in - t.outputs().stream().mapToLong(PaymentOutput::amount).sum();
    }

    /**
     * Evicts the lower-fee transactions that conflict with this one. Returns false if a conflicting transaction cannot
     * be replaced.
     */
    private boolean evictCheaper(FakeTransaction t) {
        Set<Hash256> conflicts = new HashSet<>();
        t.inputs().stream().map(spentBy::get).filter(Objects::nonNull).forEach(conflicts::add);
        boolean paysMore =
                conflicts.stream().allMatch(r -> mempool.contains(r) && fee(transactionsById.get(r)) < fee(t));
        if (!conflicts.isEmpty() && (!allowsReplacement || !paysMore || fee(t) < minFee)) {
            return false;
        }
        conflicts.forEach(this::evict);
        return true;
    }

    private void evict(Hash256 txid) {
        mempool.remove(txid);
        transactionsById.get(txid).inputs().forEach(spentBy::remove);
    }

    /** Evicts a transaction as a daemon does, whose wallet keeps it and its inputs until it is {@link #abandoned}. */
    public synchronized void dropFromMempool(Hash256 txid) {
        evict(txid);
        dropped.add(txid);
    }

    private boolean isKept(Hash256 txid) {
        return dropped.contains(txid) && !abandoned.contains(txid);
    }

    /** Raises the mempool's minimum fee and evicts the transactions that pay less. */
    public synchronized void raiseMempoolMinFee(long fee) {
        minFee = fee;
        List.copyOf(mempool).stream()
                .filter(txid -> fee(transactionsById.get(txid)) < fee)
                .forEach(this::evict);
    }

    /**
     * Simulates the wallet's owner bumping the fee with external tools: the same payment under a new txid, with the
     * given extra fee.
     */
    public synchronized Hash256 bumpFee(Hash256 txid, long extraFee) {
        FakeTransaction replacement = transactionsById.get(txid).withHigherFee(CHANGE, extraFee);
        if (!evictCheaper(replacement)) {
            throw new IllegalStateException("cannot be replaced");
        }
        addToMempool(replacement);
        return replacement.txid();
    }

    @Override
    public synchronized PreparedTransaction raise(TransactionPlan plan, byte[] raw, long fee) {
        long call = startCall();
        Optional.ofNullable(signer).ifPresent(guard -> guard.requireBudget(plan.outputs()));
        FakeTransaction old = FakeTransaction.parse(raw);
        FakeTransaction replacement =
                (feeBumpAddsInput ? withExtraInput(old) : old).withHigherFee(CHANGE, Math.max(fee, minFee));
        if (!allowsReplacement && mempool.contains(old.txid())) {
            throw new PaymentRefusedException("txn-mempool-conflict");
        }
        prepared.add(replacement.txid());
        PaymentOutput change = replacement.outputs().get(0);
        PreparedTransaction result = new PreparedTransaction(
                replacement.txid(),
                replacement.raw(),
                replacement.inputs(),
                plan.outputs(),
                change.amount(),
                fee(replacement),
                800);
        after.accept(call);
        return result;
    }

    private FakeTransaction withExtraInput(FakeTransaction old) {
        TxOutPoint utxo = availableUtxos().get(0);
        locked.add(utxo);
        List<TxOutPoint> inputs = new ArrayList<>(old.inputs());
        inputs.add(utxo);
        List<PaymentOutput> outputs = new ArrayList<>(old.outputs());
        outputs.add(new PaymentOutput(CHANGE, utxos.get(utxo)));
        return FakeTransaction.of(inputs, outputs);
    }

    @Override
    public synchronized OptionalLong replacementFee(TransactionPlan plan, byte[] raw, long fee) {
        return OptionalLong.of(fee(FakeTransaction.parse(raw).withHigherFee(CHANGE, Math.max(fee, minFee))));
    }

    @Override
    public OptionalLong totalOutput(byte[] raw) {
        return OptionalLong.of(FakeTransaction.parse(raw).outputs().stream()
                .mapToLong(PaymentOutput::amount)
                .sum());
    }

    @Override
    public synchronized Optional<WalletTransaction> find(Hash256 txid) {
        return Optional.ofNullable(
                        forgotten.contains(txid) || onlyListed.contains(txid) ? null : transactionsById.get(txid))
                .map(t -> new WalletTransaction(
                        txid,
                        withoutBytes.contains(txid) ? new byte[0] : t.raw(),
                        t.inputs(),
                        payeesUnknown.contains(txid) ? List.of() : t.outputs(),
                        fee(t)));
    }

    @Override
    public synchronized List<Hash256> conflicts(Hash256 txid) {
        List<TxOutPoint> inputs = find(txid).map(WalletTransaction::inputs).orElse(List.of());
        return transactionsById.values().stream()
                .filter(other ->
                        !other.txid().equals(txid) && other.inputs().stream().anyMatch(inputs::contains))
                .map(FakeTransaction::txid)
                .toList();
    }

    @Override
    public synchronized long fundedByOthers(Hash256 txid) {
        return find(txid)
                .filter(found -> !found.inputs().isEmpty() && utxos.keySet().containsAll(found.inputs()))
                .map(found -> Math.max(0, -found.fee()))
                .orElse(0L);
    }

    @Override
    public synchronized OptionalLong amountSent(Hash256 txid) {
        return amountsSent.containsKey(txid) ? OptionalLong.of(amountsSent.get(txid)) : OptionalLong.empty();
    }

    @Override
    public synchronized Origin origin(Hash256 txid) {
        if (!reportsOrigins) {
            return Origin.UNKNOWN;
        }
        return prepared.contains(txid) ? Origin.POOL : Origin.OTHER;
    }

    @Override
    public synchronized List<WalletSend> sentSince(long epochMillis) {
        long call = startCall();
        List<WalletSend> sends = new ArrayList<>();
        sentAt.forEach((txid, at) -> {
            boolean isListed = isInMempoolOrChain(txid)
                    || (isKept(txid)
                            && !transactionsById.get(txid).otherOutputs(CHANGE).isEmpty());
            if (at >= epochMillis && isListed && !unlisted.contains(txid) && !forgotten.contains(txid)) {
                int reportedHeight = reportsHeights ? heights.getOrDefault(txid, WalletSend.WAITS) : WalletSend.UNTOLD;
                boolean hidden = payeesUnknown.contains(txid);
                sends.add(new WalletSend(
                        txid,
                        at,
                        hidden ? List.of() : transactionsById.get(txid).otherOutputs(CHANGE),
                        reportedHeight,
                        hidden));
            }
        });
        after.accept(call);
        return sends;
    }

    @Override
    public synchronized List<WalletSend> unlistedAncestors(Hash256 txid) {
        return find(txid).stream()
                .flatMap(found -> found.inputs().stream())
                .map(TxOutPoint::txid)
                .filter(unlisted::contains)
                .map(parent -> new WalletSend(parent, sentAt.get(parent), List.of(), WalletSend.UNTOLD))
                .toList();
    }

    @Override
    public synchronized List<PaymentOutput> sentBy(Hash256 txid) {
        long call = startCall();
        List<PaymentOutput> outputs = transactionsById.containsKey(txid) && !payeesUnknown.contains(txid)
                ? transactionsById.get(txid).otherOutputs(CHANGE)
                : List.of();
        after.accept(call);
        return outputs;
    }

    @Override
    public synchronized boolean isMissing(Hash256 txid, List<TxOutPoint> inputs) {
        return forgotten.contains(txid);
    }

    /** Reads no further back than necessary. */
    @Override
    public synchronized List<WalletSend> sentSince(Predicate<Hash256> isKnown) {
        List<WalletSend> all = sentSince(0);
        int first = all.size();
        boolean isLast = false;
        while (first > 0 && !isLast) {
            onRead.run();
            Hash256 txid = all.get(--first).txid();
            Integer at = heights.get(txid);
            isLast = at != null && height - at + 1 >= FINAL_CONFIRMATIONS && isKnown.test(txid);
        }
        return all.subList(first, all.size());
    }

    @Override
    public synchronized Optional<Hash256> settledBlock() {
        return Optional.of(block).filter(hash -> !hash.equals(Hash256.ZERO));
    }

    @Override
    public synchronized List<WalletTransaction> abandoned() {
        return abandoned.stream()
                .filter(txid -> listsAbandoned)
                .flatMap(txid -> find(txid).stream())
                .toList();
    }

    @Override
    public synchronized boolean isAbandoned(Hash256 txid) {
        return abandoned.contains(txid);
    }

    @Override
    public synchronized Optional<String> lag(@Nullable Hash256 newest, int at) {
        return Optional.ofNullable(lag);
    }

    @Override
    public synchronized boolean isOrphaned(Hash256 hash, int at) {
        return !blocks.getOrDefault(at, hash).equals(hash);
    }

    private void addToMempool(FakeTransaction t) {
        sentAt.putIfAbsent(t.txid(), now.getAsLong());
        transactionsById.put(t.txid(), t);
        forgotten.remove(t.txid());
        mempool.add(t.txid());
        t.inputs().forEach(i -> spentBy.put(i, t.txid()));
    }

    @Override
    public synchronized TransactionState state(Hash256 txid, List<TxOutPoint> inputs) {
        long call = startCall();
        TransactionState state = find(txid, inputs);
        after.accept(call);
        return state;
    }

    @Override
    public synchronized List<WalletReceipt> receipts(Set<String> addresses, int depth) {
        receiptDepth = depth;
        return List.copyOf(incoming.values());
    }

    @Override
    public synchronized List<WalletReceipt> unverifiedReceipts() {
        return List.copyOf(unverified);
    }

    @Override
    public synchronized byte[] coinbaseData(Hash256 txid) {
        return coinbaseScripts.getOrDefault(txid, new byte[0]);
    }

    /** Lists a block reward among the receipts. It does not add to the funds. */
    public synchronized void listReward(WalletReceipt reward, byte[] coinbaseScript) {
        incoming.put(reward.txid(), reward);
        coinbaseScripts.put(reward.txid(), coinbaseScript);
    }

    private TransactionState find(Hash256 txid, List<TxOutPoint> inputs) {
        if (isAnotherWallet || withoutUnspentOutputs.contains(txid)) {
            return TransactionState.lost(0);
        }
        WalletReceipt receipt = incoming.get(txid);
        if (receipt != null) {
            return TransactionState.confirmed(receipt.confirmations(), receipt.block(), receipt.height());
        }
        Integer at = heights.get(txid);
        if (at != null) {
            return TransactionState.confirmed(height - at + 1, block, at);
        }
        if (mempool.contains(txid)) {
            return TransactionState.IN_MEMPOOL;
        }
        if (lostAt.containsKey(txid)) {
            return TransactionState.lost(height - lostAt.get(txid));
        }
        return inputs.stream()
                .filter(spentBy::containsKey)
                .findFirst()
                .map(i -> TransactionState.conflicted(ofFormerWallet.contains(i) ? null : spentBy.get(i)))
                .or(() -> inputs.stream()
                        .filter(removedAt::containsKey)
                        .findFirst()
                        .map(i -> TransactionState.lost(height - removedAt.get(i))))
                .orElse(TransactionState.UNKNOWN);
    }

    @Override
    public boolean owns(List<TxOutPoint> outPoints) {
        return !isAnotherWallet && Collections.disjoint(outPoints, ofFormerWallet);
    }
}
