package io.otedama.ledger;

import io.otedama.chain.Hash256;
import io.otedama.internal.RecentMap;
import io.otedama.ledger.PaymentBook.Payment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers recent finished payments in the ledger state, because their journal records may be deleted. The oldest are
 * evicted first. Not thread-safe.
 */
final class EndedPayments {
    /**
     * The maximum number of confirmed payments that are kept in full, because a reorganisation or a correction may undo
     * them.
     */
    static final int MAX_WHOLE = 256;

    /** The maximum total size of those payments' transactions, in bytes. */
    static final int MAX_WHOLE_BYTES = 4 << 20;

    /**
     * The limit on payment txids, on ignored ids and on payees of manual payments, each counted separately. It covers
     * more than a year of hourly payments.
     */
    static final int MAX_IDS = 10_000;

    /** The size assumed per payee of a manual payment, whose transaction the ledger does not have. */
    private static final long OUTPUT_BYTES = 32;

    private final Map<Long, Confirmed> whole = RecentMap.byAge(MAX_WHOLE);
    private final Set<Hash256> sent = RecentMap.set(MAX_IDS);
    private final Set<Hash256> ignored = RecentMap.set(MAX_IDS);
    private final Map<Hash256, Map<Integer, Long>> byHand = new LinkedHashMap<>();

    /**
     * A confirmed payment.
     *
     * @param txid the version of its transaction that is in the chain
     */
    record Confirmed(Payment payment, Hash256 txid) {
        private long bytes() {
            return payment.isByHand()
                    ? OUTPUT_BYTES * payment.outputs().size()
                    : payment.transactions().stream()
                            .mapToLong(t -> t.raw().length)
                            .sum();
        }
    }

    void onConfirmed(Payment payment, Hash256 txid) {
        whole.put(payment.id(), new Confirmed(payment, txid));
        RecentMap.trimBytes(whole.values(), Confirmed::bytes, MAX_WHOLE_BYTES);
        if (payment.isByHand()) {
            Map<Integer, Long> paid = byHand.computeIfAbsent(txid, id -> new TreeMap<>());
            payment.outputs().forEach(output -> paid.merge(output.account(), output.sent(), Math::addExact));
            RecentMap.trimBytes(byHand.values(), payees -> OUTPUT_BYTES * payees.size(), OUTPUT_BYTES * MAX_IDS);
        } else {
            sent.add(txid);
        }
    }

    void onIgnored(Hash256 id) {
        ignored.add(id);
    }

    /** Removes and returns a confirmed payment, or returns null if it is not among those kept in full. */
    @Nullable
    Confirmed takeBack(long paymentId) {
        Confirmed one = whole.remove(paymentId);
        if (one != null && one.payment.isByHand()) {
            byHand.computeIfPresent(one.txid, (txid, paid) -> {
                one.payment.outputs().forEach(output -> paid.remove(output.account()));
                return paid.isEmpty() ? null : paid;
            });
        } else if (one != null) {
            sent.remove(one.txid);
        }
        return one;
    }

    Map<Hash256, List<Payment>> lastConfirmed() {
        Map<Hash256, List<Payment>> last = new LinkedHashMap<>();
        whole.values().stream()
                .filter(one -> !one.payment.isByHand() || !ignored.contains(one.txid))
                .forEach(one -> last.computeIfAbsent(one.txid, txid -> new ArrayList<>())
                        .add(one.payment));
        return last;
    }

    Set<Hash256> explained() {
        Set<Hash256> all = new HashSet<>(sent);
        all.addAll(ignored);
        return all;
    }

    Map<Hash256, Map<Integer, Long>> paidByHand() {
        Map<Hash256, Map<Integer, Long>> copy = new HashMap<>();
        byHand.forEach((txid, paid) -> copy.put(txid, Map.copyOf(paid)));
        return copy;
    }

    void write(StateWriter out) {
        out.putAll(whole.values(), one -> {
            one.payment.write(out);
            out.putHash(one.txid);
        });
        out.putAll(sent, out::putHash).putAll(ignored, out::putHash);
        out.putAll(byHand, (txid, paid) -> {
            out.putHash(txid);
            out.putAll(paid, (account, units) -> out.putInt(account).putLong(units));
        });
    }

    void read(StateReader in) {
        in.getList(() -> new Confirmed(Payment.read(in), in.getHash()))
                .forEach(one -> whole.put(one.payment.id(), one));
        sent.addAll(in.getList(in::getHash));
        ignored.addAll(in.getList(in::getHash));
        byHand.putAll(in.getMap(in::getHash, () -> new TreeMap<>(in.getMap(in::getInt, in::getLong))));
    }
}
