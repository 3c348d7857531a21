package io.otedama.pool.data;

import io.otedama.OfflineLedger;
import io.otedama.OfflineStatements;
import io.otedama.StoreProjector;
import io.otedama.chain.CoinUnit;
import io.otedama.error.ConfigurationException;
import io.otedama.error.StoreException;
import io.otedama.gateway.view.StatementCsv;
import io.otedama.gateway.view.StatementView;
import io.otedama.internal.Timeline;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.TextTable;
import io.otedama.pool.store.CoinStore;
import io.otedama.pool.store.StoreOption;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.PoolClock;
import io.otedama.spi.Statement;
import io.otedama.spi.StoredWork;
import io.otedama.storage.journal.JournalReader;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code ledger statement} command: every change of one account's unpaid balance in a period. */
@Command(
        name = "statement",
        description =
                "Prints an account's statement: opening balance, credits, corrections, payments and closing balance.",
        footer = {
            "",
            "The balance is the amount that 'ledger show' lists as 'payable': block rewards are added"
                    + " once they are mature, and payments are deducted once they are confirmed. Tables and --csv"
                    + " are in coins; --json is in base units.",
            "",
            "Example:  ledger statement ADDRESS --from 2026-01-01 --to 2026-01-31 --csv"
        })
public final class LedgerStatementCommand extends LedgerDataCommand {
    /** A busy pool writes its shares to the query store only every few seconds, however many they are. */
    private static final long MAX_STORE_LAG_MS = 60_000;

    @Parameters(
            index = "0",
            paramLabel = "ADDRESS",
            description = "A miner's address, a customer's name, or an account such as pool:fee.")
    private String address = "";

    @Option(
            names = "--from",
            paramLabel = "DATE",
            description = "First day (YYYY-MM-DD, UTC), an ISO 8601 time or Unix milliseconds. Default: the beginning.")
    private @Nullable String from;

    @Option(names = "--to", paramLabel = "DATE", description = "Last day, in the same forms. Default: now.")
    private @Nullable String to;

    @Option(names = "--csv", description = "Prints CSV for a spreadsheet.")
    private boolean csv;

    @Mixin
    private final StoreOption store = new StoreOption();

    @Override
    protected int execute(JournalReader journal) {
        if (csv && isJson()) {
            throw new ConfigurationException("--csv", "cannot be combined with --json", "Use one of them");
        }
        long start = from == null ? 0 : parseTime("--from", from);
        long end = to == null
                ? StoredWork.hourOf(PoolClock.system().epochMillis()) + StoredWork.HOUR_MILLIS
                : parseTime("--to", to);
        if (end < start) {
            throw new ConfigurationException(
                    "--from", "is after the end of the period", "Give an earlier date, or a later --to");
        }
        OfflineLedger ledger = loadLedger(journal);
        String account = ledger.balance(canonicalAccount(ledger, address.strip()))
                .orElseThrow(() -> new ConfigurationException(
                        "ADDRESS",
                        "there is no account " + address,
                        "Copy it from 'ledger show'; a merged coin needs --coin"))
                .account();
        Statement statement = readFromStore(journal, ledger.sequence(), account, start, end)
                .or(() -> OfflineStatements.replay(
                        coin().journal(journal), coin().snapshots(snapshots()), account, start, end, progress(journal)))
                .orElseThrow();
        if (!statement.complete()) {
            output().note("the statement starts later than requested: older journal records were deleted");
        }
        String ticker =
                coin().network(ledger).map(chain -> chain.rules().ticker()).orElse("");
        StatementView view = StatementView.of(statement, ledger.historyGaps(), ticker, true);
        view.gaps().forEach(gap -> output().note(gap.describe()));
        print(view);
        return ExitCode.OK;
    }

    private static long parseTime(String option, String text) {
        try {
            return StatementView.parseTime(text, option.equals("--to"));
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(option, String.valueOf(e.getMessage()), "Write the date as YYYY-MM-DD");
        }
    }

    /**
     * Reads the statement from the query store if possible. That avoids replaying the whole journal, and the store
     * still has the lines of deleted records.
     */
    private Optional<Statement> readFromStore(
            JournalReader journal, long sequence, String account, long start, long end) {
        CoinStore coinStore = store.resolve(location()).ofCoin(coin());
        try {
            return !coinStore.exists()
                    ? Optional.empty()
                    : coinStore.query(query -> isCurrent(query.position().sequence(), journal, sequence)
                            ? query.statement(account, start, end)
                                    .filter(found -> found.complete() || journal.firstSequence() > 1)
                            : Optional.empty());
        } catch (StoreException | IllegalArgumentException e) {
            output().note("replaying the journal instead of using the query store: " + e.getMessage());
            return Optional.empty();
        }
    }

    /**
     * Returns whether the store is up to date. The store of a running pool is always slightly behind or ahead of what
     * this command has read, which is tolerated.
     */
    private boolean isCurrent(long storeSequence, JournalReader journal, long journalSequence) {
        return storeSequence == journalSequence
                || (isInUse()
                        && (journalSequence - storeSequence < StoreProjector.MAX_BATCH_RECORDS
                                || isRecent(journal, storeSequence + 1)));
    }

    private static boolean isRecent(JournalReader journal, long sequence) {
        if (sequence < journal.firstSequence()) {
            return false;
        }
        try (JournalCursor records = journal.readFrom(sequence)) {
            return records.next()
                    && Timeline.current().epochMillis() - records.record().epochMillis() < MAX_STORE_LAG_MS;
        }
    }

    private void print(StatementView statement) {
        if (isJson()) {
            output().json(statement);
        } else if (csv) {
            output().out().print(StatementCsv.of(statement));
            output().out().flush();
        } else {
            printTable(statement);
        }
    }

    private void printTable(StatementView statement) {
        CoinUnit unit = CoinUnit.ofTicker(statement.ticker());
        TextTable lines = new TextTable("time", ">amount", ">balance", "description", "reference");
        for (StatementView.Item item : statement.items()) {
            lines.row(
                    Instant.ofEpochSecond(item.at() / 1_000),
                    unit.format(item.amount()),
                    unit.format(item.balance()),
                    item.description() + (item.reason() == null ? "" : ": " + item.reason()),
                    item.reference());
        }
        output().table(lines);
        output().printResult("");
        TextTable totals = new TextTable(statement.account(), ">" + statement.ticker());
        totals.row("opening balance", unit.format(statement.opening()));
        totals.row("credits", unit.format(statement.credits()));
        totals.row("corrections", unit.format(statement.corrections()));
        totals.row("payments", unit.format(statement.payments()));
        totals.row("closing balance", unit.format(statement.closing()));
        output().table(totals);
        output().printResult("period: from=" + Instant.ofEpochMilli(statement.from()) + " to="
                + Instant.ofEpochMilli(statement.to()));
    }
}
