package io.otedama.accounting;

import static io.otedama.operation.Operation.LEDGER_CORRECT;
import static io.otedama.operation.Operation.LEDGER_REVERSE;
import static io.otedama.operation.Operation.LEDGER_VERIFY;
import static io.otedama.operation.Operation.PAYOUT_IGNORE;
import static io.otedama.operation.Operation.PAYOUT_PAID;
import static io.otedama.operation.Operation.PAYOUT_RELEASE;

import io.otedama.chain.Hash256;
import io.otedama.ledger.BlockBook;
import io.otedama.operation.Operation;
import io.otedama.spi.BlockRecord;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The reasons for which the pool stops a coin's payouts by itself, until the operator releases them. Such a hold is journaled
 * as the operator's pause, with a mark before its reason, so every version that knows the pause stops its wallet. The pause
 * exists for paying by other means, whereas this hold stops those too.
 */
public enum SafetyHold {
    SECOND_MAIN_POOL(
            "a second main pool has booked the same regional shares",
            "Stop the copy that should not run, and book what it has paid with %s on the other",
            PAYOUT_PAID),
    LEDGER_DIVERGED(
            "the ledger has differed from the journal", "Stop the pool, run %s, and start it again", LEDGER_VERIFY),
    COINBASES_UNCHECKED("coinbases may have paid the restored balances", "Book what they paid with %s", PAYOUT_PAID),
    CREDITS_DOUBLED(
            "the accounts that the log names may have been credited twice",
            "Hold them, or take that credit back with %s",
            LEDGER_CORRECT);

    /** Stored in journals. */
    private static final String MARK = "[pool] ";

    /** Identifies the hold in journals, so it must never be reworded. */
    private final String reason;

    /** Older cluster nodes compare this text too. It only names the command, so that all holds fit into one record. */
    private final String storedRemedy;

    private final String printedRemedy;

    SafetyHold(String reason, String remedy, Operation operation) {
        this.reason = reason;
        this.storedRemedy = remedy.formatted("`" + String.join(" ", operation.commandWords()) + "`");
        this.printedRemedy = remedy.formatted(operation.command());
    }

    /** Returns the text of the pause that places this hold. It keeps an earlier reason, because one release ends both. */
    public String addedTo(Optional<String> pause) {
        return MARK + reason + ". " + storedRemedy
                + pause.map(earlier -> ". Payouts were already paused"
                                + (earlier.isBlank() ? "" : ": " + earlier.replace(MARK, "")))
                        .orElse("");
    }

    public boolean isIn(Optional<String> pause) {
        return pause.filter(text -> text.startsWith(MARK) && isNamedIn(text)).isPresent();
    }

    /** Returns whether a pause, or a text that quotes one, includes this hold. */
    public boolean isNamedIn(String text) {
        return text.contains(reason);
    }

    /** Describes a pause that the pool has placed; empty for the operator's own. */
    public static Optional<String> describe(Optional<String> pause) {
        return pause.filter(text -> text.startsWith(MARK))
                .map(SafetyHold::withCompleteCommands)
                .map(text -> "on hold until " + PAYOUT_RELEASE.command() + ": " + text.substring(MARK.length()));
    }

    private static String withCompleteCommands(String pause) {
        String text = pause;
        for (SafetyHold hold : values()) {
            text = text.replace(hold.storedRemedy, hold.printedRemedy);
        }
        return text;
    }

    /** Returns why no coinbase, settlement or manual payment may pay a balance now. Call on the ledger's thread. */
    public static Optional<String> whyBalancesWait(Accounting accounting) {
        return describe(accounting.payments().hold())
                .or(accounting.reconciliations()::whyBalancesWait)
                .or(() -> undecidedLosses(accounting).stream()
                        .findFirst()
                        .map(block -> "on hold: mature block " + block.hash() + " has left the chain. Run "
                                + LEDGER_REVERSE.command(block.hash()).with("--reason", "lost-block") + " or "
                                + PAYOUT_IGNORE.command(block.hash()).with("--reason", "lost-block")))
                .map(hold -> "payouts are " + hold);
    }

    /**
     * Like {@link #whyBalancesWait}, and also for an old copy. That one accepts settlements, because the deprecated procedure repeats
     * them while its restore is open, and a repeated total pays nobody twice.
     */
    public static Optional<String> whyPayoutsWait(Accounting accounting) {
        return whyBalancesWait(accounting).or(accounting.reconciliations()::oldCopyHold);
    }

    /** Returns the lost blocks whose credits the operator has neither taken back nor accepted. */
    public static List<BlockBook.Entry> undecidedLosses(Accounting accounting) {
        List<BlockBook.Entry> lost = accounting.blocks().list().stream()
                .filter(block -> block.status() == BlockRecord.Status.LOST)
                .toList();
        Set<Hash256> decided = lost.isEmpty() ? Set.of() : accounting.decidedLosses();
        return lost.stream().filter(block -> !decided.contains(block.hash())).toList();
    }
}
