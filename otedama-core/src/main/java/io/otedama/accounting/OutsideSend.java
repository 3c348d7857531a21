package io.otedama.accounting;

import io.otedama.chain.Hash256;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;

/**
 * A wallet transaction that is none of the pool's payments. Amounts are in base units. Immutable.
 *
 * @param seenMillis when the pool classified it
 * @param sent what it paid outside the wallet, without the fee
 * @param booked how much of its {@link #total} the operator's bookings explain
 * @param isRemoved whether it is in neither the chain nor the mempool, and so has cost nothing
 */
public record OutsideSend(
        Hash256 txid,
        long sentMillis,
        long seenMillis,
        long sent,
        long fee,
        Kind kind,
        long booked,
        boolean isRemoved) {

    /** The names are stored. */
    public enum Kind {
        /** The coins are still the pool's, and {@code pool:fee} bears what is not booked. */
        TRANSFER,
        OUTFLOW,
        /** An outflow that is not reported. */
        DISMISSED
    }

    public long total() {
        return sent + fee;
    }

    public long unbooked() {
        return isRemoved ? 0 : total() - booked;
    }

    /** Returns how much of what is unbooked cold storage can explain. That is never the fee, which may be booked already. */
    public long storable() {
        return unbooked() <= fee ? 0 : Math.min(sent, unbooked());
    }

    public boolean isTransfer() {
        return kind == Kind.TRANSFER;
    }

    /** Returns whether it is an outflow that waits for the operator. */
    public boolean isUnexplained() {
        return kind == Kind.OUTFLOW && unbooked() > 0;
    }

    /** Returns what {@code pool:fee} bears without a booking. */
    long charged() {
        return isTransfer() ? unbooked() : 0;
    }

    public OutsideSend plusBooked(long amount) {
        return with(kind, booked + amount, isRemoved);
    }

    OutsideSend withKind(Kind newKind) {
        return with(newKind, booked, isRemoved);
    }

    /** Without its bookings, a transfer to cold storage is an outflow again. */
    OutsideSend removed() {
        return with(isTransfer() && sent > 0 ? Kind.OUTFLOW : kind, 0, true);
    }

    OutsideSend returned() {
        return with(kind, booked, false);
    }

    private OutsideSend with(Kind newKind, long newBooked, boolean isNowRemoved) {
        return new OutsideSend(txid, sentMillis, seenMillis, sent, fee, newKind, newBooked, isNowRemoved);
    }

    void write(StateWriter out) {
        out.putHash(txid).putLong(sentMillis).putLong(seenMillis).putLong(sent).putLong(fee);
        out.putText(kind.name()).putLong(booked).putBoolean(isRemoved);
    }

    static OutsideSend read(StateReader in) {
        return new OutsideSend(
                in.getHash(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                Kind.valueOf(in.getText()),
                in.getLong(),
                in.getBoolean());
    }
}
