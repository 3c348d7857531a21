package io.otedama.gateway.csv;

import io.otedama.account.Account;
import io.otedama.account.AddressChange;
import io.otedama.account.RegisteredAccount;
import io.otedama.chain.CoinUnit;
import io.otedama.operator.ImportAccountsAction;
import io.otedama.operator.OpeningTotals;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What an import changes, in the notation of its file. The API returns it, and the command prints it.
 *
 * @see ImportAccountsAction.Report
 */
public record ImportSummary(
        int created,
        int changed,
        int unchanged,
        int addressChanges,
        List<Change> changes,
        OpeningTotals openingBalances,
        List<String> warnings) {
    /**
     * The change of one account.
     *
     * @param settings those that change; for a new account, those that are not the default
     * @param delayedUntil the end of each address delay that this change starts, in epoch milliseconds by ticker
     */
    public record Change(
            long line, String name, boolean created, List<Setting> settings, Map<String, Long> delayedUntil) {}

    /** @param before null for a new account, and for an opening balance */
    public record Setting(String column, @Nullable String before, String after) {}

    static ImportSummary of(ImportAccountsAction.Report report, List<String> fileWarnings) {
        Map<String, CoinUnit> units = new HashMap<>();
        return new ImportSummary(
                report.created(),
                report.changed(),
                report.unchanged(),
                report.addressChanges(),
                report.changes().stream()
                        .map(change -> describe(
                                change,
                                report.openingBalances().ticker(),
                                ticker -> units.computeIfAbsent(ticker, AccountCells::unitOf)))
                        .toList(),
                report.openingBalances(),
                Stream.concat(fileWarnings.stream(), report.warnings().stream()).toList());
    }

    private static Change describe(
            ImportAccountsAction.Change change, String balanceTicker, Function<String, CoinUnit> units) {
        RegisteredAccount account = change.after().account();
        boolean isNew = change.before() == null;
        Account before = Objects.requireNonNullElse(change.before(), Account.named(account.name()));
        Map<String, CoinUnit> coins = new TreeMap<>();
        Stream.of(before, account.settings())
                .flatMap(settings -> settings.payouts().keySet().stream())
                .forEach(ticker -> coins.put(ticker, units.apply(ticker)));
        Map<String, String> previous = AccountExport.cells(before.withVersion(account.version()), coins);
        List<Setting> settings = AccountExport.cells(account.settings(), coins).entrySet().stream()
                .filter(cell -> !cell.getValue().equals(previous.get(cell.getKey())))
                .map(cell -> new Setting(cell.getKey(), isNew ? null : previous.get(cell.getKey()), cell.getValue()))
                .toList();
        if (!isNew && settings.isEmpty() && before.held() && change.after().isChanged()) {
            settings = List.of(new Setting(AccountField.HELD.heading(), "by a sign-up key", "by the operator"));
        }
        if (change.openingBalance() > 0) {
            Setting balance = new Setting(
                    AccountField.OPENING_BALANCE.heading(balanceTicker),
                    null,
                    units.apply(balanceTicker).format(change.openingBalance()) + " "
                            + CoinUnit.symbolOf(balanceTicker));
            settings = Stream.concat(settings.stream(), Stream.of(balance)).toList();
        }
        Map<String, Long> delays = new TreeMap<>();
        for (String ticker : change.after().changedPayTo()) {
            AddressChange delay = account.addressChanges().get(ticker);
            if (delay != null) {
                delays.put(ticker, delay.effectiveMillis());
            }
        }
        return new Change(change.line(), account.name(), isNew, settings, delays);
    }
}
