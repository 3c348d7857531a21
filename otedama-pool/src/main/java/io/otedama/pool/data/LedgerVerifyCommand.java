package io.otedama.pool.data;

import io.otedama.LedgerAudit;
import io.otedama.OfflineCoin;
import io.otedama.StoreAudit;
import io.otedama.error.StoreException;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.Json;
import io.otedama.pool.data.text.CoinVerdict;
import io.otedama.pool.store.CoinStore;
import io.otedama.pool.store.StoreOption;
import io.otedama.storage.journal.JournalReader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * The {@code ledger verify} command: replays the journal and compares the result with the snapshots and the query
 * store.
 */
@Command(
        name = "verify",
        description = "Replays the whole journal and compares the balances with the stored digests, the snapshots"
                + " and the query store, which may lag behind. Without --coin it also verifies every"
                + " merge-mined coin.",
        footer = {
            "",
            "If old records were deleted, it starts from the oldest valid snapshot and says so. Exit code"
                    + " 0 if everything matches, 1 at the first difference, 2 if the journal, a snapshot or the"
                    + " store cannot be read.",
            "",
            "A 'late:' line names a block that was recorded late and whose reward may have been divided"
                    + " incorrectly, for one of three reasons. 'wrong-moment' means that the reward was divided"
                    + " using the shares and payout scheme of the time when the block was recorded, not when it was"
                    + " found. 'split-forgotten' means that the ledger no longer knew whom the block's coinbase had"
                    + " paid, so those miners may have been credited again. 'not-shared' means that the reward went"
                    + " to the account pool:rounding instead of to miners. Inspect the block with 'ledger explain'"
                    + " and fix the balances with 'ledger correct'."
        })
public final class LedgerVerifyCommand extends LedgerDataCommand {
    @Mixin
    private final StoreOption storeOption = new StoreOption();

    private final Set<String> printedNotes = new HashSet<>();
    private boolean isIncomplete;

    /** Prints a message once; the ledgers of several coins produce the same messages about their snapshots. */
    private void note(String text) {
        if (printedNotes.add(text)) {
            output().note(text);
        }
    }

    private CoinVerdict audit(OfflineCoin coin, JournalReader journal) {
        StoreAudit store = readStore(coin, journal);
        LedgerAudit audit = LedgerAudit.run(
                coin.journal(journal), coin.snapshots(snapshots()), store, progress(journal), this::note);
        return CoinVerdict.of(audit, store);
    }

    /** Reads the coin's query store; null if there is none or it cannot be compared. */
    private @Nullable StoreAudit readStore(OfflineCoin coin, JournalReader journal) {
        try {
            CoinStore store = storeOption.resolve(location()).ofCoin(coin);
            if (!store.exists()) {
                return null;
            }
            if (journal.firstSequence() == 1) {
                return store.read();
            }
            note("the store is not compared: the journal begins at record " + journal.firstSequence()
                    + ", because older records were pruned as configured");
        } catch (StoreException e) {
            isIncomplete = true;
            note("otedama: " + e.getMessage());
        }
        return null;
    }

    @Override
    protected boolean needsBalances() {
        return false;
    }

    @Override
    protected int execute(JournalReader journal) {
        CoinVerdict selected = audit(coin(), journal);
        if (isIncomplete) {
            return ExitCode.UNREADABLE;
        }
        String difference = selected.difference();
        return difference == null ? show(selected, journal) : reportMismatch(difference);
    }

    /**
     * Prints the results. Scripts rely on one "ledger:" line for the selected coin, and one "merged:" line for each
     * merge-mined coin in its journal.
     */
    private int show(CoinVerdict selected, JournalReader journal) {
        Map<String, CoinVerdict> merged = auditMergedCoins(journal);
        if (isJson()) {
            Map<String, Object> all = selected.toJsonFields();
            List<Map<String, Object>> mergedEntries = new ArrayList<>();
            merged.forEach((chain, verdict) -> {
                Map<String, Object> entry = verdict.toJsonFields();
                entry.put("chain", chain);
                mergedEntries.add(entry);
            });
            if (!mergedEntries.isEmpty()) {
                all.put("merged", mergedEntries);
            }
            output().json(all);
        } else {
            output().printResult("ledger: equal " + selected.text());
            merged.forEach((chain, verdict) -> output().printResult("merged: "
                    + (verdict.isEqual() ? "equal" : "differs") + " chain=" + chain + " " + verdict.text()));
            selected.lateLines("").forEach(output()::printResult);
            merged.forEach((chain, verdict) -> verdict.lateLines(chain).forEach(output()::printResult));
        }
        if (!merged.values().stream().allMatch(CoinVerdict::isEqual)) {
            return ExitCode.LEDGER_MISMATCH;
        }
        return isIncomplete || !selected.isReadable() ? ExitCode.UNREADABLE : ExitCode.OK;
    }

    private Map<String, CoinVerdict> auditMergedCoins(JournalReader journal) {
        Map<String, CoinVerdict> all = new TreeMap<>();
        List<OfflineCoin> coins = OfflineCoin.all(coin().journal(journal), coin().snapshots(snapshots()), chain -> {
            isIncomplete = true;
            note("the ledger of " + chain + " cannot be recomputed: the definition of that chain is missing");
        });
        for (OfflineCoin coin : coins) {
            try {
                all.put(coin.chain(), audit(coin, journal));
            } catch (IllegalStateException | ArithmeticException e) {
                all.put(coin.chain(), CoinVerdict.differs(String.valueOf(e.getMessage())));
            }
        }
        return all;
    }

    @Override
    protected int reportMismatch(String difference) {
        CoinVerdict verdict = CoinVerdict.differs(difference);
        output().printResult(isJson() ? Json.line(verdict.toJsonFields()) : "ledger: differs " + verdict.text());
        return ExitCode.LEDGER_MISMATCH;
    }
}
