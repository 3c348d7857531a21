package io.otedama.accounting.restore;

import io.otedama.chain.Hash256;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.OverpaymentRecord.Timing;
import java.util.Map;
import java.util.TreeMap;

/**
 * What one recorded wallet transaction paid beyond its payees' balances, and how much of that has been recovered from
 * repeated credits. Amounts are in base units, by account. Not thread-safe.
 */
final class Overpayment {
    private final Hash256 txid;
    private final Timing timing;

    /** The part that has not been offset against the payee's own credits. */
    private final Map<Integer, Long> excess;

    /** What was taken from each account's credits, to be returned if the payment is cancelled. */
    private final Map<Integer, Long> recovered = new TreeMap<>();

    /**
     * The loss that the pool still bears. It is below the sum of {@link #excess} once other miners' credits were
     * offset.
     */
    private long outstanding;

    Overpayment(Hash256 txid, Timing timing, Map<Integer, Long> excess) {
        this.txid = txid;
        this.timing = timing;
        this.excess = new TreeMap<>(excess);
        this.outstanding = excess.values().stream().reduce(0L, Math::addExact);
    }

    Hash256 txid() {
        return txid;
    }

    Timing timing() {
        return timing;
    }

    Map<Integer, Long> excess() {
        return excess;
    }

    Map<Integer, Long> recovered() {
        return recovered;
    }

    long outstanding() {
        return outstanding;
    }

    /** @param payee the account whose excess this reduces, if it has one */
    void onRecovered(int account, long amount, int payee) {
        excess.computeIfPresent(payee, (key, left) -> left == amount ? null : left - amount);
        recovered.merge(account, amount, Math::addExact);
        outstanding = Math.max(0, outstanding - amount);
    }

    void write(StateWriter out) {
        out.putHash(txid).putInt(timing.newestPaidBlock()).putInt(timing.chainHeight());
        out.putLong(timing.completeUntilMillis());
        out.putAll(excess, (account, units) -> out.putInt(account).putLong(units));
        out.putAll(recovered, (account, units) -> out.putInt(account).putLong(units));
        out.putLong(outstanding);
    }

    static Overpayment read(StateReader in) {
        Overpayment overpayment = new Overpayment(
                in.getHash(), new Timing(in.getInt(), in.getInt(), in.getLong()), in.getMap(in::getInt, in::getLong));
        overpayment.recovered.putAll(in.getMap(in::getInt, in::getLong));
        overpayment.outstanding = in.getLong();
        return overpayment;
    }
}
