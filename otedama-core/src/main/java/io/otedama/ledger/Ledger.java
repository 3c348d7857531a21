package io.otedama.ledger;

import io.otedama.annotation.Internal;
import io.otedama.internal.LongRows;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A double-entry ledger in base units. Entries are only ever added; a mistake is undone by an opposite entry. Every
 * entry must sum to zero and leave no miner's balance negative. Not thread-safe.
 *
 * <p>Each account has four balances: immature, payable, paying and paid. The usual entries are these:
 *
 * <ul>
 *   <li>When a block enters the chain, its reward is debited to the chain account and credited to the immature balances
 *       of the miners and of the pool's fee, reserve and rounding accounts.
 *   <li>When the block matures, those amounts move to payable, or to paid if the coinbase paid them directly.
 *   <li>When a payment is created, its amounts move from payable to paying. When it confirms, what was sent moves to
 *       paid, and the account's part of the transaction fee goes to the chain account.
 *   <li>When a coinbase pays a balance from earlier blocks, the amount moves from payable to paying, and to paid when
 *       that block matures. Any overpayment is debited to the pool's fee account.
 * </ul>
 *
 * <p>The pool's own accounts may go negative, through transaction fees, an exhausted reserve, or a balance that was
 * paid twice and is not recovered yet.
 */
@Internal
public final class Ledger {
    private static final Bucket[] BUCKETS = Bucket.values();
    private static final PostingCause[] CAUSES = PostingCause.values();

    /** Room for more postings is freed after each entry, because a block may post to every account. */
    private static final int KEPT_POSTINGS = 16_384;

    // The columns of a posting.
    private static final int TARGET = 0;
    private static final int DELTA = 1;

    private final AccountTable accounts;
    private final PostingListener listener;
    private final LongRows balances = new LongRows(BUCKETS.length);

    /** Maps each merged account to the account that it was merged into. */
    private final TreeMap<Integer, Integer> mergedInto = new TreeMap<>();

    /** The open entry. A posting's target combines its account, bucket and cause. */
    private final LongRows entry = new LongRows(2);

    private int postings;
    private long sum;
    private long sequence;
    private long entries;

    public Ledger(AccountTable accounts, PostingListener listener) {
        this.accounts = accounts;
        this.listener = listener;
    }

    /** Returns the sequence of the record whose entry is open, or was committed last. */
    public long sequence() {
        return sequence;
    }

    /** Returns the listener for withheld fees; null if they need not be computed. */
    public @Nullable FeeListener feeListener() {
        return listener.feeListener();
    }

    /** Opens the ledger entry for a journal record. */
    public void begin(long recordSequence) {
        if (postings != 0) {
            throw new IllegalStateException("the entry of record " + sequence + " was never committed");
        }
        sequence = recordSequence;
    }

    /**
     * Adds a posting to the open entry. The balance changes immediately.
     *
     * @throws ArithmeticException if a balance overflows 64 bits
     */
    public void post(int requestedAccount, Bucket bucket, long delta) {
        post(PostingCause.RECORD, requestedAccount, bucket, delta);
    }

    /** Like {@link #post(int, Bucket, long)}, for a posting that is a side effect of the record. */
    public void post(PostingCause cause, int requestedAccount, Bucket bucket, long delta) {
        if (delta == 0) {
            return;
        }
        int account = accounts.require(owner(requestedAccount));
        balances.set(account, bucket.index(), Math.addExact(balance(account, bucket), delta));
        sum = Math.addExact(sum, delta);
        entry.set(
                postings,
                TARGET,
                ((long) account * BUCKETS.length + bucket.index()) * CAUSES.length
                        + Arrays.binarySearch(CAUSES, cause));
        entry.set(postings++, DELTA, delta);
    }

    private int accountOf(int posting) {
        return (int) (entry.get(posting, TARGET) / CAUSES.length / BUCKETS.length);
    }

    private Bucket bucketOf(int posting) {
        return BUCKETS[(int) (entry.get(posting, TARGET) / CAUSES.length % BUCKETS.length)];
    }

    private PostingCause causeOf(int posting) {
        return CAUSES[(int) (entry.get(posting, TARGET) % CAUSES.length)];
    }

