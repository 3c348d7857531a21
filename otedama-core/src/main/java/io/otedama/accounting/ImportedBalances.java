package io.otedama.accounting;

import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.OpeningBalancesRecord;
import io.otedama.spi.OpeningBalancesRecord.Credit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.agrona.collections.Long2LongHashMap;

/**
 * The opening balance that each account has brought from another pool. It is never forgotten, so that no later import can
 * credit it again. An import posts all of its balances or none. Not thread-safe.
 */
public final class ImportedBalances {
    private final LedgerState state;
    private final Long2LongHashMap byAccount = new Long2LongHashMap(0);

    // The import whose last part has yet to come. A snapshot can fall between two parts.
    private List<Credit> waiting = new ArrayList<>();
    private int nextPart;

    ImportedBalances(LedgerState state) {
        this.state = state;
    }

    /** Returns an account's opening balance in base units; 0 if it has none. */
    public long amountOf(String name) {
        int account = state.accounts.find(name);
        return account < AccountTable.FIRST_MINER ? 0 : byAccount.get(account);
    }

    void onRecord(OpeningBalancesRecord record) {
        if (record.part() == 0) {
            discardWaiting(); // An import was interrupted.
        }
        if (!state.rules.supportsHosting() || record.part() != nextPart) {
            state.decisions.reject(record);
            return;
        }
        waiting.addAll(record.credits());
        if (++nextPart < record.parts()) {
            return;
        }
        if (areAllNew()) {
            post(record.fromFees());
        } else {
            state.decisions.reject(record);
        }
        discardWaiting();
    }

    private void discardWaiting() {
        waiting = new ArrayList<>();
        nextPart = 0;
    }

    private boolean areAllNew() {
        Set<String> seen = new HashSet<>();
        return waiting.stream()
                .allMatch(credit -> credit.amount() > 0
                        && !AccountTable.isOwn(credit.account())
                        && amountOf(credit.account()) == 0
                        && seen.add(credit.account()));
    }

    private void post(long fromFees) {
        long total = 0;
        for (Credit credit : waiting) {
            int account = state.accounts.acquire(credit.account());
            byAccount.put(account, credit.amount());
            state.ledger.post(account, Bucket.PAYABLE, credit.amount());
            total = Math.addExact(total, credit.amount());
        }
        state.ledger.post(AccountTable.POOL, Bucket.PAYABLE, -fromFees);
        state.ledger.post(AccountTable.CHAIN, Bucket.PAYABLE, fromFees - total);
        state.schemes.publishTerms();
    }

    void write(StateWriter out) {
        out.putAll(
                byAccount.keySet().stream().sorted().toList(),
                account -> out.putInt(account.intValue()).putLong(byAccount.get(account.longValue())));
        out.putInt(nextPart)
                .putAll(waiting, credit -> out.putText(credit.account()).putLong(credit.amount()));
    }

    void read(StateReader in) {
        for (int left = in.getInt(); left > 0; left--) {
            byAccount.put(in.getInt(), in.getLong());
        }
        nextPart = in.getInt();
        waiting = in.getList(() -> new Credit(in.getText(), in.getLong()));
    }
}
