package io.otedama.examples.data;

import io.otedama.LedgerAudit;
import io.otedama.OfflineCoin;
import io.otedama.OfflineLedger;
import io.otedama.StoreAudit;
import io.otedama.error.StoreException;
import io.otedama.examples.console.CommandOutput;
import io.otedama.examples.console.ExitCode;
import io.otedama.examples.console.Json;
import io.otedama.examples.store.CoinStore;
import io.otedama.examples.store.StoreOption;
import io.otedama.storage.journal.JournalReader;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Whether the books are what the journal says they were, and the store what the books say. */
@Command(
        name = "verify",
        description =
                "Recomputes every balance from the first record on and compares it with each snapshot, in the journal"
                        + " and beside it, and with the query store, which may be behind the journal. Without --coin also the"
                        + " books of each coin that is or was mined along.",
        footer = {
            "",
            "Where the oldest records were deleted, it begins with the oldest good snapshot and says so. Exit code 0"
                    + " when all is equal, 1 with the first difference, 2 when the journal, a snapshot or the store cannot"
                    + " be read.",
            "",
            "A line 'late:' names a block that the journal heard of late. wrong-moment: it is shared by the shares and"
                    + " terms of that later moment. split-forgotten: what its coinbase has paid may be owed once more."
                    + " not-shared: its reward is in pool:rounding. 'ledger explain' shows it, 'ledger correct' mends it."
        })
public final class LedgerVerifyCommand extends LedgerDataCommand {
    @Mixin
    private final StoreOption option = new StoreOption();

    private final Set<String> notes = new HashSet<>();
    private CoinVerdict asked = new CoinVerdict(null, null, null);
    private @Nullable String trouble;
    private boolean isIncomplete;

    public LedgerVerifyCommand(CommandOutput output) {
        super(output);
    }

    /** Books of several coins have the same to say of their snapshots. */
    private void note(String text) {
        if (notes.add(text)) {
            output.note(text);
        }
    }

    @Override
    protected OfflineLedger recompute(JournalReader journal, ReplayProgress progress) {
        StoreToCompare store = StoreToCompare.of(option.in(data()).ofCoin(coin()), journal, output);
        LedgerAudit done =
                LedgerAudit.run(ofCoin(journal), snapshotsOfCoin(), store.audit(), progress::show, this::note);
        asked = store.verdict(done);
        trouble = store.trouble();
        return done.ledger();
    }

    @Override
    protected int ask(JournalReader journal, OfflineLedger ledger) {
        if (trouble != null) {
            output.note("otedama-pool: " + trouble);
            return ExitCode.UNREADABLE;
        }
        if (asked.difference() != null) {
            return differs(asked.difference());
        }
        Map<String, CoinVerdict> merged = coin().isOwn() ? merged(journal) : Map.of();
        if (isJson()) {
            Map<String, Object> all = asked.object();
            if (!merged.isEmpty()) {
                all.put(
                        "merged",
                        merged.entrySet().stream()
                                .map(LedgerVerifyCommand::object)
                                .toList());
            }
            output.contract(Json.line(all));
        } else {
            output.contract("ledger: equal " + asked.text());
            merged.forEach((chain, verdict) -> output.contract(
                    "merged: " + (verdict.isEqual() ? "equal" : "differs") + " chain=" + chain + " " + verdict.text()));
            asked.lateLines("").forEach(output::contract);
            merged.forEach((chain, verdict) -> verdict.lateLines(chain).forEach(output::contract));
        }
        if (!merged.values().stream().allMatch(CoinVerdict::isEqual)) {
            return ExitCode.DIFFERS;
        }
        return isIncomplete || !asked.isReadable() ? ExitCode.UNREADABLE : ExitCode.OK;
    }

    private static Map<String, Object> object(Map.Entry<String, CoinVerdict> merged) {
        Map<String, Object> all = merged.getValue().object();
        all.put("chain", merged.getKey());
        return all;
    }

    private Map<String, CoinVerdict> merged(JournalReader journal) {
        Map<String, CoinVerdict> all = new TreeMap<>();
        List<OfflineCoin> coins = OfflineCoin.all(journal, snapshots(), chain -> {
            isIncomplete = true;
            note("the books of " + chain + " cannot be recomputed: the definition of that chain is missing");
        });
        CoinStore stores = option.in(data());
        for (OfflineCoin coin : coins) {
            try (ReplayProgress progress = new ReplayProgress(output, journal.lastSequence())) {
                StoreToCompare store = StoreToCompare.of(stores.ofCoin(coin), journal, output);
                LedgerAudit its = LedgerAudit.run(
                        coin.journal(journal), coin.snapshots(snapshots()), store.audit(), progress::show, this::note);
                if (store.trouble() != null) {
                    isIncomplete = true;
                    note("otedama-pool: " + store.trouble());
                }
                all.put(coin.chain(), store.verdict(its));
            } catch (IllegalStateException | ArithmeticException e) {
                all.put(coin.chain(), new CoinVerdict(null, null, String.valueOf(e.getMessage())));
            }
        }
        return all;
    }

    @Override
    protected int differs(String difference) {
        CoinVerdict verdict = new CoinVerdict(null, null, difference);
        output.contract(isJson() ? Json.line(verdict.object()) : "ledger: differs " + verdict.text());
        return ExitCode.DIFFERS;
    }

    /**
     * What a data directory's store has, to be compared while its journal is read.
     *
     * @param audit null without a store, or when it cannot be compared
     * @param trouble why the store cannot be read
     */
    private record StoreToCompare(
            @Nullable StoreAudit audit, @Nullable String trouble) {
        /**
         * @param store may be missing
         */
        static StoreToCompare of(CoinStore store, JournalReader journal, CommandOutput output) {
            try {
                if (!store.exists()) {
                    return new StoreToCompare(null, null);
                }
                if (journal.firstSequence() != 1) {
                    output.note("the store is not compared: the journal begins at record " + journal.firstSequence()
                            + ", what was before it was deleted as the settings say");
                    return new StoreToCompare(null, null);
                }
                return new StoreToCompare(store.read(), null);
            } catch (StoreException e) {
                return new StoreToCompare(null, e.getMessage());
            }
        }

        CoinVerdict verdict(LedgerAudit done) {
            String difference =
                    done.storeDifference().map(first -> "store " + first).orElse(null);
            return new CoinVerdict(
                    difference == null ? done : null, audit == null ? null : audit.sequence(), difference);
        }
    }
}
