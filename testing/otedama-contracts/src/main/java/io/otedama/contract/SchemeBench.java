package io.otedama.contract;

import com.sun.management.ThreadMXBean;
import io.otedama.chain.Target;
import io.otedama.chain.Work;
import io.otedama.error.JournalException;
import io.otedama.ledger.LargestRemainder;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.BlockWeights;
import io.otedama.payout.CreditedShare;
import io.otedama.payout.JobTerms;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutScheme;
import io.otedama.payout.ReserveAccount;
import io.otedama.payout.SchemeContext;
import io.otedama.payout.SchemeParameters;
import io.otedama.payout.ShareTail;
import io.otedama.payout.SlidingWindow.Worker;
import io.otedama.simulator.SchemeEngine;
import java.lang.management.ManagementFactory;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/**
 * A miniature engine around one payout book. It passes shares, terms and blocks to the book, lets it reread shares
 * through the engine's own tail as far back as it asked to retain them, and holds its reserve. Not thread-safe.
 */
public class SchemeBench implements ReserveAccount {
    /** The initial time: the start of 2004. */
    public static final long BEGIN_MILLIS = 1_072_915_200_000L;

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final PayoutScheme scheme;
    private final Map<String, String> parameters;
    private final int feeBasisPoints;
    private final SchemeEngine.Shares journal;
    private final TreeMap<Integer, Long> credited = new TreeMap<>();
    private final PayoutBook book;
    private long readableFrom = Long.MAX_VALUE;
    private long allocatedBytes;
    private long balance;
    private int bits;
    private long subsidy;
    private long fees;
    private long millis = BEGIN_MILLIS;

    /** Opens a book of the scheme in a pool with this fee. Call {@link #terms} before the first share. */
    public SchemeBench(PayoutScheme scheme, Map<String, String> parameters, int feeBasisPoints) {
        this(scheme, parameters, feeBasisPoints, new SchemeEngine.Shares());
        balance = book.deposit();
    }

    /** Creates the copy that {@link #continued()} returns. */
    protected SchemeBench(SchemeBench original) {
        this(original.scheme, original.parameters, original.feeBasisPoints, new SchemeEngine.Shares(original.journal));
        StateReader in = new StateReader(original.state());
        book.read(in);
        in.end();
        credited.putAll(original.credited);
        readableFrom = original.readableFrom;
        balance = original.balance;
        bits = original.bits;
        subsidy = original.subsidy;
        fees = original.fees;
        millis = original.millis;
    }

    private SchemeBench(
            PayoutScheme scheme, Map<String, String> parameters, int feeBasisPoints, SchemeEngine.Shares journal) {
        this.scheme = scheme;
        this.parameters = parameters;
        this.feeBasisPoints = feeBasisPoints;
        this.journal = journal;
        this.book = scheme.open(new SchemeParameters(scheme.name(), parameters), new Context());
    }

    /** Returns the book under test. */
    public PayoutBook book() {
        return book;
    }

    /** Moves to a new tip with this network target and subsidy. */
    public void terms(int networkBits, long subsidyUnits) {
        bits = networkBits;
        subsidy = subsidyUnits;
        book.onTerms(new JobTerms(networkBits, Work.of(Target.ofCompact(networkBits)), subsidyUnits), this);
        readableFrom = book.retainFrom();
    }

    /** Sets the transaction fees of the job that later shares are for, in base units. They start at 0. */
    public void fees(long feeUnits) {
        fees = feeUnits;
    }

    /** Advances the clock, or sets it back if the duration is negative. The clock moves only through this method. */
    public void pass(Duration time) {
        millis += time.toMillis();
    }

    /** Logs in a worker that the pool had evicted. The journal gives it a new ID in a worker record. */
    public void returns(int account, String worker) {
        journal.introduce(new Worker(account, worker), millis);
    }

    /** Replaces the scheme, so that it sees neither account nor worker of later shares. */
    public void replaceScheme() {
        journal.replaceScheme();
    }

    /** Submits a share of this many expected hashes from the account's worker {@code rig}. */
    public void share(int account, long work) {
        share(account, BigInteger.valueOf(work));
    }

    /** Submits a share of any size from the account's worker {@code rig}. */
    public void share(int account, BigInteger work) {
        share(account, "rig", work);
    }

    /** Submits a share on a job with the latest terms. */
    public void share(int account, String worker, BigInteger work) {
        CreditedShare share = journal.share(new Worker(account, worker), Work.of(work), bits, subsidy, millis)
                .withFees(fees);
        readableFrom = Math.min(readableFrom, share.sequence());
        long before = THREADS.getCurrentThreadAllocatedBytes();
        book.onShare(share);
        allocatedBytes += THREADS.getCurrentThreadAllocatedBytes() - before;
        readableFrom = book.retainFrom();
    }

    /** Returns the heap bytes that the book's {@code onShare} has allocated so far. */
    public long bytesAllocatedByShares() {
        return allocatedBytes;
    }

    /**
     * Weighs a block that this account has found, calls {@link PayoutBook#afterBlock}, and returns the weights. Submit
     * its share first.
     */
    public BlockWeights block(int finder) {
        BlockWeights weights = book.weigh(finder);
        book.afterBlock(finder);
        readableFrom = book.retainFrom();
        return weights;
    }

    /** Divides an amount among the accounts of a block. The reserve's part, if any, has the key -1. */
    public static Map<Integer, Long> divide(long amount, BlockWeights weights) {
        TreeMap<Integer, BigInteger> all = new TreeMap<>(weights.byAccount());
        if (weights.retained().signum() > 0) {
            all.put(-1, weights.retained());
        }
        Integer[] ids = all.keySet().toArray(new Integer[0]);
        long[] parts = LargestRemainder.divide(
                amount, all.values().toArray(new BigInteger[0]), (a, b) -> Integer.compare(ids[a], ids[b]));
        TreeMap<Integer, Long> byAccount = new TreeMap<>();
        for (int i = 0; i < ids.length; i++) {
            byAccount.put(ids[i], parts[i]);
        }
        return byAccount;
    }

    /** Returns the bytes that the book writes into a ledger snapshot. */
    public byte[] state() {
        StateWriter out = new StateWriter();
        book.write(out);
        return out.toBytes();
    }

    /** Returns a copy of this bench with a new book restored from this book's state. */
    public SchemeBench continued() {
        return new SchemeBench(this);
    }

    /** Returns the base units that the book has credited from the reserve, by account. */
    public Map<Integer, Long> credited() {
        return credited;
    }

    /** Adds an amount to the reserve. */
    public void earn(long amount) {
        balance = Math.addExact(balance, amount);
    }

    @Override
    public long balance() {
        return balance;
    }

    @Override
    public void credit(int account, long amount) {
        if (amount <= 0) {
            throw new IllegalArgumentException("a credit of " + amount);
        }
        credited.merge(account, amount, Math::addExact);
        balance = Math.subtractExact(balance, amount);
    }

    private final class Context implements SchemeContext {
        @Override
        public ShareTail openTail() {
            return new Tail();
        }

        @Override
        public int feeBasisPoints() {
            return feeBasisPoints;
        }
    }

    private final class Tail implements ShareTail {
        private final ShareTail real = journal.openTail();

        @Override
        public void seek(long sequence) {
            real.seek(sequence);
        }

        @Override
        public CreditedShare next() {
            CreditedShare share = real.next();
            if (share.sequence() < readableFrom) {
                throw new JournalException("share " + share.sequence()
                        + " is read, but the book said it would read from " + readableFrom + " on");
            }
            return share;
        }
    }
}
