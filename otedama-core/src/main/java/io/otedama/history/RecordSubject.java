package io.otedama.history;

import io.otedama.accounting.Accounting;
import io.otedama.spi.AssignmentRecord;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.JoinRecord;
import io.otedama.spi.PaymentStatusRecord;
import io.otedama.spi.ReceiptRecord;
import io.otedama.spi.RecordView;
import io.otedama.spi.ReversalRecord;
import io.otedama.spi.WalletReceipt;
import io.otedama.spi.WalletSendRecord;
import io.otedama.spi.WithdrawalRecord;
import java.util.Objects;

/**
 * What a journal record that moved money refers to. The reference appears on public statements, so it never names a
 * customer.
 *
 * @param reference a block hash or transaction id; empty if there is none
 * @param number the block height or payment id; 0 if there is none
 * @param reason the operator's text; empty if there is none
 */
record RecordSubject(String reference, long number, String reason) {
    static final RecordSubject NONE = new RecordSubject("", 0, "");

    /** Describes a record that the ledger has just applied, and that caused postings. */
    static RecordSubject of(RecordView record, Accounting accounting) {
        return switch (record.type().money()) {
            case BLOCK -> {
                BlockRecord block = BlockRecord.of(record);
                yield new RecordSubject(block.hash().toString(), block.height(), "");
            }
            case PAYMENT_STATUS -> {
                PaymentStatusRecord payment = PaymentStatusRecord.of(record);
                yield new RecordSubject(payment.txid().toString(), payment.paymentId(), "");
            }
            case REVERSAL -> {
                ReversalRecord reversal = ReversalRecord.of(record);
                int height = Objects.requireNonNull(accounting.blocks().find(reversal.block()))
                        .height();
                yield new RecordSubject(reversal.block().toString(), height, reversal.reason());
            }
            case RECEIPT -> {
                WalletReceipt receipt = ReceiptRecord.of(record).receipt();
                yield new RecordSubject(receipt.txid().toString(), receipt.height(), "");
            }
            case ASSIGNMENT -> {
                AssignmentRecord assignment = AssignmentRecord.of(record);
                long height = Objects.requireNonNull(
                                accounting.earnings().find(assignment.txid(), assignment.address()))
                        .paid()
                        .height();
                yield new RecordSubject(assignment.txid().toString(), height, assignment.reason());
            }
            case CORRECTION -> ofReason(CorrectionRecord.of(record).reason());
            case WITHDRAWAL -> ofReason(WithdrawalRecord.of(record).reason());
            case JOIN -> ofReason(JoinRecord.of(record).reason());
            // A statement describes a correction that has a reference as an offset.
            case FUNDS -> ofReason(FundsRecord.of(record).reason());
            case WALLET_SEND ->
                ofReason("fee of transaction " + WalletSendRecord.of(record).txid());
            case RECONCILIATION -> ofReason("reconciliation after a restore");
            case OPENING_BALANCES -> ofReason("imported opening balance");
            case PAYMENT_INTENT, CONFIG, WEIGHING, EARNINGS, OVERPAYMENT, WRITE_OFF, TRANSFER, SETTLEMENT, NONE -> NONE;
        };
    }

    /** @param funds a FUNDS record */
    static boolean isDeposit(RecordView funds) {
        return FundsRecord.of(funds).kind() == FundsRecord.Kind.DEPOSIT;
    }

    private static RecordSubject ofReason(String reason) {
        return new RecordSubject("", 0, reason);
    }
}
