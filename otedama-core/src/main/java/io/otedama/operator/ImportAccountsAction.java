package io.otedama.operator;

import io.otedama.account.Account;
import io.otedama.account.RegisteredAccount;
import io.otedama.activity.Details;
import io.otedama.chain.Network;
import io.otedama.chain.SavedText;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.error.StaleVersionException;
import io.otedama.ledger.AccountTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Creates and edits many accounts, each under the rules of a single change. If one row is rejected, nothing is written.
 * A row that equals its stored account is skipped whatever its version, so an interrupted import can be repeated. Run it
 * on the primary coin's ledger.
 *
 * <p>Rejected rows are reported in one {@link ConfigurationException}, with keys such as {@code 12:fee}: the row's line,
 * and the account's field.
 *
 * @param maxListed how many changes the report lists
 * @param byOperator false for a sign-up service, which cannot lift the operator's holds
 */
public record ImportAccountsAction(List<Row> rows, int maxListed, boolean byOperator)
        implements OperatorAction<ImportAccountsAction.Report> {
    /**
     * The change of one account.
     *
     * @param line identifies the row in reports and errors
     * @param version the stored version that the row replaces; 0 for a new account
     * @param adopt whether a new account may take over a name that the ledger already knows
     * @param edits one for each coin that the row mentions
     */
    public record Row(long line, String name, long version, boolean adopt, List<AccountEdit> edits) {}

    /**
     * @param addressChanges the number of accounts whose payout addresses change, not counting new ones without a balance
     * @param changes those that need the most attention first: address changes, other edits, then new accounts
     */
    public record Report(int created, int changed, int unchanged, int addressChanges, List<Change> changes) {}

    /** @param before null for a new account */
    public record Change(long line, @Nullable Account before, AccountOutcome after) {}

    /** Creates the operator's action. */
    public ImportAccountsAction(List<Row> rows, int maxListed) {
        this(rows, maxListed, true);
    }

    /** Copies the list. */
    public ImportAccountsAction {
        rows = List.copyOf(rows);
    }

    @Override
    public String describeArguments(Network chain) {
        return "rows=" + rows.size();
    }

    @Override
    public String describeResult(Report report) {
        int count = report.created() + report.changed();
        List<String> names = report.changes().stream()
                .map(change -> change.after().account().name())
                .toList();
        return report.created() + " accounts created, " + report.changed() + " changed, " + report.addressChanges()
                + " with other payout addresses" + (names.isEmpty() ? "" : ": " + Details.list(names, count));
    }

    @Override
    public Report preview(CoinLedger ledger) {
        return report(plan(ledger));
    }

    @Override
    public Report apply(CoinLedger ledger) {
        List<Change> changes = plan(ledger);
        AccountChanges.write(ledger, changes.stream().map(Change::after).toList());
        return report(changes);
    }

    private List<Change> plan(CoinLedger ledger) {
        AccountChanges rules =
                new AccountChanges(ledger, rows.stream().map(Row::name).toList());
        Map<String, Long> lineByName = new HashMap<>();
        List<Change> changes = new ArrayList<>();
        List<ConfigProblem> problems = new ArrayList<>();
        for (int i = 0; i < rows.size() && problems.size() < SavedText.MAX_PROBLEMS; i++) {
            Row row = rows.get(i);
            try {
                RegisteredAccount stored = rules.stored(row.name());
                Long earlier = lineByName.putIfAbsent(stored.name(), row.line());
                if (earlier != null) {
                    throw new ConfigurationException(
                            "name", "is the same account as in line " + earlier, "List each account once");
                }
                AccountOutcome result = plan(rules, stored, row);
                if (result.isChanged()) {
                    changes.add(new Change(row.line(), stored.version() == 0 ? null : stored.settings(), result));
                }
            } catch (ConfigurationException e) {
                e.problems()
                        .forEach(found -> problems.add(
                                new ConfigProblem(row.line() + ":" + found.key(), found.problem(), found.remedy())));
            }
        }
        if (!problems.isEmpty()) {
            throw new ConfigurationException(problems);
        }
        return changes;
    }

    private AccountOutcome plan(AccountChanges rules, RegisteredAccount stored, Row row) {
        if (rules.needsAdoption(stored) && !row.adopt() && !AccountTable.isOwn(stored.name())) {
            throw new ConfigurationException(
                    "name",
                    "'" + row.name() + "' is already in the ledger, and may have a balance",
                    "Choose another name. If this customer owns those earnings, add a column adopt, with yes in this row");
        }
        Account edited = stored.settings().withVersion(row.version());
        for (AccountEdit edit : row.edits()) {
            edited = edit.applyTo(edited);
        }
        try {
            boolean setsHold = row.edits().stream().anyMatch(edit -> edit.held() != null);
            return rules.plan(stored, edited, row.adopt(), byOperator && setsHold);
        } catch (StaleVersionException e) {
            throw stale(row, e.currentVersion());
        }
    }

    private static ConfigurationException stale(Row row, long current) {
        if (current == 0) {
            return new ConfigurationException(
                    "name",
                    "'" + row.name() + "' is no account, but the row has version " + row.version(),
                    "Check that the spreadsheet has not changed the name. To create the account, leave its version empty");
        }
        if (row.version() == 0) {
            return new ConfigurationException(
                    "name",
                    "'" + row.name() + "' already exists with other settings",
                    "Choose another name. To change that account, edit its row in an export, which has its version");
        }
        return new ConfigurationException(
                "version",
                "is " + row.version() + ", but the account is now at version " + current,
                "Export the accounts again, and repeat your change in the new file");
    }

    private Report report(List<Change> changes) {
        int created =
                (int) changes.stream().filter(change -> change.before() == null).count();
        return new Report(
                created,
                changes.size() - created,
                rows.size() - changes.size(),
                (int) changes.stream()
                        .filter(ImportAccountsAction::changesAddresses)
                        .count(),
                changes.stream()
                        .sorted(Comparator.comparing((Change change) -> !changesAddresses(change))
                                .thenComparing(change -> change.before() == null))
                        .limit(maxListed)
                        .toList());
    }

    private static boolean changesAddresses(Change change) {
        return !change.after().changedPayTo().isEmpty();
    }
}
