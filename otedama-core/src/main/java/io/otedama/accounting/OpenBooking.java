package io.otedama.accounting;

import io.otedama.chain.Hash256;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.WithdrawalRecord;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The part of a withdrawal, or of an increase of the declared cold storage, that no wallet transaction is matched with yet.
 * Immutable.
 *
 * @param sequence that of its journal record
 * @param amount base units
 * @param txid the transaction that its reference names; zero if there is none
 */
public record OpenBooking(long sequence, long epochMillis, long amount, Hash256 txid, boolean isColdStorage) {
    private static final Pattern TXID = Pattern.compile("\\b\\p{XDigit}{64}\\b");

    private static final String GAP_PREFIX = "outflow-";
    private static final Pattern GAP = Pattern.compile(GAP_PREFIX + "\\d+");

    /** The id of no transaction. A gap is what remains after the fees of transfers, so its booking must not refund one. */
    private static final Hash256 GAP_TXID = Hash256.ofDisplay("ff".repeat(32));

    /** Returns the reference that books a gap between the totals of ledger and wallet. */
    public static String gapReference(long withdrawnSoFar) {
        return GAP_PREFIX + withdrawnSoFar;
    }

    public static OpenBooking of(WithdrawalRecord withdrawal) {
        Matcher named = TXID.matcher(withdrawal.reference());
        Hash256 unnamed = GAP.matcher(withdrawal.reference()).matches() ? GAP_TXID : Hash256.ZERO;
        Hash256 txid = named.find() ? Hash256.ofDisplay(named.group()) : unnamed;
        return new OpenBooking(withdrawal.sequence(), withdrawal.epochMillis(), withdrawal.amount(), txid, false);
    }

    /** Returns whether it books a gap, and so coins that had already left. */
    public boolean isOfGap() {
        return txid.equals(GAP_TXID);
    }

    public OpenBooking less(long matched) {
        return new OpenBooking(sequence, epochMillis, amount - matched, txid, isColdStorage);
    }

    void write(StateWriter out) {
        out.putLong(sequence).putLong(epochMillis).putLong(amount).putHash(txid).putBoolean(isColdStorage);
    }

    static OpenBooking read(StateReader in) {
        return new OpenBooking(in.getLong(), in.getLong(), in.getLong(), in.getHash(), in.getBoolean());
    }
}
