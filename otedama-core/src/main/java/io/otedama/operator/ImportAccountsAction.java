package io.otedama.operator;

import io.otedama.account.Account;
import io.otedama.account.RegisteredAccount;
import io.otedama.activity.Details;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.chain.SavedText;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.error.StaleVersionException;
import io.otedama.ledger.AccountTable;
import io.otedama.operation.Operation;
import io.otedama.operation.Reload;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Creates and edits many accounts, each under the rules of a single change. If one row is rejected, nothing is written.
 * A row that equals its stored account is skipped whatever its version, so an interrupted import can be repeated. Run it
 * on the primary coin's ledger, unless its rows have only the opening balances of a merge-mined coin.
 *
 * <p>Opening balances are in the ledger's coin. They follow the accounts, and take effect together.
 *
 * <p>Rejected rows are reported in one {@link ConfigurationException}, with keys such as {@code 12:fee}: the row's line,
 * and the account's field.
 *
 * @param maxListed how many changes the report lists
 * @param byOperator false for a sign-up service, which can neither lift the operator's holds nor credit balances
 */
public record ImportAccountsAction(List<Row> rows, int maxListed, boolean byOperator)
        implements OperatorAction<ImportAccountsAction.Report> {
    /**
     * The change of one account.
     *
     * @param line identifies the row in reports and errors
     * @param version the stored version that the row replaces; 0 for a new account
     * @param adopt whether a new account may take over a name that the ledger already knows
     * @param edits one for each coin that the row mentions. Without any, the account must exist
     * @param openingBalance in base units; null if the row states none
     */
    public record Row(
            long line,
            String name,
            long version,
            boolean adopt,
            List<AccountEdit> edits,
            @Nullable Long openingBalance) {}

    /**
     * @param addressChanges the number of accounts whose payout addresses change, not counting new ones without a balance
     * @param changes those that need the most attention first: address changes, other edits, then new accounts
     * @param warnings what the operator must still do, as sentences without a full stop
     */
    public record Report(
            int created,
            int changed,
            int unchanged,
            int addressChanges,
            List<Change> changes,
            OpeningTotals openingBalances,
            List<String> warnings) {}

    /**
     * @param before null for a new account
     * @param openingBalance the base units that this import credits
     */
    public record Change(long line, @Nullable Account before, AccountOutcome after, long openingBalance) {}

    /** Creates the operator's action. */
    public ImportAccountsAction(List<Row> rows, int maxListed) {
        this(rows, maxListed, true);
    }

    /** Copies the list. */
    public ImportAccountsAction {
        rows = List.copyOf(rows);
    }

    @Override
    public Operation operation() {
        return Operation.ACCOUNT_IMPORT;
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
                + " with other payout addresses" + describe(report.openingBalances())
                + (names.isEmpty() ? "" : ": " + Details.list(names, count));
    }

    private static String describe(OpeningTotals balances) {
        return balances.credited() == 0
                ? ""
                : ", " + balances.credited() + " with opening balances of "
                        + new CoinUnit(balances.decimals()).format(balances.total(), balances.ticker());
    }

    @Override
    public Report preview(CoinLedger ledger) {
        OpeningCredits credits = new OpeningCredits(ledger);
        List<Change> changes = plan(ledger, credits);
        return report(ledger, changes, credits, FeeWarnings.of(ledger, outcomes(changes)));
    }

    @Override
    public Report apply(CoinLedger ledger) {
        OpeningCredits credits = new OpeningCredits(ledger);
        List<Change> changes = plan(ledger, credits);
        List<String> feeWarnings = FeeWarnings.of(ledger, outcomes(changes));
        FeeWarnings.log(ledger, feeWarnings);
        AccountChanges.write(ledger, outcomes(changes));
        credits.write();
        return report(ledger, changes, credits, feeWarnings);
    }

    private static List<AccountOutcome> outcomes(List<Change> changes) {
        return changes.stream().map(Change::after).toList();
    }

    private List<Change> plan(CoinLedger ledger, OpeningCredits credits) {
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
                if (row.openingBalance() != null) {
                    credits.add(row.line(), result.account(), row.openingBalance());
                }
                changes.add(new Change(row.line(), stored.version() == 0 ? null : stored.settings(), result, 0));
            } catch (ConfigurationException e) {
                e.problems()
                        .forEach(found -> problems.add(
                                new ConfigProblem(row.line() + ":" + found.key(), found.problem(), found.remedy())));
            }
        }
        problems.addAll(credits.compareWithLedger(Math.max(0, SavedText.MAX_PROBLEMS - problems.size())));
        if (!problems.isEmpty()) {
            throw new ConfigurationException(problems);
        }
        credits.requireCover();
        return changes.stream()
                .map(change -> new Change(
                        change.line(),
                        change.before(),
                        change.after(),
                        credits.amountOf(change.after().account().name())))
                .filter(change -> change.after().isChanged() || change.openingBalance() > 0)
                .toList();
    }

    private AccountOutcome plan(AccountChanges rules, RegisteredAccount stored, Row row) {
        if (row.openingBalance() != null && !byOperator) {
            throw new ConfigurationException(
                    OpeningCredits.FIELD, "needs admin:write", "Remove the column, or use the operator's key");
        }
        if (row.edits().isEmpty()) {
            if (stored.version() == 0) {
                throw new ConfigurationException("name", "is no account", "Import the accounts first");
            }
            return new AccountOutcome(stored, false, List.of());
        }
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
                    "Delete the row if it is for that customer, or else choose another name. To change the account, edit"
                            + " its row in an export, which has its version");
        }
        return new ConfigurationException(
                "version",
                "is " + row.version() + ", but the account is now at version " + current,
                "Export the accounts again, and repeat your change in the new file");
    }

    private Report report(CoinLedger ledger, List<Change> changes, OpeningCredits credits, List<String> feeWarnings) {
        List<String> warnings = new ArrayList<>(credits.warnings());
        if (byOperator) { // A sign-up service may read nothing of the ledger.
            warnings.addAll(feeWarnings);
        }
        if (ledger.accountScope().rejectsNames()
                && changes.stream()
                        .anyMatch(change -> change.before() == null
                                && !change.after().account().isAddress())) {
            warnings.add("Miners cannot log in with these names, unless an authenticator of your own admits them. Set"
                    + " accounts.logins to names or both, and " + Reload.advice());
        }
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
                        .toList(),
                credits.summary(),
                warnings);
    }

    private static boolean changesAddresses(Change change) {
        return !change.after().changedPayTo().isEmpty();
    }
}
