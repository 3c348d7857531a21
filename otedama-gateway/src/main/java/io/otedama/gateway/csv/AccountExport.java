package io.otedama.gateway.csv;

import de.siegmar.fastcsv.writer.CsvWriter;
import io.otedama.account.Account;
import io.otedama.account.RegisteredAccount;
import io.otedama.chain.CoinUnit;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Writes accounts as CSV (RFC 4180) that {@link AccountImport} reads. No cell changes its meaning in a spreadsheet of any
 * locale: amounts carry their ticker, and flags are not the truth values that spreadsheets translate.
 */
public final class AccountExport {
    private AccountExport() {}

    /** @param tickers the pool's coins. A coin that it no longer mines has columns too, if an account has settings for it */
    public static String of(Collection<RegisteredAccount> accounts, List<String> tickers) {
        List<Account> all = accounts.stream().map(RegisteredAccount::settings).toList();
        Stream<String> stored = all.stream().flatMap(account -> account.payouts().keySet().stream());
        Map<String, CoinUnit> coins = new LinkedHashMap<>();
        Stream.concat(
                        tickers.stream().map(ticker -> ticker.toUpperCase(Locale.ROOT)),
                        stored.distinct().sorted())
                .forEach(ticker -> coins.put(ticker, AccountCells.unitOf(ticker)));
        StringWriter out = new StringWriter();
        try (CsvWriter csv = CsvWriter.builder().build(out)) {
            csv.writeRecord(cells(Account.named(""), coins).keySet());
            for (Account account : all) {
                List<String> row = new ArrayList<>(cells(account, coins).values());
                row.set(0, SpreadsheetText.escape(account.name()));
                csv.writeRecord(row);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toString();
    }

    /** Returns an account's cells by their headings, the name first. */
    static Map<String, String> cells(Account account, Map<String, CoinUnit> coins) {
        Map<String, String> cells = new LinkedHashMap<>();
        cells.put(AccountField.NAME.heading(), account.name());
        cells.put(AccountField.VERSION.heading(), Long.toString(account.version()));
        cells.put(AccountField.FEE.heading(), AccountNotation.fee(account));
        cells.put(AccountField.SCHEDULE.heading(), AccountNotation.word(account.schedule()));
        cells.put(AccountField.HELD.heading(), account.held() ? "yes" : "no");
        cells.put(AccountField.CLOSED.heading(), account.closed() ? "yes" : "no");
        coins.forEach((ticker, unit) -> {
            Long threshold = account.payout(ticker).threshold();
            cells.put(
                    AccountField.PAY_TO.heading(ticker),
                    AccountNotation.addresses(account.payout(ticker).payTo()));
            cells.put(
                    AccountField.THRESHOLD.heading(ticker),
                    threshold == null
                            ? AccountNotation.POOL
                            : unit.format(threshold) + " " + CoinUnit.symbolOf(ticker));
        });
        return cells;
    }
}
