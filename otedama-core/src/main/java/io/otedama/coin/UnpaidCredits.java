package io.otedama.coin;

import static io.otedama.operation.Operation.PAYOUT_BOOK;
import static io.otedama.operation.Operation.PAYOUT_CANCEL;
import static io.otedama.operation.Operation.PAYOUT_IGNORE;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.BlockShares;
import io.otedama.accounting.Transfers;
import io.otedama.accounting.WaitingTransfer;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.PoolException;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.EntryEvent;
import io.otedama.spi.EntryKind;
import io.otedama.spi.PaymentStatusRecord;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.ReversalRecord.CoinbasePayment;
import io.otedama.spi.ReversalRecord.Credit;
import io.otedama.spi.StoredEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Computes, by replaying the journal, how much of each credit for a lost block is still unpaid. Payments settle the
 * oldest credits first, so a miner who was paid for the block keeps everything earned since. What a named account has
 * settled counts as paid, and so do its transfers once a payment includes them. Not thread-safe.
 */
public final class UnpaidCredits implements OfflineReplay.Observer {
    private final Hash256 block;
    private final Map<Integer, Long> credited = new TreeMap<>();
    /**
     * The unpaid balance of each account, by name, right after the block matured, minus what payments have settled since. It includes {@link #paidByName} as of that moment.
     */
    private final Map<String, Long> remaining = new HashMap<>();
    /** The blocks that had matured by the time this one did. Reversing one of them also reduces that balance. */
    private final Set<String> earlierBlocks = new HashSet<>();

    private List<CoinbasePayment> coinbase = List.of();

    private UnpaidCredits(Hash256 block) {
        this.block = block;
    }

    /**
     * Returns what has not been reversed yet of a lost block.
     *
     * @throws PoolException if the block matured before the oldest history that is left, or if a payment of its credits
     *     is not final
     */
    public static ReversalPlan of(OfflineReplay replay, Hash256 block, Network chain) {
        UnpaidCredits credits = new UnpaidCredits(block);
        try (Accounting accounting =
                replay.observeFromBefore(past -> past.blocks().hasMatured(block), credits)) {
            if (credits.earlierBlocks.isEmpty()) {
                throw new PoolException(
                        "the credits of block " + block + " cannot be recomputed: the journal records from before"
                                + " it matured were deleted. Accept the loss with "
                                + PAYOUT_IGNORE
                                        .command(block)
                                        .with("--reason", "lost-block")
                                        .coin(chain));
            }
            if (accounting.isReissued(block)) {
                throw new PoolException("block " + block + " cannot be reversed: after " + PAYOUT_IGNORE.mention()
                        + ", the pool has taken over the payments of its coinbase");
            }
            credits.requireNoPendingPayment(accounting, chain);
            return credits.plan(accounting);
        }
    }

    private ReversalPlan plan(Accounting accounting) {
        Map<String, List<WaitingTransfer>> waitingBySource = WaitingTransfer.all(accounting).stream()
                .collect(Collectors.groupingBy(transfer -> transfer.source().name()));
        List<Credit> unreversed = new ArrayList<>();
        List<WaitingTransfer> returns = new ArrayList<>();
        credited.forEach((account, amount) -> {
            if (!accounting.isReversed(block, account)) {
                List<WaitingTransfer> waiting =
                        waitingBySource.getOrDefault(accounting.accounts().name(account), List.of());
                long returnable =
                        waiting.stream().mapToLong(WaitingTransfer::amount).sum();
                Credit credit = unpaid(accounting, account, amount, returnable);
                unreversed.add(credit);
                if (credit.unpaid() > unpaid(accounting, account, amount, 0).unpaid()) {
                    returns.addAll(waiting);
                }
            }
        });
        return new ReversalPlan(block, unreversed, accounting.isReversed(block) ? List.of() : coinbase, returns);
    }

