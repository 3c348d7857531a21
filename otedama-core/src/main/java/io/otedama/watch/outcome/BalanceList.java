package io.otedama.watch.outcome;

import io.otedama.internal.IntColumn;
import io.otedama.internal.LongRows;
import io.otedama.payment.Standing;
import io.otedama.watch.outcome.LedgerReading.Balance;
import java.util.AbstractList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The balances of a {@link LedgerReading}, which is kept until the next one. That of a plain address takes 20 bytes, and becomes an
 * object only while it is read. It does not change once it is built.
 */
final class BalanceList extends AbstractList<Balance> {
    private static final int PAYABLE = 0;
    private static final int IMMATURE = 1;

    private final List<String> names;
    private final IntColumn accounts = new IntColumn();
    private final LongRows amounts = new LongRows(2);
    private final Map<Integer, Balance> detailed = new HashMap<>();
    private int size;

    /** @param names the account names by number */
    BalanceList(List<String> names) {
        this.names = names;
    }

    void append(Balance balance) {
        if (balance.transferred() == 0
                && balance.standing().equals(Standing.NONE)
                && balance.sources().isEmpty()) {
            accounts.set(size, balance.account());
            amounts.set(size, PAYABLE, balance.payable());
            amounts.set(size, IMMATURE, balance.immature());
        } else {
            detailed.put(size, balance);
        }
        size++;
    }

    @Override
    public Balance get(int index) {
        Balance balance = detailed.get(Objects.checkIndex(index, size));
        if (balance != null) {
            return balance;
        }
        int account = accounts.get(index);
        return new Balance(
                account,
                names.get(account),
                amounts.get(index, PAYABLE),
                amounts.get(index, IMMATURE),
                0,
                Standing.NONE,
                Map.of());
    }

    @Override
    public int size() {
        return size;
    }
}
