package io.otedama.recovery.frozen.accounting;

import io.otedama.chain.Hash256;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.OverpaymentRecord.Timing;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * What one recorded wallet transaction paid beyond its payees' balances, and how much of that has been recovered from
 * repeated credits. Amounts are in base units, by account. Not thread-safe.
 */
final class Overpayment {
    private final Hash256 txid;
    private final Timing timing;

    /** The accounts that had an excess under the current rules. Empty under the older ones. */
    private final Set<Integer> payees = new TreeSet<>();

    /** The part that has not been offset against the payee's own credits. */
    private final Map<Integer, Long> excess;

    /** What was taken from each account's credits, to be returned if the payment is cancelled. */
    private final Map<Integer, Long> recovered = new TreeMap<>();

    /** The part of {@link #recovered} that came from miners whom no recorded payment paid, and that is still to be refunded. */
    private final Map<Integer, Long> reductions = new TreeMap<>();

    /** The part of {@link #recovered} that accounts gave for others' excess, because they counted as paid. */
    private final Map<Integer, Long> covered = new TreeMap<>();

    /** The sum of {@link #reductions}. */
    private long reduced;

    /** What has been recovered beyond the pool's own loss. It is {@linkplain #refund refunded} before the record ends. */
    private long refundable;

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
        copy.payees.addAll(payees);
        copy.recovered.putAll(recovered);
        copy.covered.putAll(covered);
        reductions.forEach(copy::changeReduction);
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
        return Math.addExact(outstanding, reduced - refundable);
    }

    boolean hasReductions() {
        return reduced > 0;
    }

    /** Returns the {@linkplain #rememberPayees remembered} accounts that it paid beyond their balances. */
    Stream<Integer> payees() {
        return payees.stream();
    }

    /** Remembers the payees beyond the time when their excess is offset. */
    void rememberPayees() {
        payees.addAll(excess.keySet());
    }

    /** Counts what the selected accounts have covered as reductions, because they turn out not to have been paid. */
    void onUnpaid(IntPredicate accounts, long nowMillis) {
        for (int account : covered.keySet().stream().filter(accounts::test).toList()) {
            changeReduction(account, Objects.requireNonNull(covered.remove(account)));
            lastReductionMillis = nowMillis;
        }
    }

    /** @param payee the account whose excess this reduces, if it has one */
    void onRecovered(int account, long amount, int payee) {
        excess.computeIfPresent(payee, (key, left) -> left == amount ? null : left - amount);
        take(account, amount);
    }

    void onCovered(int account, long amount) {
        covered.merge(account, amount, Math::addExact);
        take(account, amount);
    }

    void onReduced(int account, long amount) {
        changeReduction(account, amount);
        take(account, amount);
    }

    private void changeReduction(int account, long delta) {
        reductions.merge(account, delta, Math::addExact);
        reductions.remove(account, 0L);
        reduced = Math.addExact(reduced, delta);
    }

    private void take(int account, long amount) {
        recovered.merge(account, amount, Math::addExact);
        refundable += refundOf(amount);
        outstanding = Math.max(0, outstanding - amount);
    }

    /** Returns how much of a further offset would be refunded. */
    long refundOf(long offset) {
        return Math.min(Math.max(0, offset - outstanding), reduced - refundable);
    }

    /** Takes what the payees have given back beyond the pool's own loss off the reductions, and returns it by account. */
    Map<Integer, Long> refund() {
        Map<Integer, Long> refunds = OffsetPlan.divide(refundable, reductions);
        refundable = 0;
        refunds.forEach((account, amount) -> {
            recovered.computeIfPresent(account, (key, taken) -> taken - amount == 0 ? null : taken - amount);
            changeReduction(account, -amount);
        });
        return refunds;
    }

    /** Has the pool take over up to this much of an account's reduction, and returns how much that is. */
    long makeUp(int account, long limit) {
        long amount = Math.min(limit, reductions.getOrDefault(account, 0L));
        if (amount > 0) {
            changeReduction(account, -amount);
            outstanding = Math.addExact(outstanding, amount);
        }
        return amount;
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
        out.putAll(payees, out::putInt);
        out.putAll(covered, (account, units) -> out.putInt(account).putLong(units));
    }

    void readReductions(StateReader in) {
        in.getMap(in::getInt, in::getLong).forEach(this::changeReduction);
        lastReductionMillis = in.getLong();
        payees.addAll(in.getList(in::getInt));
        covered.putAll(in.getMap(in::getInt, in::getLong));
    }
}
