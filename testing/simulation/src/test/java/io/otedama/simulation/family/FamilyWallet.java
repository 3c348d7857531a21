package io.otedama.simulation.family;

import io.otedama.chain.AddressFormat;
import io.otedama.chain.Hash256;
import io.otedama.error.PaymentRefusedException;
import io.otedama.error.PaymentTooDearException;
import io.otedama.error.PaymentTooLargeException;
import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import io.otedama.simulation.family.Chain.Mined;
import io.otedama.simulation.family.WalletFile.Signed;
import io.otedama.simulation.world.Coin.PaymentStage;
import io.otedama.simulation.world.Headers;
import io.otedama.spi.BroadcastResult;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.PreparedTransaction;
import io.otedama.spi.TransactionPlan;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.spi.TransactionState;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletReceipt;
import io.otedama.spi.WalletSend;
import io.otedama.spi.WalletTransaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The pool's adapter for the wallet of a {@link FamilyCoin}. It has Monero's limits on a smaller scale: few payees and
 * inputs per transaction, change that stays locked, and no fee bumps. Called by one thread at a time.
 */
final class FamilyWallet implements Wallet {
    /** A transaction that this many blocks have omitted is reported as stuck. */
    static final int STUCK_BLOCKS = 4;

    private static final int MAX_INPUTS = 2;
    private static final int TRANSACTION_BYTES = 250;
    private static final int SETTLED_DEPTH = 10;

    /** Base units per 1,000 bytes. */
    private static final long USUAL_FEE_RATE = 20_000;

    private static final long CONGESTED_FEE_RATE = 400_000;

    private final FamilyCoin coin;
    private final Chain chain;
    private final WalletFile file;
    private final Set<TxOutPoint> locked = new HashSet<>();

    FamilyWallet(FamilyCoin coin) {
        this.coin = coin;
        this.chain = coin.chain();
        this.file = coin.walletFile();
    }

    @Override
    public long spendable() {
        return ask(() -> sum(available(Set.of())));
    }

    /**
     * Like Monero's adapter, this counts a payment in the mempool as its inputs in the chain less its cost. The sum is then
     * right even if a reorganisation has left payments there that are invalid, or that spend each other's change.
     */
    @Override
    public long funds() {
        return ask(() -> sum(chain.unspent())
                + chain.mempool().stream()
                        .filter(Transaction::isFromWallet)
                        .mapToLong(payment -> sum(chain.minedInputsOf(payment)) - payment.cost())
                        .sum());
    }

    /** Lists only rewards, because this coin has no upstream pools. */
    @Override
    public List<WalletReceipt> receipts(Set<String> addresses, int depth) {
        return ask(() -> chain.rewards().stream()
                .map(reward -> new WalletReceipt(
                        reward.id(),
                        FamilyCoin.WALLET_ADDRESS,
                        reward.amount(),
                        chain.blockAt(reward.height()),
                        reward.height(),
                        chain.blockMillisOf(reward.id()),
                        true,
                        chain.height() - reward.height() + 1))
                .toList());
    }

    @Override
    public Optional<List<WalletReceipt>> rewards(int depth) {
        return Optional.of(receipts(Set.of(FamilyCoin.WALLET_ADDRESS), depth));
    }

    @Override
    public byte[] coinbaseData(Hash256 txid) {
        return ask(() -> ByteBuffer.allocate(Long.BYTES)
                .putLong(chain.bootNumberOf(txid))
                .array());
    }

    /** @param own outputs that count although they are locked */
    private List<Mined> available(Collection<TxOutPoint> own) {
        return chain.unspent().stream()
                .filter(chain::isUnlocked)
                .filter(one -> own.contains(one.output()) || !locked.contains(one.output()))
                .toList();
    }

    private static long sum(List<Mined> outputs) {
        return outputs.stream().mapToLong(Mined::amount).sum();
    }

    @Override
    public void lock(List<TxOutPoint> inputs) {
        requireDaemon();
        locked.addAll(inputs);
    }

    @Override
    public void unlock(List<TxOutPoint> inputs) {
        requireDaemon();
        inputs.forEach(locked::remove);
    }

    @Override
    public PreparedTransaction prepare(TransactionPlan plan) {
        return prepare(plan, Set.of());
    }

    @Override
    public PreparedTransaction prepare(TransactionPlan plan, Set<TxOutPoint> spendFirst) {
        return ask(() -> sign(plan, available(Set.of()), spendFirst));
    }

