package io.otedama.accounting.restore;

import io.otedama.chain.Hash256;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.OverpaymentRecord.Timing;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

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
     * The part of {@link #recovered} that came from miners whom the payment did not pay, and that is still to be refunded. An
     * entry stays at 0, because it is what tells such a miner from a payee.
     */
    private final Map<Integer, Long> reductions = new TreeMap<>();

    private long lastReductionMillis;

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

    Overpayment copy() {
        Overpayment copy = new Overpayment(txid, timing, excess);
        copy.recovered.putAll(recovered);
        copy.reductions.putAll(reductions);
        copy.lastReductionMillis = lastReductionMillis;
        copy.outstanding = outstanding;
        return copy;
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

    Map<Integer, Long> reductions() {
        return reductions;
    }

    long lastReductionMillis() {
        return lastReductionMillis;
    }

    void setLastReductionMillis(long epochMillis) {
        lastReductionMillis = epochMillis;
    }

    /** Returns what the pool and the miners with reduced credits bear together. */
    long recoverable() {
        return reductions.values().stream().reduce(outstanding, Math::addExact);
    }

    /** Returns the accounts that it paid beyond their balances, possibly more than once each. */
    Stream<Integer> payees() {
        return Stream.concat(
                excess.keySet().stream(),
                recovered.keySet().stream().filter(account -> !reductions.containsKey(account)));
    }

    /** @param payee the account whose excess this reduces, if it has one */
    void onRecovered(int account, long amount, int payee) {
        excess.computeIfPresent(payee, (key, left) -> left == amount ? null : left - amount);
        take(account, amount);
    }

    void onReduced(int account, long amount) {
        reductions.merge(account, amount, Math::addExact);
        take(account, amount);
    }

    private void take(int account, long amount) {
        recovered.merge(account, amount, Math::addExact);
        outstanding = Math.max(0, outstanding - amount);
    }

    void onRefunded(int account, long amount) {
        recovered.computeIfPresent(account, (key, taken) -> taken == amount ? null : taken - amount);
        onMadeUp(account, amount);
    }

    /** Notes that the pool has taken over this much of an account's reduction. */
    void onMadeUp(int account, long amount) {
        reductions.merge(account, -amount, Math::addExact);
        outstanding = Math.addExact(outstanding, amount);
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

    void writeReductions(StateWriter out) {
        out.putAll(reductions, (account, units) -> out.putInt(account).putLong(units));
        out.putLong(lastReductionMillis);
    }

    void readReductions(StateReader in) {
        reductions.putAll(in.getMap(in::getInt, in::getLong));
        lastReductionMillis = in.getLong();
    }
}
