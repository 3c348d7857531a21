package io.otedama.pool.data.payout;

import io.otedama.OfflineLedger;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Hash256;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.TextTable;
import io.otedama.pool.data.LedgerDataCommand;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.storage.journal.JournalReader;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;

/** The {@code payout status} command: lists the pending payments. */
@Command(
        name = "status",
        description = "Lists the unconfirmed payments, and counts the confirmed ones.",
        footer = {
            "",
            "A payment in the state 'intent' is recorded in the journal but may not have reached a node,"
                    + " 'broadcast' was accepted by a node, and 'conflicted' cannot confirm because another"
                    + " transaction spent its inputs. Tables are in coins; --json is in base units."
        })
public final class PayoutStatusCommand extends LedgerDataCommand {
    @Override
    protected int execute(JournalReader journal) {
        OfflineLedger ledger = loadLedger(journal);
        List<PendingPayment> open =
                ledger.payments().stream().map(PendingPayment::of).toList();
        if (isJson()) {
            output().json(new Report(unitName(ledger), ledger.sequence(), ledger.confirmedPayments(), open));
            return ExitCode.OK;
        }
        CoinUnit coinUnit = coinUnit(ledger);
        TextTable table = new TextTable(">payment", "status", "txid", ">accounts", ">amount");
        open.forEach(pending -> table.row(
                pending.payment, pending.status, pending.txid, pending.accounts, coinUnit.format(pending.amount)));
        output().table(table);
        output().printResult("confirmed: " + ledger.confirmedPayments());
        return ExitCode.OK;
    }

    private record Report(String unit, long sequence, long confirmed, List<PendingPayment> open) {}

    /**
     * A pending payment.
     *
     * @param txid the ID of its newest transaction
     */
    private record PendingPayment(long payment, String status, String txid, int accounts, long amount) {
        static PendingPayment of(Payment payment) {
            String status = payment.status() == null
                    ? "intent"
                    : payment.status().name().toLowerCase(Locale.ROOT);
            Hash256 txid = payment.newest().txid();
            return new PendingPayment(
                    payment.id(), status, txid.toString(), payment.outputs().size(), debited(payment));
        }
    }

    /** Returns the total that a payment debits from its accounts. */
    static long debited(Payment payment) {
        return payment.outputs().stream().mapToLong(Output::debited).sum();
    }
}