    /** Only signs a payment again that has left the mempool. */
    @Override
    public PreparedTransaction raise(TransactionPlan plan, byte[] raw, long fee) {
        return ask(() -> {
            List<TxOutPoint> before =
                    signed(Hash256.ofInternal(Headers.sha256d(raw))).inputs();
            if (chain.spenderOf(before).isPresent()) {
                throw new WalletException(Reason.REFUSED, "a transaction in the mempool or the chain is final");
            }
            List<Mined> available = available(before);
            if (available.stream().noneMatch(one -> before.contains(one.output()))) {
                throw new WalletException(Reason.REFUSED, "the inputs of the previous version cannot be spent yet");
            }
            return sign(plan, available, before);
        });
    }

    private PreparedTransaction sign(TransactionPlan plan, List<Mined> available, Collection<TxOutPoint> spendFirst) {
        requireFewPayees(plan);
        long fee = fee(plan);
        List<PaymentOutput> payees = plan.feePayer() == FeePayer.OUTPUTS ? afterFee(plan, fee) : plan.outputs();
        long needed = payees.stream().mapToLong(PaymentOutput::amount).sum() + fee;
        List<Mined> inputs = select(needed, available, spendFirst);
        Transaction transaction = new Transaction(
                "payment " + file.size(),
                inputs.stream().map(Mined::output).toList(),
                payees,
                sum(inputs) - needed,
                fee,
                chain.blockAt(inputs.stream().mapToInt(Mined::height).max().orElseThrow()));
        file.add(transaction);
        locked.addAll(transaction.inputs());
        coin.reach(PaymentStage.SIGNED);
        return new PreparedTransaction(
                transaction.id(),
                transaction.raw(),
                transaction.inputs(),
                payees,
                transaction.toWallet(),
                fee,
                TRANSACTION_BYTES);
    }

    /** The pool knows these limits from the address format, and has to plan for them. */
    private static void requireFewPayees(TransactionPlan plan) {
        AddressFormat format = SimulatedFamily.NETWORK.addressFormat().orElseThrow();
        boolean hasLonePayee =
                plan.outputs().stream().map(PaymentOutput::script).anyMatch(format::paysAlone);
        if (plan.outputs().size() > (hasLonePayee ? 1 : format.maxPayees())) {
            throw new WalletException(Reason.REFUSED, "one transaction cannot pay " + plan.outputs());
        }
    }

    private long fee(TransactionPlan plan) {
        long rate = coin.isCongested() ? CONGESTED_FEE_RATE : USUAL_FEE_RATE;
        long fee = rate * TRANSACTION_BYTES / 1_000;
        if (!plan.allowsFeeRate(rate)) {
            throw new PaymentTooDearException("the fee rate of " + rate + " is above payments.maxFeeRate");
        }
        if (fee > plan.maxFee()) {
            throw new PaymentTooDearException(fee, plan.maxFee());
        }
        return fee;
    }

    private static List<PaymentOutput> afterFee(TransactionPlan plan, long fee) {
        try {
            return plan.afterFee(fee);
        } catch (IllegalArgumentException e) {
            throw new PaymentRefusedException("the fee would consume an output", e);
        }
    }

    /** Takes the required outputs, and then the largest ones. Like Monero, it prefers two inputs, which leaves few outputs. */
    private static List<Mined> select(long needed, List<Mined> available, Collection<TxOutPoint> spendFirst) {
        if (sum(available) < needed) {
            throw new WalletException(Reason.INSUFFICIENT_FUNDS, "insufficient funds are unlocked");
        }
        List<Mined> inputs = new ArrayList<>();
        available.stream().filter(one -> spendFirst.contains(one.output())).forEach(inputs::add);
        int required = inputs.size();
        Iterator<Mined> others = available.stream()
                .filter(one -> !spendFirst.contains(one.output()))
                .sorted(Comparator.comparingLong(Mined::amount).reversed())
                .iterator();
        while (sum(inputs) < needed || (inputs.size() < MAX_INPUTS && others.hasNext())) {
            inputs.add(others.next());
        }
        if (inputs.size() - required > MAX_INPUTS) {
            throw new PaymentTooLargeException("the payment needs " + inputs.size() + " inputs");
        }
        return inputs;
    }

