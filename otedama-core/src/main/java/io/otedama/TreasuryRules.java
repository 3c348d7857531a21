package io.otedama;

import io.otedama.accounting.Accounting;
import io.otedama.coin.OfflineReplay;
import io.otedama.coin.ReversalPlan;
import io.otedama.coin.UnpaidCredits;
import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.internal.ConfigChecks;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.Bucket;
import io.otedama.payout.PayoutBook;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.ReversalRecord.Credit;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides whether a withdrawal or a reversal may be booked. Called on the thread that owns the ledger. */
final class TreasuryRules {
    private TreasuryRules() {}

    static void checkReason(ConfigChecks checks, String reason) {
        checks.require(
                !reason.isBlank()
                        && reason.length() <= CorrectionRecord.MAX_REASON_CHARS
                        && reason.chars().allMatch(c -> c >= ' ' && c <= '~'),
                "reason",
                "cannot be stored in the journal",
                "Write 1 to " + CorrectionRecord.MAX_REASON_CHARS + " ASCII characters on one line");
    }

    static void checkDays(ConfigChecks checks, LocalDate from, LocalDate to) {
        checks.require(!to.isBefore(from), "to", "is before the first day", "Give the last day of the range");
    }

    /** @throws ConfigurationException with that key, if the text is not a date such as {@code 2026-01-31} */
    static LocalDate date(String key, String text) {
        try {
            return LocalDate.parse(text.strip());
        } catch (DateTimeParseException e) {
            throw new ConfigurationException(key, "is not a date", "Write it as 2026-01-31");
        }
    }

    /** Returns what the withdrawal would do. */
    static Withdrawal.Report check(Accounting books, Withdrawal withdrawal) {
        requireCurrentFormat(books);
        int account = books.accounts().find(withdrawal.account());
        long balance = books.ledger().balance(account, Bucket.PAYABLE);
        PayoutBook scheme = books.book();
        long available = balance - (account == AccountTable.RESERVE && scheme != null ? scheme.unsettled() : 0);
        if (withdrawal.amount() > available) {
            throw new PoolException("cannot withdraw " + withdrawal.amount() + " base units from "
                    + withdrawal.account() + ": only " + Math.max(0, available) + " are available. Immature rewards and"
                    + " what miners have earned cannot be withdrawn");
        }
        return new Withdrawal.Report(
                withdrawal.account(), withdrawal.amount(), balance, balance - withdrawal.amount(), null);
    }

    static void check(Accounting books, Reversal reversal) {
        BlockBook.Entry block = books.blocks().find(reversal.block());
        if (block == null) {
            throw new PoolException(
                    "block " + reversal.block() + " was not found by this pool. Check the hash and the coin");
        }
        if (block.status() != BlockRecord.Status.LOST) {
            throw new PoolException("block " + reversal.block() + " has the status " + block.status() + ". Only a LOST"
                    + " block can be reversed; a running pool sets that status when a mature block leaves the chain");
        }
    }

    /** Returns what a reversal would take back; replays the journal. */
    static ReversalPlan plan(OfflineReplay replay, Reversal reversal) {
        ReversalPlan plan = UnpaidCredits.of(replay, reversal.block());
        if (plan.isEmpty()) {
            throw new PoolException("block " + reversal.block() + " has no credits left to reverse");
        }
        return plan;
    }

    static void check(Accounting books, ReversalPlan plan) {
        if (plan.needsNewerFormat()) {
            requireRestoreFormat(books, "reversals of such a block");
        }
    }

    static Reversal.Report report(Reversal reversal, ReversalPlan plan, @Nullable Long record) {
        List<Credit> miners = plan.credits().stream()
                .filter(credit -> credit.account() >= AccountTable.FIRST_MINER)
                .toList();
        long reversed = miners.stream().mapToLong(Credit::unpaid).sum();
        return new Reversal.Report(
                reversal.block().toString(),
                reversed,
                miners.stream().mapToLong(Credit::credited).sum() - reversed,
                (int) miners.stream().filter(credit -> credit.unpaid() > 0).count(),
                record);
    }

    private static void requireCurrentFormat(Accounting books) {
        requireFormat(books.takesReversals(), "withdrawals");
    }

    /** @param feature what the operator asked for, in the plural */
    static void requireRestoreFormat(Accounting books, String feature) {
        requireFormat(books.tracksRestores(), feature);
    }

    private static void requireFormat(boolean isSupported, String feature) {
        if (!isSupported) {
            throw new PoolException("the journal is still in the format of an older version, which has no " + feature
                    + ". Start the pool once with this version; in a cluster, upgrade every node first");
        }
    }
}
