package io.otedama.accounting;

import io.otedama.chain.Hash256;
import io.otedama.internal.RecentMap;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.Ledger;
import io.otedama.ledger.PostingCause;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import java.util.LinkedHashMap;
import java.util.TreeMap;

/**
 * Tracks unpaid balances from earlier blocks that a later coinbase pays. Not thread-safe.
 *
 * <p>A coinbase has room for a limited number of outputs. The reward of a miner who is left out goes to the pool's own
 * output, and the pool owes it to the miner. A later coinbase can pay that debt by reducing the pool's output. The
 * amount moves between the miner's balances as follows:
 *
 * <ul>
 *   <li>When the paying block is found, or returns to the chain, it moves from {@code payable} to {@code paying}. This
 *       reserves it, so that no other coinbase or wallet pays it.
 *   <li>When the block is orphaned, at any depth, it moves back to {@code payable}.
 *   <li>When the block matures, it moves from {@code paying} to {@code paid}, which is final.
 * </ul>
 *
 * <p>Two blocks can pay the same debt, if the second is found on a job built before the first was known. The ledger
 * never reserves more than the account has; it reserves the account's later earnings until both payments are covered.
 * If a block matures before that, the uncovered amount is an advance: the pool bears it and recovers it from the
 * account's later earnings. For every account, {@code payable + paying + paid - advance} therefore equals what it
 * earned.
 *
 * <p>The postings depend only on the pending payments and the balance, not on the order in which blocks enter and leave
 * the chain.
 */
public final class CarriedDebts {
    /** The maximum number of orphaned blocks to remember; the oldest are evicted first. */
    static final int MAX_ORPHANS = BlockLifecycle.MAX_ORPHANS;

    private final Ledger ledger;
    private final TreeMap<Integer, Debt> debts = new TreeMap<>();
    private final LinkedHashMap<Hash256, CarriedPayment> blocks = new LinkedHashMap<>();

    /**
     * The debts that the last matured block paid, kept for queries right after its record. Not part of the snapshot.
     */
    private AccountAmounts lastPaid = AccountAmounts.NONE;

    private Hash256 lastMature = Hash256.ZERO;

    CarriedDebts(Ledger ledger) {
        this.ledger = ledger;
    }

    /** Applies a status record of a block that is not final yet. */
    void onRecord(BlockRecord record, CoinbaseSplits splits) {
        Hash256 hash = record.hash();
        CarriedPayment existing = blocks.get(hash);
        CarriedPayment payment = existing == null
                ? new CarriedPayment(false, splits.find(record.splitId()).carried())
                : existing;
        if (payment.amounts.isEmpty()) {
            return;
        }
        blocks.put(hash, payment);
        if (record.status() != Status.FOUND || existing == null) { // A resubmitted orphan is still an orphan.
            setActive(payment, record.status() != Status.ORPHANED);
        }
        if (record.status() == Status.MATURE) {
            pay(payment);
            blocks.remove(hash);
            lastPaid = payment.amounts;
            lastMature = hash;
        }
        RecentMap.trim(blocks.values(), candidate -> !candidate.isActive, MAX_ORPHANS);
    }

    private void setActive(CarriedPayment payment, boolean isActive) {
        if (payment.isActive != isActive) {
            payment.isActive = isActive;
            payment.amounts.forEach((account, amount) -> {
                Debt debt = debts.computeIfAbsent(ledger.owner(account), a -> new Debt());
                debt.promised = Math.addExact(debt.promised, isActive ? amount : -amount);
            });
        }
    }

    private void pay(CarriedPayment payment) {
        payment.amounts.forEach((account, amount) -> {
            Debt debt = debts.computeIfAbsent(ledger.owner(account), a -> new Debt());
            long covered = Math.min(amount, debt.held);
            debt.promised -= amount;
            debt.held -= covered;
            ledger.post(PostingCause.COINBASE_DEBT, account, Bucket.PAYING, -covered);
            ledger.post(PostingCause.COINBASE_DEBT, account, Bucket.PAID, covered);
            payInAdvance(account, amount - covered);
        });
    }

