package io.otedama.history;

import io.otedama.accounting.Accounting;
import io.otedama.internal.IdTable;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.FeeListener;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.EntryKind;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/** Collects the fees on the credits of one record, for their statement lines. Not thread-safe. */
final class WithheldFees implements FeeListener {
    private record Credit(long net, long fee) {
        Credit plus(Credit other) {
            return new Credit(Math.addExact(net, other.net), Math.addExact(fee, other.fee));
        }
    }

    private final Map<Integer, Credit> rewards = new HashMap<>();
    private final Map<Integer, Credit> shares = new HashMap<>();

    /** The fractions of per-share fees by account. Without them, a small miner's fee would always round to 0. */
    private final IdTable remainders = new IdTable();

    @Override
    public void onReward(int account, long net, long fee) {
        rewards.merge(account, new Credit(net, fee), Credit::plus);
    }

    @Override
    public void onShares(int account, long net, long fee, int remainder, int divisor) {
        // The divisor changes with the pool's fee, and what is carried must stay below one base unit.
        int carried = Math.min(Math.max(0, remainders.get(account)), divisor - 1) + remainder;
        remainders.put(account, carried % divisor);
        shares.merge(account, new Credit(net, fee + carried / divisor), Credit::plus);
    }

    boolean isEmpty() {
        return rewards.isEmpty() && shares.isEmpty();
    }

    /**
     * Returns the known fees by kind and account, and starts the next record.
     *
     * @param amounts the record's lines; gains a line of 0 for each miner whose fee took the whole credit
     */
    Map<EntryKind, Map<String, Long>> take(
            RecordView record, Accounting accounting, Map<EntryKind, Map<String, Long>> amounts) {
        EntryKind rewardKind = record.type() == RecordType.BLOCK ? EntryKind.BLOCK : EntryKind.RECEIPT;
        Map<EntryKind, Map<String, Long>> fees = new EnumMap<>(EntryKind.class);
        Map.of(rewardKind, rewards, EntryKind.SHARES, shares).forEach((kind, credits) -> {
            fees.put(kind, match(byName(credits, accounting), amounts.computeIfAbsent(kind, key -> new HashMap<>())));
            credits.clear();
        });
        amounts.values().removeIf(Map::isEmpty);
        return fees;
    }

    private static Map<String, Credit> byName(Map<Integer, Credit> credits, Accounting accounting) {
        Map<String, Credit> named = new HashMap<>();
        credits.forEach((account, credit) ->
                named.merge(accounting.accounts().name(accounting.ledger().owner(account)), credit, Credit::plus));
        named.keySet().removeIf(AccountTable::isOwn);
        return named;
    }

    /** A line's fee is known only if the reported credits make up its whole amount. */
    private static Map<String, Long> match(Map<String, Credit> credits, Map<String, Long> lines) {
        Map<String, Long> fees = new HashMap<>();
        credits.forEach((account, credit) -> {
            if (credit.net == lines.getOrDefault(account, 0L) && credit.net + credit.fee != 0) {
                lines.put(account, credit.net);
                fees.put(account, credit.fee);
            }
        });
        return fees;
    }

    void write(StateWriter out) {
        out.putInt(remainders.size());
        for (int account : remainders.ids()) {
            out.putInt(account).putInt(remainders.get(account));
        }
    }

    void read(StateReader in) {
        for (int i = in.getInt(); i > 0; i--) {
            remainders.put(in.getInt(), in.getInt());
        }
    }
}
