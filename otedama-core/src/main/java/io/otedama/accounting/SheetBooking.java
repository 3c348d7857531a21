package io.otedama.accounting;

import io.otedama.chain.Hash256;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.spi.PaymentStatusRecord;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.WalletTransaction;
import io.otedama.spi.WithdrawalRecord;
import java.util.List;

/**
 * A transaction of an approved reconciliation sheet. It is journaled with the records that it would have had, so that
 * statements show it and the pool tracks it like any other. Amounts are in base units.
 */
public sealed interface SheetBooking {
    Hash256 txid();

    /** Returns whether an accepted record is the last one of this booking. */
    boolean isCompletedBy(RecordView record);

    void write(StateWriter out);

    /**
     * A payment to miners.
     *
     * @param transaction without outputs. It has no inputs either if the pool cannot track it, as for a manual payment
     */
    record Payment(WalletTransaction transaction, long sentMillis, List<Debit> debits) implements SheetBooking {
        private static final int TAG = 1;

        @Override
        public Hash256 txid() {
            return transaction.txid();
        }

        public boolean isManual() {
            return transaction.inputs().isEmpty();
        }

        @Override
        public boolean isCompletedBy(RecordView record) {
            if (isManual()) {
                return record.type() == RecordType.PAYMENT_STATUS
                        && PaymentStatusRecord.of(record).txid().equals(txid());
            }
            return record.type() == RecordType.PAYMENT_INTENT
                    && PaymentIntentRecord.of(record).txid().equals(txid());
        }

        @Override
        public void write(StateWriter out) {
            out.putInt(TAG).putHash(txid()).putBytes(transaction.raw());
            out.putAll(transaction.inputs(), input -> out.putHash(input.txid()).putInt(input.index()));
            out.putLong(transaction.fee()).putLong(sentMillis);
            out.putAll(
                    debits,
                    debit -> out.putText(debit.account)
                            .putText(debit.payee)
                            .putLong(debit.debited)
                            .putLong(debit.sent));
        }

        private static Payment read(StateReader in) {
            WalletTransaction transaction = new WalletTransaction(
                    in.getHash(),
                    in.getBytes(),
                    in.getList(() -> new TxOutPoint(in.getHash(), in.getInt())),
                    List.of(),
                    in.getLong());
            return new Payment(
                    transaction,
                    in.getLong(),
                    in.getList(() -> new Debit(in.getText(), in.getText(), in.getLong(), in.getLong())));
        }
    }

    /**
     * One account's money in a payment.
     *
     * @param payee the account that the transaction paid: this one, or a payout address of it
     * @param debited what was sent, and the account's part of the fee
     */
    record Debit(String account, String payee, long debited, long sent) {}

    /** Money that a transaction took from one of the pool's own accounts. */
    record Withdrawal(Hash256 txid, String account, long amount) implements SheetBooking {
        private static final int TAG = 2;

        /** Returns the reference of its record. */
        public String reference() {
            return "restore:" + txid;
        }

        @Override
        public boolean isCompletedBy(RecordView record) {
            return record.type() == RecordType.WITHDRAWAL
                    && WithdrawalRecord.of(record).reference().equals(reference());
        }

        @Override
        public void write(StateWriter out) {
            out.putInt(TAG).putHash(txid).putText(account).putLong(amount);
        }
    }

    /** The note that a wallet transaction needs no payment record, so that it holds no payouts. */
    record Ignored(Hash256 txid) implements SheetBooking {
        private static final int TAG = 3;

        @Override
        public boolean isCompletedBy(RecordView record) {
            if (record.type() != RecordType.PAYMENT_NOTE) {
                return false;
            }
            PaymentNoteRecord note = PaymentNoteRecord.of(record);
            return note.kind() == PaymentNoteRecord.Kind.SEND_IGNORED
                    && note.txid().equals(txid);
        }

        @Override
        public void write(StateWriter out) {
            out.putInt(TAG).putHash(txid);
        }
    }

    static SheetBooking read(StateReader in) {
        int tag = in.getInt();
        return switch (tag) {
            case Payment.TAG -> Payment.read(in);
            case Withdrawal.TAG -> new Withdrawal(in.getHash(), in.getText(), in.getLong());
            case Ignored.TAG -> new Ignored(in.getHash());
            default -> throw new IllegalStateException("unknown kind " + tag + " of an approved booking");
        };
    }
}
