package io.otedama.operator;

import io.otedama.account.Account;
import io.otedama.activity.Details;
import io.otedama.chain.Network;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.operation.Operation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Creates or replaces customer accounts. If one of them is invalid or stale, none is written. Run it on the primary
 * coin's ledger. Its report lists the accounts as they are stored afterwards.
 *
 * @param adopt whether a new account may take over a name that the ledger already knows, and so its balance
 * @param operatorSetsHold whether {@code held} is the operator's decision. Only that lifts the operator's hold, and it takes
 *     over a sign-up service's
 */
public record PutAccountsAction(List<Account> accounts, boolean adopt, boolean operatorSetsHold)
        implements OperatorAction<PutAccountsAction.Report> {
    /** The maximum number of accounts in one action, which occupies the ledger until all are written. */
    public static final int MAX_ACCOUNTS = 10_000;

    /** @param accounts in the order of the request */
    public record Report(List<AccountOutcome> accounts) {}

    /** Creates the operator's action. */
    public PutAccountsAction(List<Account> accounts, boolean adopt) {
        this(accounts, adopt, true);
    }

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
    public Operation operation() {
        return Operation.ACCOUNT_CREATE;
    }

    @Override
    public String describeArguments(Network chain) {
        return (adopt ? "adopt " : "") + Details.list(accounts, AccountDetails::of);
    }

    @Override
    public Report preview(CoinLedger ledger) {
        AccountChanges plan =
                new AccountChanges(ledger, accounts.stream().map(Account::name).toList());
        List<AccountOutcome> results = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (Account account : accounts) {
            AccountOutcome result = planOrLocateErrors(plan, account, results.size());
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
        FeeWarnings.log(ledger, FeeWarnings.of(ledger, report.accounts()));
        AccountChanges.write(ledger, report.accounts());
        return report;
    }

    private AccountOutcome planOrLocateErrors(AccountChanges plan, Account account, int index) {
        try {
            return plan.plan(account, adopt, operatorSetsHold);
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
}
