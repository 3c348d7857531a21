package io.otedama.pool;

import io.otedama.chain.Hash256;
import io.otedama.spi.BroadcastResult;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.PreparedTransaction;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.TransactionPlan;
import io.otedama.spi.TransactionState;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletSend;
import io.otedama.spi.WalletTransaction;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Blocks forever the thread that reaches a named kill point for the n-th time, and prints the point so that the parent
 * process can kill the pool there. Thread-safe.
 */
final class KillTrap {
    private static final String FIRST_TRANSFER = "before-transfer-append";

    /** All kill points, in the order in which a payment passes them. */
    static final List<String> POINTS = List.of(
            "before-write",
            "after-write",
            "before-force",
            "after-force",
            "before-block-append",
            "after-block-append",
            "after-block-flush",
            "before-lock",
            "after-lock",
            "before-prepare",
            "after-prepare",
            "before-payment_intent-append",
            "after-payment_intent-append",
            "after-payment_intent-flush",
            "before-broadcast",
            "after-broadcast",
            "before-payment_status-append",
            "after-payment_status-append",
            "after-payment_status-flush",
            "before-state",
            "after-state");

    /** The kill points of a payout to named accounts, in order. */
    static final List<String> TRANSFER_POINTS = Stream.concat(
                    Stream.of(FIRST_TRANSFER, "after-transfer-append", "after-transfer-flush"),
                    POINTS.subList(POINTS.indexOf("before-prepare"), POINTS.indexOf("before-state")).stream())
            .toList();

    private final String point;
    private final AtomicInteger remainingHits;
    private volatile boolean isArmed;
    private volatile long newestPayment;
    private volatile PreparedTransaction prepared;
    private volatile PreparedTransaction newest;

    /** @param awaitsTransfer whether hits count only from the first transfer on, and not during recovery */
    KillTrap(String point, int hit, boolean awaitsTransfer) {
        this.isArmed = !awaitsTransfer;
        this.point = point;
        this.remainingHits = new AtomicInteger(hit);
    }

    void at(String name) {
        if (name.equals(FIRST_TRANSFER)) {
            isArmed = true;
        }
        if (isArmed && name.equals(point) && remainingHits.decrementAndGet() == 0) {
            System.out.println("at " + name);
            System.out.flush();
            while (true) {
                LockSupport.park();
            }
        }
    }

    /** Returns the ID of the most recent payment intent, or 0 if there is none. */
    long newestPayment() {
        return newestPayment;
    }

    /** Returns the most recently broadcast transaction, or null if there is none. Only the pool can know the others. */
    PreparedTransaction newest() {
        return newest;
    }

    private <T> T around(String operation, Supplier<T> call) {
        at("before-" + operation);
        T result = call.get();
        at("after-" + operation);
        return result;
    }

    /** Wraps the journal with kill points around its appends and flushes. */
    ShareJournal watch(ShareJournal journal) {
        return new WatchedJournal(journal);
    }

    /** Wraps the wallet with kill points around its calls. */
    Wallet watch(Wallet wallet) {
        return new WatchedWallet(wallet);
    }

    private final class WatchedJournal implements ShareJournal {
        private final ShareJournal journal;
        private final Set<RecordType> inBatch = EnumSet.noneOf(RecordType.class);

        WatchedJournal(ShareJournal journal) {
            this.journal = journal;
        }

        @Override
        public long append(RecordView record) {
            RecordType type = record.type();
            inBatch.add(type);
            if (type == RecordType.PAYMENT_INTENT) {
                newestPayment = ((PaymentIntentRecord) new PaymentIntentRecord().wrap(record)).paymentId();
            }
            return around(name(type) + "-append", () -> journal.append(record));
        }

        @Override
        public void flush() {
            journal.flush();
            inBatch.forEach(type -> at("after-" + name(type) + "-flush"));
            inBatch.clear();
        }

        private String name(RecordType type) {
            return type.name().toLowerCase(Locale.ROOT);
        }

        @Override
        public long durableSequence() {
            return journal.durableSequence();
        }

        @Override
        public void retain(long sequence) {
            journal.retain(sequence);
        }

        @Override
        public JournalCursor readFrom(long sequence) {
            return journal.readFrom(sequence);
        }

        @Override
        public long firstSequence() {
            return journal.firstSequence();
        }

        @Override
        public ComponentHealth health() {
            return journal.health();
        }

        @Override
        public void close() {
            journal.close();
        }
    }

    private final class WatchedWallet implements Wallet {
        private final Wallet wallet;

        WatchedWallet(Wallet wallet) {
            this.wallet = wallet;
        }

        @Override
        public long spendable() {
            return wallet.spendable();
        }

        @Override
        public void lock(List<TxOutPoint> inputs) {
            at("before-lock");
            wallet.lock(inputs);
            at("after-lock");
        }

        @Override
        public void unlock(List<TxOutPoint> inputs) {
            wallet.unlock(inputs);
        }

        @Override
        public PreparedTransaction prepare(TransactionPlan plan) {
            prepared = around("prepare", () -> wallet.prepare(plan));
            return prepared;
        }

        @Override
        public BroadcastResult broadcast(byte[] raw, Hash256 txid) {
            BroadcastResult result = around("broadcast", () -> wallet.broadcast(raw, txid));
            if (prepared != null && prepared.txid().equals(txid)) {
                newest = prepared;
            }
            return result;
        }

        @Override
        public TransactionState state(Hash256 txid, List<TxOutPoint> inputs) {
            return around("state", () -> wallet.state(txid, inputs));
        }

        @Override
        public PreparedTransaction raise(TransactionPlan plan, byte[] raw, long fee) {
            prepared = wallet.raise(plan, raw, fee);
            return prepared;
        }

        @Override
        public Optional<WalletTransaction> find(Hash256 txid) {
            return wallet.find(txid);
        }

        @Override
        public List<WalletSend> sentSince(long epochMillis) {
            return wallet.sentSince(epochMillis);
        }

        @Override
        public List<WalletSend> sentSince(Predicate<Hash256> isKnown) {
            return wallet.sentSince(isKnown);
        }

        @Override
        public boolean isAbandoned(Hash256 txid) {
            return wallet.isAbandoned(txid);
        }

        @Override
        public Optional<String> lag(@Nullable Hash256 block, int height) {
            return wallet.lag(block, height);
        }

        @Override
        public boolean isOrphaned(Hash256 block) {
            return wallet.isOrphaned(block);
        }

        @Override
        public Set<TxOutPoint> lockedByOthers() {
            return wallet.lockedByOthers();
        }

        @Override
        public boolean owns(List<TxOutPoint> coins) {
            return wallet.owns(coins);
        }

        @Override
        public Optional<Hash256> settledBlock() {
            return wallet.settledBlock();
        }
    }
}
