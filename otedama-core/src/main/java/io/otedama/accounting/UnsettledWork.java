package io.otedama.accounting;

import io.otedama.ledger.AccountTable;
import io.otedama.payout.BlockWeights;
import java.math.BigInteger;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The work that upstream pools have not paid for yet. Immutable, so that adding up its many hours does not have to
 * occupy the ledger's thread.
 *
 * @param periods the expected value of each ledger account's work, for every unsettled period of every earnings account
 * @param owners the name of the miner who owns each ledger account
 */
public record UnsettledWork(List<BlockWeights> periods, Map<Integer, String> owners) {
    /** Must be called on the thread that owns {@code accounting}. Takes at most one pass over the accounts. */
    public static UnsettledWork of(Accounting accounting) {
        return of(accounting, accounting.earnings().accounts());
    }

    /** Like {@link #of}, but only for the upstreams in the settings whose payment is overdue. */
    public static UnsettledWork overdue(Accounting accounting, long nowMillis) {
        return of(accounting, accounting.earnings().overdueAccounts(nowMillis));
    }

    /** Like {@link #byMiner}, for a few accounts. Must be called on the thread that owns {@code accounting}. */
    public static Map<String, Long> ofMiners(Accounting accounting, Collection<String> names) {
        List<BlockWeights> periods = unsettledPeriods(accounting.earnings().accounts());
        Map<String, Long> amounts = new HashMap<>();
        for (String name : names) {
            int owner = accounting.accounts().find(name);
            if (accounting.accounts().isMiner(owner)) {
                BigInteger value = accounting
                        .ledger()
                        .withMerged(owner)
                        .boxed()
                        .flatMap(account -> periods.stream().map(period -> period.weight(account)))
                        .reduce(BigInteger.ZERO, BigInteger::add);
                amounts.put(name, EarningsPeriod.toBaseUnits(value));
            }
        }
        return amounts;
    }

    private static List<BlockWeights> unsettledPeriods(List<EarningsAccount> upstreams) {
        return upstreams.stream()
                .flatMap(account -> account.periods().stream())
                .filter(period -> !period.settled())
                .map(EarningsPeriod::values)
                .toList();
    }

    private static UnsettledWork of(Accounting accounting, List<EarningsAccount> upstreams) {
        List<BlockWeights> periods = unsettledPeriods(upstreams);
        if (periods.isEmpty()) {
            return new UnsettledWork(periods, Map.of());
        }
        AccountTable accounts = accounting.accounts();
        Map<Integer, String> owners = new HashMap<>();
        for (int account = AccountTable.FIRST_MINER; account < accounts.size(); account++) {
            owners.put(account, accounts.name(accounting.ledger().owner(account)));
        }
        return new UnsettledWork(periods, owners);
    }

    /** Returns each miner's expected value before the pool fee, in base units. */
    public Map<String, Long> byMiner() {
        Map<String, BigInteger> values = new HashMap<>();
        for (BlockWeights period : periods) {
            period.forEach((value, account) -> {
                String owner = owners.get(account);
                if (owner != null) {
                    values.merge(owner, value, BigInteger::add);
                }
            });
        }
        Map<String, Long> amounts = new HashMap<>();
        values.forEach((owner, value) -> amounts.put(owner, EarningsPeriod.toBaseUnits(value)));
        return amounts;
    }
}
