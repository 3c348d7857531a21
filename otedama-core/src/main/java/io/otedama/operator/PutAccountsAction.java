package io.otedama.operator;

import io.otedama.account.Account;
import io.otedama.account.AddressChange;
import io.otedama.account.Payout;
import io.otedama.account.RegisteredAccount;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.Customers;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.error.StaleVersionException;
import io.otedama.event.PoolEvent;
import io.otedama.spi.AccountRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates or replaces customer accounts. If one of them is invalid or stale, none is written. Run it on the primary
 * coin's ledger. Its report lists the accounts as they are stored afterwards.
 *
 * @param adopt whether a new account may take over a name that the ledger already knows, and so its balance
 */
public record PutAccountsAction(List<Account> accounts, boolean adopt)
        implements OperatorAction<PutAccountsAction.Report> {
    /** The maximum number of accounts in one action, which occupies the ledger until all are written. */
    public static final int MAX_ACCOUNTS = 10_000;

    /** @param accounts in the order of the request */
    public record Report(List<Result> accounts) {}

    /**
     * @param isChanged false if the stored account already had these settings, so that nothing is written
     * @param changedPayTo see {@link AccountRecord#changedPayTo()}
     */
    public record Result(RegisteredAccount account, boolean isChanged, List<String> changedPayTo) {}

    /** Copies the list and limits its size. */
    public PutAccountsAction {
        if (accounts.size() > MAX_ACCOUNTS) {
            throw new ConfigurationException(
                    "accounts",
                    "lists " + accounts.size() + " accounts",
                    "Store at most " + MAX_ACCOUNTS + " at a time");
        }
        accounts = List.copyOf(accounts);
    }

    @Override
    public String describeArguments() {
        return accounts.size() + " account(s), adopt=" + adopt + ": "
                + accounts.subList(0, Math.min(accounts.size(), 20));
    }

    @Override
    public Report preview(CoinLedger ledger) {
        Customers customers = ledger.customers();
        Plan plan = new Plan(
                ledger.accountScope(),
                customers,
                knownNames(ledger.accountScope()),
                ledger.clock().epochMillis());
        List<Result> results = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (Account account : accounts) {
            Result result = planOrLocateErrors(plan, account, results.size());
            if (!names.add(result.account().name())) {
                throw new ConfigurationException(
                        "accounts", "lists " + result.account().name() + " twice", "List each account once");
            }
            results.add(result);
        }
        return new Report(results);
    }

    @Override
    public Report apply(CoinLedger ledger) {
        Report report = preview(ledger);
        long now = ledger.clock().epochMillis();
        ledger.writeAll(report.accounts().stream()
                .filter(Result::isChanged)
                .map(result -> AccountRecord.of(now, result.account(), result.changedPayTo()))
                .toList());
        report.accounts().stream()
                .flatMap(result -> eventsOf(result, now))
                .forEach(ledger.accountScope().events());
        return report;
    }

    private static Stream<PoolEvent> eventsOf(Result result, long nowMillis) {
        RegisteredAccount account = result.account();
        return result.changedPayTo().stream()
                .map(ticker -> new PoolEvent.PayoutAddressChanged(
                        nowMillis,
                        account.name(),
                        ticker,
                        account.settings().payout(ticker).payTo().stream()
                                .map(Payout.Part::address)
                                .toList(),
                        account.pendingChange(ticker, nowMillis)
                                .map(AddressChange::effectiveMillis)
                                .orElse(nowMillis)));
    }

    private Result planOrLocateErrors(Plan plan, Account account, int index) {
        try {
            return plan.of(account, adopt);
        } catch (ConfigurationException invalid) {
            if (accounts.size() == 1) {
                throw invalid;
            }
            throw new ConfigurationException(invalid.problems().stream()
                    .map(problem -> new ConfigProblem(
                            "accounts[" + index + "]." + problem.key(), problem.problem(), problem.remedy()))
                    .toList());
        }
    }

    /** Returns those of the requested names that any coin's ledger knows. */
    private Set<String> knownNames(AccountScope scope) {
        return scope.coins().stream()
                .flatMap(coin -> coin.gate().ask(this::namesIn).stream())
                .collect(Collectors.toSet());
    }

    private List<String> namesIn(Accounting accounting) {
        return accounts.stream()
                .map(Account::name)
                .filter(name -> accounting.accounts().find(name) >= 0)
                .toList();
    }

    /** Computes the next version of each account. */
    private static final class Plan {
        private final AccountScope scope;
        private final AccountValidation validation;
        private final Customers customers;
        private final Set<String> knownNames;
        private final long nowMillis;
        private final boolean isRestored;

        Plan(AccountScope scope, Customers customers, Set<String> knownNames, long nowMillis) {
            this.scope = scope;
            this.validation = new AccountValidation(scope);
            this.customers = customers;
            this.knownNames = knownNames;
            this.nowMillis = nowMillis;
            this.isRestored = scope.isSuspendedAfterRestore();
        }

        Result of(Account requested, boolean adopt) {
            Optional<String> address = validation.asAddress(requested.name());
            String name = address.orElse(requested.name());
            RegisteredAccount existing = customers.find(name);
            RegisteredAccount stored = existing != null
                    ? existing
                    : new RegisteredAccount(Account.named(name), address.isPresent(), Map.of(), "");
            Account next = validation.validate(requested, stored.settings(), stored.isAddress());
            if (existing != null && next.withVersion(stored.version()).equals(stored.settings())) {
                return new Result(stored, false, List.of());
            }
            if (next.version() != stored.version()) {
                throw new StaleVersionException(name, next.version(), stored.version());
            }
            boolean adopts = existing == null && !stored.isAddress() && knownNames.contains(name);
            if (adopts && !adopt) {
                throw new ConfigurationException(
                        "name",
                        "is already in the ledger, and may have a balance",
                        "Choose another name. If this customer owns those earnings, adopt the name instead");
            }
            boolean hasHistory = existing != null || adopts;
            Map<String, AddressChange> changes = hasHistory
                    ? AddressDelays.after(stored, next, nowMillis, scope.addressDelay(), isRestored)
                    : Map.of();
            return new Result(
                    new RegisteredAccount(
                            next.withVersion(stored.version() + 1), stored.isAddress(), changes, stored.watcherHash()),
                    true,
                    hasHistory ? AddressDelays.changedCoins(stored.settings(), next) : List.of());
        }
    }
}
