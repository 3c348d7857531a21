package io.otedama.watch.outcome;

import io.otedama.session.Worker;
import io.otedama.spi.AccountIssue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One problem that a check has found. Immutable.
 *
 * @param detail a sentence for the operator that includes the amount at stake
 * @param atStake in base units
 * @param accounts the issue shown to each affected miner, by account
 * @param degrades false if the problem is only shown to those miners and does not degrade health, because any miner
 *     could cause it at little cost
 */
record Finding(Problem problem, String detail, long atStake, Map<String, AccountIssue> accounts, boolean degrades) {
    /** The maximum number of accounts or workers that a message lists. */
    static final int MAX_NAMED = 5;

    /** Creates a finding about balances, given in base units by account. */
    static Finding ofBalances(Problem problem, String detail, Map<String, Long> amounts) {
        Map<String, AccountIssue> accounts = new HashMap<>();
        amounts.forEach(
                (account, amount) -> accounts.put(account, new AccountIssue(problem.effect(), amount, List.of())));
        String nameList = amounts.isEmpty() ? "" : ": " + namesOfLargest(amounts);
        return new Finding(problem, detail + nameList, total(amounts), accounts, true);
    }

    /**
     * Returns a copy that also notifies the named accounts whose money is in the affected addresses' balances.
     *
     * @param sources base units by named account, which are already part of {@link #atStake}
     */
    Finding alsoShownTo(Map<String, Long> sources) {
        Map<String, AccountIssue> all = new HashMap<>(accounts);
        sources.forEach((name, amount) -> {
            AccountIssue own = accounts.get(name);
            all.put(name, new AccountIssue(problem.effect(), amount + (own == null ? 0 : own.amount()), List.of()));
        });
        return new Finding(problem, detail, atStake, all, degrades);
    }

    /** Returns a copy with another sentence in its detail. What names an account belongs there, because remedies are public. */
    Finding followedBy(String sentence) {
        return new Finding(problem, detail + ". " + sentence, atStake, accounts, degrades);
    }

    /** Creates a finding about work, given as its value in base units by worker. */
    static Finding ofWorkers(Problem problem, String detail, long atStake, Map<Worker, Long> values, boolean degrades) {
        Map<String, Long> byName = new HashMap<>();
        values.forEach((worker, value) -> byName.merge(worker.displayName(), value, Long::sum));
        Map<String, AccountIssue> accounts = new HashMap<>();
        values.keySet().stream().collect(Collectors.groupingBy(Worker::account)).forEach((account, workers) -> {
            long amount = workers.stream().mapToLong(values::get).sum();
            List<String> names = workers.stream()
                    .map(Worker::displayName)
                    .distinct()
                    .sorted()
                    .limit(MAX_NAMED)
                    .toList();
            accounts.put(account, new AccountIssue(problem.effect(), amount, names));
        });
        String nameList = byName.isEmpty() ? "" : "; affected workers: " + namesOfLargest(byName);
        return new Finding(problem, detail + nameList, atStake, accounts, degrades);
    }

    static long total(Map<?, Long> amounts) {
        return amounts.values().stream().mapToLong(Long::longValue).sum();
    }

    private static String namesOfLargest(Map<String, Long> amounts) {
        String names = amounts.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed().thenComparing(Map.Entry.comparingByKey()))
                .limit(MAX_NAMED)
                .map(Map.Entry::getKey)
                .collect(Collectors.joining(", "));
        return amounts.size() > MAX_NAMED ? names + " and " + (amounts.size() - MAX_NAMED) + " more" : names;
    }
}
