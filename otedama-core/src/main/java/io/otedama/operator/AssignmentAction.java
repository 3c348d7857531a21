package io.otedama.operator;

import static io.otedama.operation.Operation.LEDGER_CORRECT;
import static io.otedama.operation.Operation.LEDGER_EARNINGS;
import static io.otedama.operation.Operation.LEDGER_RECONCILE;
import static io.otedama.operation.Operation.STATUS;

import io.otedama.Assignment;
import io.otedama.ReceiptStatement;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.Earnings;
import io.otedama.activity.Details;
import io.otedama.chain.Network;
import io.otedama.error.PoolException;
import io.otedama.operation.Operation;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.AssignmentRecord;
import io.otedama.spi.WalletReceipt;
import java.time.LocalDate;
import java.util.List;

/** Distributes an unassigned upstream payment according to the work done in a range of days. */
public record AssignmentAction(Assignment assignment) implements OperatorAction<ReceiptStatement> {
    @Override
    public Operation operation() {
        return Operation.LEDGER_ASSIGN;
    }

    @Override
    public String describeArguments(Network chain) {
        return new Details()
                .add("transaction", assignment.txid())
                .add("address", assignment.address())
                .add("from", assignment.from())
                .add("to", assignment.to())
                .add("reason", assignment.reason())
                .flag("additional", assignment.additional())
                .toString();
    }

    @Override
    public ReceiptStatement preview(CoinLedger ledger) {
        return ledger.gate().ask(accounting -> check(accounting, new CoinText(ledger.chain())));
    }

    @Override
    public ReceiptStatement apply(CoinLedger ledger) {
        ReceiptStatement plan = preview(ledger);
        AssignmentRecord record = AssignmentRecord.of(
                ledger.clock().epochMillis(),
                assignment.txid(),
                plan.address(),
                assignment.from().toEpochDay(),
                assignment.to().toEpochDay(),
                assignment.reason());
        return Receipts.withRecord(plan, ledger.write(assignment.additional() ? record.asAdditional() : record));
    }

    private ReceiptStatement check(Accounting accounting, CoinText coins) {
        WalletReceipt paid = unassigned(accounting);
        if (assignment.additional()) {
            JournalFormat.require(accounting.tracksRestores(), "additional credits");
        } else if (accounting.restore().isUnreconciled()) {
            throw new PoolException("this ledger was restored from a backup, and the wallet may have paid out receipt "
                    + paid.txid() + " since. Resolve what "
                    + STATUS.command() + " reports first, usually with "
                    + LEDGER_RECONCILE.command().primaryCoin());
        }
        long available = accounting.earnings().unassigned();
        if (paid.amount() > available) {
            throw new PoolException("receipt " + paid.txid() + " is " + coins.of(paid.amount()) + ", but only "
                    + coins.of(available) + " are left in pool:unassigned. Move the money back with "
                    + LEDGER_CORRECT
                            .command()
                            .with("--to", "pool:unassigned")
                            .with("--amount", paid.amount() - available)
                            .with("--reference", "unassigned-" + accounting.lastSequence() + "-" + paid.txid())
                            .primaryCoin()
                    + " first");
        }
        PayoutTerms terms = accounting
                .terms()
                .orElseThrow(() -> new PoolException(
                        "the pool has no payout scheme, so it shares nothing. Start it with `payout` first"));
        long firstDay = assignment.from().toEpochDay();
        long lastDay = assignment.to().toEpochDay();
        List<String> settledDays = accounting.earnings().accountOf(paid).settledDays().stream()
                .filter(day -> day >= firstDay && day <= lastDay)
                .map(day -> LocalDate.ofEpochDay(day).toString())
                .toList();
        return accounting
                .earnings()
                .preview(paid, firstDay, lastDay, terms, assignment.additional())
                .map(shares -> Receipts.statement(shares, accounting.accounts(), settledDays))
                .orElseThrow(() ->
                        new PoolException("no work for " + paid.address() + " is recorded from " + assignment.from()
                                + " to " + assignment.to()
                                + ". " + LEDGER_EARNINGS.command()
                                + " lists the unsettled days. If a restore has lost that work, move the money to pool:fee with "
                                + LEDGER_CORRECT
                                        .command()
                                        .with("--from", "pool:unassigned")
                                        .with("--to", "pool:fee")
                                        .with("--amount", paid.amount())
                                        .with("--reference", referenceOf(paid))
                                        .primaryCoin()));
    }

    /** One transaction may pay several earnings accounts, and a whole address would make the reference too long. */
    private static String referenceOf(WalletReceipt paid) {
        return "receipt-" + paid.txid() + "-"
                + Integer.toHexString(paid.address().hashCode());
    }

    private WalletReceipt unassigned(Accounting accounting) {
        String address = assignment.address();
        List<Earnings.Receipt> found = Receipts.find(accounting, assignment.txid()).stream()
                .filter(receipt -> address == null
                        || address.equalsIgnoreCase(receipt.paid().address()))
                .toList();
        List<Earnings.Receipt> open =
                found.stream().filter(receipt -> receipt.sharedAt() == 0).toList();
        if (found.isEmpty()) {
            throw new PoolException(assignment.txid() + " is not a booked upstream payment"
                    + (address == null ? "" : " to " + address) + ". " + LEDGER_EARNINGS.command() + " lists them");
        }
        if (open.isEmpty()) {
            throw new PoolException(
                    "receipt " + assignment.txid()
                            + " has already been shared. If it went to the wrong days, follow docs/runbooks/upstream-payments.md#a-payment-went-to-the-wrong-day");
        }
        if (open.size() > 1) {
            throw new PoolException(assignment.txid() + " pays several earnings accounts. Name the address as well");
        }
        return open.get(0).paid();
    }
}