    /**
     * Records a coinbase payment for which nothing was reserved. {@link #settle} recovers it from the account's
     * balance.
     */
    void payInAdvance(int account, long amount) {
        Debt debt = debts.computeIfAbsent(ledger.owner(account), a -> new Debt());
        debt.advance = Math.addExact(debt.advance, amount);
        ledger.post(PostingCause.COINBASE_DEBT, account, Bucket.PAID, amount);
        ledger.post(PostingCause.COINBASE_DEBT, AccountTable.POOL, Bucket.PAYABLE, -amount);
    }

    /**
     * Reconciles the ledger with the pending coinbase payments and advances. Called at the end of every record that may
     * have changed either side.
     */
    void settle() {
        if (debts.isEmpty()) {
            return;
        }
        debts.forEach((account, debt) -> {
            long owed = Math.addExact(ledger.balance(account, Bucket.PAYABLE), debt.held);
            long hold = Math.max(0, Math.min(debt.promised, owed));
            ledger.move(account, Bucket.PAYABLE, Bucket.PAYING, hold - debt.held);
            debt.held = hold;
            long repaid = Math.max(0, Math.min(debt.advance, owed - hold));
            ledger.post(PostingCause.COINBASE_DEBT, account, Bucket.PAYABLE, -repaid);
            ledger.post(PostingCause.COINBASE_DEBT, AccountTable.POOL, Bucket.PAYABLE, repaid);
            debt.advance -= repaid;
        });
        debts.values().removeIf(debt -> debt.promised == 0 && debt.advance == 0);
    }

    /** Merges the debts of two accounts that were merged in the ledger. */
    void join(int from, int to) {
        Debt moved = debts.remove(from);
        if (moved != null) {
            Debt debt = debts.computeIfAbsent(to, a -> new Debt());
            debt.promised = Math.addExact(debt.promised, moved.promised);
            debt.held = Math.addExact(debt.held, moved.held);
            debt.advance = Math.addExact(debt.advance, moved.advance);
        }
    }

    /** Returns the amount reserved from an account's balance for the coinbases of immature blocks, in base units. */
    public long held(int account) {
        Debt debt = debts.get(account);
        return debt == null ? 0 : debt.held;
    }

    /** Returns the amount that mature coinbases overpaid an account and that is not yet recovered, in base units. */
    public long advance(int account) {
        Debt debt = debts.get(account);
        return debt == null ? 0 : debt.advance;
    }

    /**
     * Returns the debts paid by the coinbase of a block that is immature or was the last to mature, in base units by
     * account.
     */
    public AccountAmounts amounts(Hash256 block) {
        CarriedPayment payment = blocks.get(block);
        if (payment != null) {
            return payment.amounts;
        }
        return block.equals(lastMature) ? lastPaid : AccountAmounts.NONE;
    }

    void write(StateWriter out) {
        out.putAll(blocks, (hash, payment) -> {
            out.putHash(hash).putBoolean(payment.isActive);
            payment.amounts.write(out);
        });
        out.putAll(
                debts,
                (account, debt) -> out.putInt(account)
                        .putLong(debt.promised)
                        .putLong(debt.held)
                        .putLong(debt.advance));
    }

    void read(StateReader in) {
        blocks.putAll(in.getMap(in::getHash, () -> new CarriedPayment(in.getBoolean(), AccountAmounts.read(in))));
        for (int i = in.getInt(); i > 0; i--) {
            Debt debt = new Debt();
            debts.put(in.getInt(), debt);
            debt.promised = in.getLong();
            debt.held = in.getLong();
            debt.advance = in.getLong();
        }
    }

    /** The balances from earlier blocks that one coinbase pays. */
    private static final class CarriedPayment {
        private final AccountAmounts amounts;

        /** Whether the block is in the chain or may still enter it. */
        private boolean isActive;

        private CarriedPayment(boolean isActive, AccountAmounts amounts) {
            this.isActive = isActive;
            this.amounts = amounts;
        }
    }

    /** One account's balance from earlier blocks, in base units. */
    private static final class Debt {
        /** The total that the coinbases of all active blocks pay to this account. */
        private long promised;

        /** The part of {@code promised} that has been moved to {@link Bucket#PAYING}. */
        private long held;

        private long advance;
    }
}
