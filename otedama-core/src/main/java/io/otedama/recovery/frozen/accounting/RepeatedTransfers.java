package io.otedama.recovery.frozen.accounting;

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
public final class RepeatedTransfers {
    /** Receives each part of a transfer that is offset against the excess of an earlier payment. */
    public interface OffsetListener {
        void onOffset(long paymentId, int address, int source, long amount);
    }

    private final AccountTable accounts;
    private final Ledger ledger;
    private final Overpayments overpayments;
    private final OffsetListener listener;

    /** The part of each named account's balance that may be a repeat, in base units. */
    private final Map<Integer, Long> repeatable = new TreeMap<>();

    public RepeatedTransfers(AccountTable accounts, Ledger ledger, Overpayments overpayments, OffsetListener listener) {
        this.accounts = accounts;
        this.ledger = ledger;
        this.overpayments = overpayments;
        this.listener = listener;
    }

    public void onCredit(int account, long amount) {
        if (amount > 0 && !overpayments.isEmpty()) {
            repeatable.merge(account, amount, Math::addExact);
        }
    }

    /** Call after the transfer's own postings. */
    public void onTransfer(TransferRecord transfer) {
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
                listener.onOffset(paymentId, address, source, amount);
                overpayments.lateOffsets().add(transfer.account(), paymentId, amount, transfer.epochMillis());
                left -= amount;
            }
        }
    }

    public void write(StateWriter out) {
        out.putAll(repeatable, (account, amount) -> out.putInt(account).putLong(amount));
        overpayments.lateOffsets().write(out);
    }

    public void read(StateReader in) {
        repeatable.putAll(in.getMap(in::getInt, in::getLong));
        overpayments.lateOffsets().read(in);
    }
}
