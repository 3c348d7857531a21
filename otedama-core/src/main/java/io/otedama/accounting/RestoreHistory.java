package io.otedama.accounting;

import io.otedama.chain.Hash256;
import io.otedama.ledger.HistoryGap;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.FundsRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The periods that this ledger lacks because it was restored from old copies, and what has been booked for the latest
 * restore. That restore is open until the operator closes it. Nothing here affects a balance or a payout. Not
 * thread-safe, except for {@link #gaps} and {@link #openGap}.
 */
public final class RestoreHistory {

    /** The oldest are dropped. */
    static final int MAX_GAPS = 100;

    private volatile List<HistoryGap> gaps = List.of();
    private volatile Optional<HistoryGap> openGap = Optional.empty();
    private long openedSequence;
    private Booked booked = Booked.NONE;

    /**
     * The lost payments that were booked since the latest restore was opened. Amounts are in base units.
     *
     * @param excess what they paid beyond the restored balances
     */
    public record Booked(int payments, long paid, long excess, Hash256 lastTxid) {

        private static final Booked NONE = new Booked(0, 0, 0, Hash256.ZERO);

        /** A booking that a crash has interrupted is announced again. */
        private Booked plus(FundsRecord payment) {
            return payment.block().equals(lastTxid)
                    ? this
                    : new Booked(
                            payments + 1,
                            paid + payment.amounts().getOrDefault(FundsRecord.PAID, 0L),
                            excess + payment.amounts().getOrDefault(FundsRecord.EXCESS, 0L),
                            payment.block());
        }
    }

    RestoreHistory() {}

    void onOpened(FundsRecord record) {
        openedSequence = record.sequence();
        open(record);
    }

    void onLostPayment(FundsRecord record) {
        if (openGap.isEmpty()) {
            open(record);
        }
        booked = booked.plus(record);
    }

    /** Lets the period of the open restore begin no later than this. */
    void extendBackTo(long fromMillis) {
        openGap.ifPresent(gap -> open(fromMillis, gap.toMillis()));
    }

    void onClosed() {
        openGap = Optional.empty();
    }

    /** Closes the restore whose first sheet was approved. One that only a lost payment has revealed was never opened. */
    void onReconciled(HistoryGap gap) {
        if (openGap.isEmpty()) {
            open(gap.fromMillis(), gap.toMillis());
        }
        onClosed();
    }

    private void open(FundsRecord record) {
        open(record.sinceMillis(), record.epochMillis());
    }

    /** Opens a restore, or extends the open one: a backup can be taken before its own restore is closed. */
    private void open(long sinceMillis, long nowMillis) {
        List<HistoryGap> all = new ArrayList<>(gaps);
        long fromMillis = Math.min(sinceMillis, nowMillis);
        if (openGap.isPresent()) {
            fromMillis = Math.min(fromMillis, all.remove(all.size() - 1).fromMillis());
        } else {
            booked = Booked.NONE;
        }
        HistoryGap gap = new HistoryGap(fromMillis, nowMillis);
        all.add(gap);
        gaps = List.copyOf(all.subList(Math.max(0, all.size() - MAX_GAPS), all.size()));
        openGap = Optional.of(gap);
    }

    /** Returns the periods of all restores, open or closed, in the order of those restores. */
    public List<HistoryGap> gaps() {
        return gaps;
    }

    /** Returns the period of the restore that the operator has yet to close. */
    public Optional<HistoryGap> openGap() {
        return openGap;
    }

    /** Returns the record with which a start of the pool last opened a restore; 0 if none has. */
    public long openedSequence() {
        return openedSequence;
    }

    /** Returns whether the deprecated procedure has booked a payment for the open restore. */
    boolean hasBookedPayment() {
        return openGap.isPresent() && booked.payments > 0;
    }

    public Booked booked() {
        return booked;
    }

    void write(StateWriter out) {
        out.putAll(gaps, gap -> out.putLong(gap.fromMillis()).putLong(gap.toMillis()));
        out.putBoolean(openGap.isPresent()).putLong(openedSequence);
        out.putInt(booked.payments).putLong(booked.paid).putLong(booked.excess).putHash(booked.lastTxid);
    }

    void read(StateReader in) {
        gaps = List.copyOf(in.getList(() -> new HistoryGap(in.getLong(), in.getLong())));
        openGap = in.getBoolean() ? Optional.of(gaps.get(gaps.size() - 1)) : Optional.empty();
        openedSequence = in.getLong();
        booked = new Booked(in.getInt(), in.getLong(), in.getLong(), in.getHash());
    }
}