    /**
     * A pending payment would count as made, and cancelling it afterwards would make the lost credit payable again. Not
     * every wallet can tell whether the payment has spent the lost reward.
     */
    private void requireNoPendingPayment(Accounting accounting, Network chain) {
        for (Payment payment : accounting.payments().open()) {
            if (paysCreditedAccount(accounting, payment)) {
                String problem = payment.status() == PaymentStatusRecord.Status.CONFLICTED
                        ? "conflicts with the chain. Resolve it first as health says, with "
                                + PAYOUT_CANCEL.command(payment.id()).coin(chain) + " or "
                                + PAYOUT_BOOK.command().coin(chain)
                        : "is not final, and may have spent the lost reward. Let the pool run until the payment is"
                                + " final; if it cannot confirm, health says how to resolve it";
                throw new PoolException("block " + block + " cannot be reversed yet: payment " + payment.id()
                        + " to its miners " + problem);
            }
        }
    }

    private boolean paysCreditedAccount(Accounting accounting, Payment payment) {
        return payment.outputs().stream().anyMatch(output -> credited.containsKey(output.account()))
                || accounting.transfers().unpaid().sources(payment.id()).stream()
                        .anyMatch(credited::containsKey);
    }

    @Override
    public void afterRecord(Accounting accounting, RecordView record, List<StoredEntry> entries) {
        if (!earlierBlocks.isEmpty()) {
            entries.stream()
                    .filter(entry ->
                            record.type() == RecordType.PAYMENT_STATUS || reversesEarlierBlock(record, entry.event()))
                    .forEach(entry -> entry.amounts().forEach(this::settle));
            entries.stream()
                    .filter(entry -> record.type() == RecordType.TRANSFER
                            || entry.event().kind() == EntryKind.TRANSFER_RETURNED)
                    .forEach(entry -> settleAddresses(accounting, entry));
        } else if (record.type() == RecordType.BLOCK && accounting.blocks().hasStatus(block, Status.MATURE)) {
            BlockShares shares = accounting.shares(block);
            if (shares != null) {
                onMature(accounting, shares);
            }
        }
    }

    private void onMature(Accounting accounting, BlockShares shares) {
        accounting
                .creditedBlocks()
                .forEach(entry -> earlierBlocks.add(entry.hash().toString()));
        coinbase = accounting.coinbasePayments(block);
        shares.owed().forEach((creditedAccount, amount) -> {
            int account = accounting.ledger().owner(creditedAccount);
            if (amount != 0) {
                credited.merge(account, amount, Math::addExact);
                remaining.put(
                        accounting.accounts().name(account),
                        accounting.ledger().balance(account, Bucket.PAYABLE)
                                + accounting.ledger().balance(account, Bucket.PAYING)
                                + paidByName(accounting, account));
            }
        });
    }

    /** Returns all that has ever left a named account other than by a payment. */
    private static long paidByName(Accounting accounting, int account) {
        Transfers.Totals totals = accounting.transfers().totals(account);
        return totals.transferred() + totals.settled();
    }

    private boolean reversesEarlierBlock(RecordView record, EntryEvent event) {
        return record.type() == RecordType.REVERSAL
                && earlierBlocks.contains(event.reference())
                && !event.reference().equals(block.toString());
    }

    /**
     * Applies a balance change. Debts that a coinbase paid are not tracked here; in a pool that pays that way, only the
     * current balance limits the reversal.
     */
    private void settle(String account, long change) {
        remaining.computeIfPresent(account, (name, outstanding) -> outstanding + change);
    }

    /** A payment takes transferred money before an address's own earnings, so that money counts as an older credit. */
    private void settleAddresses(Accounting accounting, StoredEntry entry) {
        entry.amounts().forEach((account, change) -> {
            if (!accounting.customers().isRegisteredName(account)) {
                settle(account, change);
            }
        });
    }

    /** @param returned what comes back from the account's unpaid transfers before the reversal */
    private Credit unpaid(Accounting accounting, int account, long credit, long returned) {
        int owner = accounting.ledger().owner(account);
        if (owner < AccountTable.FIRST_MINER) {
            return new Credit(account, credit, credit);
        }
        long outstanding = remaining.getOrDefault(accounting.accounts().name(account), 0L)
                - accounting.ledger().balance(owner, Bucket.PAYING)
                - paidByName(accounting, account);
        long payable = accounting.ledger().balance(owner, Bucket.PAYABLE);
        long transferredIn = accounting.transfers().unpaid().at(owner).values().stream()
                .mapToLong(Long::longValue)
                .sum();
        long own = Math.min(outstanding, payable) + returned - transferredIn;
        return new Credit(account, credit, Math.max(0, Math.min(credit, own)));
    }
}
