package io.otedama.accounting;

import static io.otedama.operation.Operation.LEDGER_CORRECT;
import static io.otedama.operation.Operation.LEDGER_REVERSE;
import static io.otedama.operation.Operation.LEDGER_VERIFY;
import static io.otedama.operation.Operation.PAYOUT_IGNORE;
import static io.otedama.operation.Operation.PAYOUT_PAID;

import io.otedama.accounting.RestoreState.Stage;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.ledger.BlockBook;
import io.otedama.operation.Operation;
import io.otedama.spi.BlockRecord;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The reasons for which the pool stops a coin's payouts by itself, until the operator releases them. Such a hold is journaled
 * as a {@link PayoutPause}, so every version that knows the pause stops its wallet. The operator's pause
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

    /** Identifies the hold in journals, so it must never be reworded. */
    private final String reason;

    private final String remedy;
    private final Operation operation;

    SafetyHold(String reason, String remedy, Operation operation) {
        this.reason = reason;
        this.remedy = remedy;
        this.operation = operation;
    }

    static Optional<SafetyHold> atStartOf(String stored) {
        return Stream.of(values())
                .filter(hold -> stored.startsWith(hold.reason))
                .findAny();
    }

    /** Older cluster nodes compare the remedy too. It only names the command, so that all holds fit into one record. */
    String stored() {
        return reason + ". " + remedy.formatted("`" + String.join(" ", operation.commandWords()) + "`");
    }

    String describe(Network chain) {
        return reason + ". " + remedy.formatted(operation.command().coin(chain));
    }

    public boolean isIn(Optional<PayoutPause> pause) {
        return pause.filter(found -> found.holds().contains(this)).isPresent();
    }

    /**
     * Returns why no coinbase, settlement or manual payment may pay a balance now, as a message for the ledger's coin. Call on the
     * ledger's thread.
     */
    public static Optional<Function<Network, String>> whyBalancesWait(Accounting accounting) {
        return PayoutPause.of(accounting)
                .filter(PayoutPause::isByPool)
                .<Function<Network, String>>map(pause -> pause::describe)
                .or(accounting.reconciliations()::whyBalancesWait)
                .or(() -> undecidedLosses(accounting).stream()
                        .findFirst()
                        .<Function<Network, String>>map(block -> chain -> describeLoss(block.hash(), chain)))
                .map(hold -> hold.andThen("payouts are "::concat));
    }

    private static String describeLoss(Hash256 block, Network chain) {
        return "on hold: mature block " + block + " has left the chain. Run "
                + LEDGER_REVERSE.command(block).with("--reason", "lost-block").coin(chain) + " or "
                + PAYOUT_IGNORE.command(block).with("--reason", "lost-block").coin(chain);
    }

    /**
     * Returns whether balances wait, or an old copy awaits its sheet. That copy accepts settlements, because the deprecated procedure
     * repeats them while its restore is open, and a repeated total pays nobody twice.
     */
    public static boolean holdsPayouts(Accounting accounting) {
        return whyBalancesWait(accounting).isPresent()
                || accounting.reconciliations().stage() == Stage.FIRST_SHEET;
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
