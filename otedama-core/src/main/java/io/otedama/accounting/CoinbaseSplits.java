package io.otedama.accounting;

import io.otedama.accounting.CoinbaseClaims.Payment;
import io.otedama.accounting.CoinbaseClaims.RecordedSplit;
import io.otedama.internal.RecentMap;
import io.otedama.job.JobTable;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.ClientClass;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.SplitRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Remembers which accounts the coinbases of recent jobs pay directly. The oldest splits are evicted; a found block
 * keeps a copy of its own. Not thread-safe.
 */
final class CoinbaseSplits {
    /** The number of splits to keep: one per client class for every job whose solutions are still accepted. */
    static final int MAX_KEPT = JobTable.MAX_JOBS * ClientClass.all().size();

    private static final Split NOBODY = new Split(false, AccountAmounts.NONE, AccountAmounts.NONE);
    private static final Split OWNER = new Split(true, AccountAmounts.NONE, AccountAmounts.NONE);

    private final Map<Long, Split> byId = RecentMap.byAge(MAX_KEPT);
    private long lastId;

    void add(SplitRecord record) {
        TreeMap<Integer, Long> shares = new TreeMap<>();
        TreeMap<Integer, Long> carried = new TreeMap<>();
        for (int i = 0; i < record.entries(); i++) {
            add(shares, record.account(i), record.amount(i) - record.carried(i));
            add(carried, record.account(i), record.carried(i));
        }
        byId.put(
                record.splitId(),
                new Split(record.isRestToOwner(), AccountAmounts.of(shares), AccountAmounts.of(carried)));
        lastId = Math.max(lastId, record.splitId());
    }

    private static void add(Map<Integer, Long> amounts, int account, long amount) {
        if (amount > 0) { // An account that is only paid a debt is not a direct payee of this block's reward.
            amounts.merge(account, amount, Math::addExact);
        }
    }

    /** Returns the split with this id. An unknown id yields a split that pays nobody. */
    Split find(long splitId) {
        return splitId == CoinbaseSplitSource.OWNER_SPLIT ? OWNER : byId.getOrDefault(splitId, NOBODY);
    }

    /** Returns whether the payees of this split are known. */
    boolean has(long splitId) {
        return splitId == CoinbaseSplitSource.POOL_SPLIT
                || splitId == CoinbaseSplitSource.OWNER_SPLIT
                || byId.containsKey(splitId);
    }

    /** Returns the split as it was recorded in the journal; empty if it is unknown. */
    Optional<RecordedSplit> recorded(long splitId, AccountTable accounts) {
        return Optional.ofNullable(byId.get(splitId))
                .map(split -> new RecordedSplit(split.payments(accounts), split.restToOwner));
    }

    /** Returns whether any recent split pays a balance from earlier blocks. */
    boolean paysEarlierBalances() {
        return byId.values().stream().anyMatch(split -> !split.carried.isEmpty());
    }

    /** Returns the highest split id ever recorded. */
    long lastId() {
        return lastId;
    }

    void write(StateWriter out) {
        out.putLong(lastId).putAll(byId, (id, split) -> {
            out.putLong(id).putBoolean(split.restToOwner);
            split.shares.write(out);
            split.carried.write(out);
        });
    }

    void read(StateReader in) {
        lastId = in.getLong();

        byId.putAll(in.getMap(
                in::getLong, () -> new Split(in.getBoolean(), AccountAmounts.read(in), AccountAmounts.read(in))));
    }

    /**
     * The accounts that one coinbase pays directly.
     *
     * @param restToOwner whether the finder receives the remainder
     * @param shares each account's part of the block
     * @param carried the balances from earlier blocks that are paid in addition
     */
    record Split(boolean restToOwner, AccountAmounts shares, AccountAmounts carried) {
        private List<Payment> payments(AccountTable accounts) {
            IntStream payees = IntStream.concat(shares.accounts(), carried.accounts())
                    .distinct()
                    .sorted();
            return payees.mapToObj(
                            payee -> new Payment(payee, accounts.name(payee), shares.get(payee), carried.get(payee)))
                    .toList();
        }
    }
}