    /**
     * Merges one account into another: moves its balances and redirects all later postings. Does nothing for a pool
     * account, an account that is already merged, or the same account twice.
     *
     * @return whether anything changed
     */
    public boolean join(int from, int to) {
        int target = owner(to);
        if (from < AccountTable.FIRST_MINER || mergedInto.containsKey(from) || from == target) {
            return false;
        }
        for (Bucket bucket : BUCKETS) {
            long amount = balance(from, bucket);
            post(from, bucket, -amount);
            post(target, bucket, amount);
        }
        mergedInto.replaceAll((account, owner) -> owner == from ? target : owner);
        mergedInto.put(from, target);
        return true;
    }

    /** Returns the account that receives this account's postings: itself, unless it was merged into another. */
    public int owner(int account) {
        return mergedInto.isEmpty() ? account : mergedInto.getOrDefault(account, account);
    }

    /** Returns an immutable copy of {@link #owner}. */
    public IntUnaryOperator ownersSoFar() {
        Map<Integer, Integer> merged = Map.copyOf(mergedInto);
        return account -> merged.getOrDefault(account, account);
    }

    /** Returns an account and those that were merged into it. */
    public IntStream withMerged(int owner) {
        return IntStream.concat(
                IntStream.of(owner),
                mergedInto.entrySet().stream()
                        .filter(join -> join.getValue() == owner)
                        .mapToInt(Map.Entry::getKey));
    }

    /** Returns the number of merged accounts, which never decreases. */
    public int joins() {
        return mergedInto.size();
    }

    /** Moves an amount between two balances of the same account. */
    public void move(int account, Bucket from, Bucket to, long amount) {
        post(account, from, -amount);
        post(account, to, amount);
    }

    /**
     * Commits the entry and notifies the listener.
     *
     * @throws IllegalStateException if it does not sum to zero or overdraws a miner's balance
     */
    public void commit() {
        if (sum != 0) {
            throw new IllegalStateException("the ledger entry of record " + sequence + " is out of balance by " + sum);
        }
        for (int i = 0; i < postings; i++) {
            int account = accountOf(i);
            long balance = balance(account, bucketOf(i));
            if (balance < 0 && account >= AccountTable.FIRST_MINER) {
                throw new IllegalStateException("record " + sequence + " leaves " + accounts.name(account) + " with "
                        + balance + " " + bucketOf(i));
            }
        }
        for (int i = 0; i < postings; i++) {
            listener.onPosting(sequence, accountOf(i), bucketOf(i), entry.get(i, DELTA), causeOf(i));
        }
        if (postings > 0) {
            entries++;
            postings = 0;
            entry.trim(KEPT_POSTINGS);
        }
    }

    /** Returns one balance of an account, in base units. */
    public long balance(int account, Bucket bucket) {
        return balances.get(account, bucket.index());
    }

    /** Returns a copy of one balance of every account, indexed by account number. */
    public long[] balances(Bucket bucket) {
        long[] copy = new long[accounts.size()];
        for (int account = 0; account < copy.length; account++) {
            copy[account] = balance(account, bucket);
        }
        return copy;
    }

    /** Returns the number of entries committed so far. */
    public long entries() {
        return entries;
    }

    /**
     * Verifies that all balances sum to zero.
     *
     * @throws IllegalStateException when the accounts do not add up to zero
     */
    public void checkInvariant() {
        long total = 0;
        for (int account = 0; account < accounts.size(); account++) {
            for (Bucket bucket : BUCKETS) {
                total = Math.addExact(total, balance(account, bucket));
            }
        }
        if (total != 0) {
            throw new IllegalStateException(
                    "the ledger is unbalanced: all accounts add up to " + total + " instead of 0");
        }
    }

    /** Writes the account merges, which {@link #write} does not include. */
    public void writeJoined(StateWriter out) {
        out.putAll(mergedInto, (from, to) -> out.putInt(from).putInt(to));
    }

    /** Restores the account merges that {@link #writeJoined} saved. */
    public void readJoined(StateReader in) {
        mergedInto.putAll(in.getMap(in::getInt, in::getInt));
    }

    public void write(StateWriter out) {
        out.putLong(entries);
        for (int account = 0; account < accounts.size(); account++) {
            for (Bucket bucket : BUCKETS) {
                out.putLong(balance(account, bucket));
            }
        }
    }

    /** Restores the balances. The account table must be restored first. */
    public void read(StateReader in) {
        entries = in.getLong();
        for (int account = 0; account < accounts.size(); account++) {
            for (Bucket bucket : BUCKETS) {
                long balance = in.getLong();
                if (balance != balance(account, bucket)) { // Accounts that were never credited need no page.
                    balances.set(account, bucket.index(), balance);
                }
            }
        }
        checkInvariant();
    }
}