    @Override
    public BroadcastResult broadcast(byte[] raw, Hash256 txid) {
        if (!Hash256.ofInternal(Headers.sha256d(raw)).equals(txid)) {
            throw new IllegalArgumentException("the bytes are not transaction " + txid);
        }
        requireDaemon();
        coin.reach(PaymentStage.BEFORE_BROADCAST);
        return ask(() -> {
            BroadcastResult result = relay(signed(txid));
            coin.reach(PaymentStage.AFTER_BROADCAST);
            return result;
        });
    }

    private BroadcastResult relay(Transaction transaction) {
        Optional<Transaction> spender = chain.spenderOf(transaction.inputs());
        if (spender.isPresent()) {
            return spender.get().equals(transaction)
                    ? BroadcastResult.KNOWN
                    : new BroadcastResult(BroadcastResult.Outcome.CONFLICT, "double spend");
        }
        if (!chain.isValid(transaction)) {
            return new BroadcastResult(BroadcastResult.Outcome.REJECTED, "invalid input");
        }
        chain.addToMempool(transaction);
        return BroadcastResult.ACCEPTED;
    }

    @Override
    public TransactionState state(Hash256 txid, List<TxOutPoint> inputs) {
        return ask(() -> chain.mined(txid)
                .map(mined -> chain.blockAt(mined.height()))
                .map(block -> TransactionState.confirmed(chain.confirmations(block), block, heightOf(txid)))
                .orElseGet(() -> chain.isInMempool(txid) ? TransactionState.IN_MEMPOOL : stateOfUnsent(inputs)));
    }

    private TransactionState stateOfUnsent(List<TxOutPoint> inputs) {
        int depth = chain.depthOfLoss(inputs);
        return chain.spenderOf(inputs)
                .map(rival -> TransactionState.conflicted(rival.id()))
                .orElse(depth > 0 ? TransactionState.lost(depth) : TransactionState.UNKNOWN);
    }

    private int heightOf(Hash256 txid) {
        return chain.mined(txid).map(Mined::height).orElse(WalletSend.WAITS);
    }

    @Override
    public Optional<String> whyStuck(Hash256 txid) {
        return chain.omissions(txid) >= STUCK_BLOCKS
                ? Optional.of("blocks keep omitting it. Unless they are full, run `flush_txpool " + txid + "`")
                : Optional.empty();
    }

    @Override
    public Optional<WalletTransaction> find(Hash256 txid) {
        return ask(() -> file.find(txid)
                .map(Signed::transaction)
                .map(found -> new WalletTransaction(txid, found.raw(), found.inputs(), payeesOf(txid), found.fee())));
    }

    @Override
    public Origin origin(Hash256 txid) {
        return ask(() -> file.knowsPayees(txid) ? Origin.POOL : Origin.OTHER);
    }

    @Override
    public List<WalletSend> sentSince(long epochMillis) {
        return ask(() -> chain.sends().stream()
                .map(Transaction::id)
                .map(txid -> new WalletSend(
                        txid,
                        file.find(txid).orElseThrow().epochMillis(),
                        payeesOf(txid),
                        heightOf(txid),
                        !file.knowsPayees(txid)))
                .filter(send -> send.epochMillis() >= epochMillis)
                .toList());
    }

    private List<PaymentOutput> payeesOf(Hash256 txid) {
        return file.knowsPayees(txid) ? signed(txid).payees() : List.of();
    }

    private Transaction signed(Hash256 txid) {
        return file.find(txid).orElseThrow().transaction();
    }

    @Override
    public boolean rebroadcasts() {
        return false;
    }

    @Override
    public boolean isOrphaned(Hash256 block, int height) {
        return ask(() -> chain.hasOtherBlockAt(height, block));
    }

    @Override
    public boolean ownsAddress(String address) {
        return address.equals(FamilyCoin.WALLET_ADDRESS);
    }

    @Override
    public Optional<Hash256> settledBlock() {
        return ask(() -> Optional.of(chain.blockAt(chain.height() - SETTLED_DEPTH)));
    }

    /** Makes a request that sees one state of the chain. Its response is lost if the pool is killed meanwhile. */
    private <T> T ask(Supplier<T> request) {
        requireDaemon();
        T response;
        synchronized (chain) {
            response = request.get();
        }
        requireDaemon();
        return response;
    }

    private void requireDaemon() {
        if (!coin.isReachable()) {
            throw new WalletException(Reason.UNREACHABLE, coin.url() + " does not respond");
        }
    }
}
