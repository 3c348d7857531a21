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
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Whom the coinbases of recent jobs pay directly. Bounded: the oldest leave; a found block takes its own along. */
final class CoinbaseSplits {
    /** Splits that are kept: one for every client class of every job whose solutions still count. */
    static final int MAX_KEPT = JobTable.MAX_JOBS * ClientClass.all().size();

    private static final Split NOBODY = new Split(false, Map.of(), Map.of());

    private final Map<Long, Split> byId = RecentMap.byAge(MAX_KEPT);
    private long lastId;

    void add(SplitRecord record) {
        TreeMap<Integer, Long> shares = new TreeMap<>();
        TreeMap<Integer, Long> carried = new TreeMap<>();
        for (int i = 0; i < record.entries(); i++) {
            add(shares, record.account(i), record.amount(i) - record.carried(i));
            add(carried, record.account(i), record.carried(i));
        }
        byId.put(record.splitId(), new Split(record.isRestToOwner(), shares, carried));
        lastId = Math.max(lastId, record.splitId());
    }

    private static void add(Map<Integer, Long> amounts, int account, long amount) {
        if (amount > 0) { // who is paid a debt only is no direct payee of the block
            amounts.merge(account, amount, Math::addExact);
        }
    }

    private Split find(long splitId) {
        return byId.getOrDefault(splitId, NOBODY);
    }

    /** Whether it is known whom such a coinbase pays. */
    boolean has(long splitId) {
        return splitId == CoinbaseSplitSource.POOL_SPLIT
                || splitId == CoinbaseSplitSource.OWNER_SPLIT
                || byId.containsKey(splitId);
    }

    /** As it was recorded. */
    Optional<RecordedSplit> recorded(long splitId, AccountTable accounts) {
        return Optional.ofNullable(byId.get(splitId)).map(split -> {
            TreeSet<Integer> payees = new TreeSet<>(split.shares.keySet());
            payees.addAll(split.carried.keySet());
            return new RecordedSplit(
                    payees.stream()
                            .map(account -> new Payment(
                                    account,
                                    accounts.name(account),
                                    split.shares.getOrDefault(account, 0L),
                                    split.carried.getOrDefault(account, 0L)))
                            .toList(),
                    split.restToOwner);
        });
    }

    /** Shares of the block by account; empty when the split is unknown or pays nobody. */
    Map<Integer, Long> shares(long splitId) {
        return find(splitId).shares;
    }

    /** What is paid beside, of debts, by account. */
    Map<Integer, Long> carried(long splitId) {
        return find(splitId).carried;
    }

    /** Whether the finder gets what the split leaves. */
    boolean isRestToOwner(long splitId) {
        return splitId == CoinbaseSplitSource.OWNER_SPLIT || find(splitId).restToOwner;
    }

    /** The greatest id there ever was. */
    long lastId() {
        return lastId;
    }

    void write(StateWriter out) {
        out.putLong(lastId).putAll(byId, (id, split) -> {
            out.putLong(id).putBoolean(split.restToOwner);
            write(out, split.shares);
            write(out, split.carried);
        });
    }

    static void write(StateWriter out, Map<Integer, Long> amounts) {
        out.putAll(amounts, (account, amount) -> out.putInt(account).putLong(amount));
    }

    void read(StateReader in) {
        lastId = in.getLong();
        Supplier<Map<Integer, Long>> amounts = () -> in.getMap(in::getInt, in::getLong);
        byId.putAll(in.getMap(in::getLong, () -> new Split(in.getBoolean(), amounts.get(), amounts.get())));
    }

    private record Split(boolean restToOwner, Map<Integer, Long> shares, Map<Integer, Long> carried) {}
}
