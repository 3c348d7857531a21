package io.otedama.accounting;

import io.otedama.chain.Hash256;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The new division of a block that paid a restored backup's round, and matured before the pool knew whether a lost block had
 * ended that round. Amounts are in base units, by account number. Not thread-safe.
 */
final class Redivision {
    private final LedgerState state;

    /** How the block's credits change if a block was lost. Empty once that is posted. */
    private final Map<Integer, Long> changes = new TreeMap<>();

    private Hash256 block = Hash256.ZERO;

    /** The block's credits with the posted changes, which no replay up to its maturity would show. */
    private final Map<Integer, Long> credits = new TreeMap<>();

    Redivision(LedgerState state) {
        this.state = state;
    }

    void prepare(UnsettledBlock maturing, BlockShares withoutRound) {
        withoutRound.owed().forEach(changes::put);
        maturing.shares.owed().forEach((account, amount) -> changes.merge(account, -amount, Math::addExact));
        changes.values().removeIf(change -> change == 0);
        if (state.rules.tracksLostWork() && !changes.isEmpty()) {
            block = maturing.hash;
            credits.clear();
            maturing.shares.owed().forEach(credits::put);
        }
    }

    boolean isPendingFor(Hash256 hash) {
        return !changes.isEmpty() && block.equals(hash);
    }

    Optional<AccountAmounts> creditsOf(Hash256 hash) {
        return block.equals(hash) ? Optional.of(AccountAmounts.of(credits)) : Optional.empty();
    }

    /** Returns what {@link #post} is to take from each balance. */
    Map<Integer, Long> debits() {
        Map<Integer, Long> debits = new TreeMap<>();
        changes.forEach((account, change) -> debits.merge(state.ledger.owner(account), -change, Math::addExact));
        debits.values().removeIf(debit -> debit <= 0);
        return debits;
    }

    /** What has been paid out meanwhile cannot be taken back, and the gains shrink by as much. */
    void post(RestoreGap gap) {
        Map<Integer, Long> gains = new TreeMap<>(changes);
        gains.values().removeIf(change -> change < 0);
        long taken = 0;
        for (Map.Entry<Integer, Long> change : changes.entrySet()) {
            if (change.getValue() < 0) {
                int owner = state.ledger.owner(change.getKey());
                long amount = Math.min(-change.getValue(), gap.laterEarnings(owner, state.ledger));
                change(change.getKey(), -amount);
                state.transfers.onDebit(owner);
                taken += amount;
            }
        }
        RewardCredits.limitedTo(taken, gains).forEach(this::change);
        cancel();
    }

    private void change(int account, long delta) {
        state.ledger.post(state.ledger.owner(account), Bucket.PAYABLE, delta);
        if (!block.equals(Hash256.ZERO)) {
            credits.merge(account, delta, Math::addExact);
            credits.remove(account, 0L);
        }
    }

    /** Encodes the pending changes for {@link #adopt}. */
    byte[] toBytes() {
        StateWriter out = new StateWriter();
        if (!changes.isEmpty()) {
            write(out);
        }
        return out.toBytes();
    }

    /** Replaces the pending changes. A block from before the restore's boundary is in the restored balances, which give up the debits. */
    void adopt(byte[] pending, RestoreGap gap) {
        cancel();
        if (pending.length > 0) {
            credits.clear();
            read(new StateReader(pending));
            BlockBook.Entry entry = state.blocks.find(block);
            if (entry != null && gap.includes(entry)) {
                debits().forEach((account, debit) -> gap.addOwed(account, -debit));
            }
        }
    }

    void cancel() {
        changes.clear();
    }

    void write(StateWriter out) {
        out.putAll(changes, (account, change) -> out.putInt(account).putLong(change));
        if (state.rules.tracksLostWork()) {
            out.putHash(block)
                    .putAll(credits, (account, credit) -> out.putInt(account).putLong(credit));
        }
    }

    void read(StateReader in) {
        changes.putAll(in.getMap(in::getInt, in::getLong));
        if (state.rules.tracksLostWork()) {
            block = in.getHash();
            credits.putAll(in.getMap(in::getInt, in::getLong));
        }
    }
}
