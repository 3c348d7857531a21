package io.otedama.accounting;

import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Ledger;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.TransferRecord;
import java.util.Map;
import java.util.TreeMap;

/**
 * Keeps a named account from being paid twice if a payment to it was booked without being charged to it, as when the
 * backup is older than the account. The {@linkplain Overpayments excess} is then the address's, so a credit that may be a
 * repeat is offset when a transfer takes it there. Such credits are corrections, regional work that is sent again, and a balance that the account adopted.
 * A correction is offset at once if the account lists the address by then, so what happens here is {@linkplain LateOffsets
 * reported separately}. Not thread-safe.
 */
final class RepeatedTransfers {
    private final AccountTable accounts;
    private final Ledger ledger;
    private final Overpayments overpayments;
    private final UnpaidTransfers unpaid;

    /** The part of each named account's balance that may be a repeat, in base units. */
    private final Map<Integer, Long> repeatable = new TreeMap<>();

    RepeatedTransfers(AccountTable accounts, Ledger ledger, Overpayments overpayments, UnpaidTransfers unpaid) {
        this.accounts = accounts;
        this.ledger = ledger;
        this.overpayments = overpayments;
        this.unpaid = unpaid;
    }

    void onCredit(int account, long amount) {
        if (amount > 0 && !overpayments.isEmpty()) {
            repeatable.merge(account, amount, Math::addExact);
        }
    }

    /** Call after the transfer's own postings. */
    void onTransfer(TransferRecord transfer) {
        int source = accounts.find(transfer.account());
        Long credits = repeatable.remove(source);
        if (credits == null || transfer.isCharge()) {
            return;
        }
        long left = credits;
        for (Map.Entry<String, Long> part : transfer.amounts().entrySet()) {
            int address = ledger.owner(accounts.find(part.getKey()));
            Map<Long, Long> offsets = overpayments.onTransfer(address, Math.min(left, part.getValue()));
            for (Map.Entry<Long, Long> offset : offsets.entrySet()) {
                long paymentId = offset.getKey();
                long amount = offset.getValue();
                unpaid.onOffset(paymentId, address, source, amount);
                overpayments.lateOffsets().add(transfer.account(), paymentId, amount, transfer.epochMillis());
                left -= amount;
            }
        }
    }

    void write(StateWriter out) {
        out.putAll(repeatable, (account, amount) -> out.putInt(account).putLong(amount));
        overpayments.lateOffsets().write(out);
    }

    void read(StateReader in) {
        repeatable.putAll(in.getMap(in::getInt, in::getLong));
        overpayments.lateOffsets().read(in);
    }
}
