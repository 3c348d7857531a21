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
final class FinishedPayments {
    /**
     * The maximum number of confirmed payments that are kept in full, because a reorganisation or a correction may undo
     * them.
     */
    static final int MAX_FULL_PAYMENTS = 256;

    /** The maximum total size of those payments' transactions, in bytes. */
    static final int MAX_FULL_PAYMENT_BYTES = 4 << 20;

    /**
     * The limit on payment txids, on ignored ids and on payees of manual payments, each counted separately. It covers
     * more than a year of hourly payments.
     */
    static final int MAX_IDS = 10_000;

    /** The size assumed per payee of a manual payment, whose transaction the ledger does not have. */
    private static final long OUTPUT_BYTES = 32;

    private final Map<Long, Confirmed> fullPayments = RecentMap.byAge(MAX_FULL_PAYMENTS);
    private final Set<Hash256> sentTxids = RecentMap.set(MAX_IDS);
    private final Set<Hash256> ignoredIds = RecentMap.set(MAX_IDS);
    private final Map<Hash256, Map<Integer, Long>> manualPayments = new LinkedHashMap<>();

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
        fullPayments.put(payment.id(), new Confirmed(payment, txid));
        RecentMap.trimBytes(fullPayments.values(), Confirmed::bytes, MAX_FULL_PAYMENT_BYTES);
        if (payment.isByHand()) {
            Map<Integer, Long> paid = manualPayments.computeIfAbsent(txid, id -> new TreeMap<>());
            payment.outputs().forEach(output -> paid.merge(output.account(), output.sent(), Math::addExact));
            RecentMap.trimBytes(
                    manualPayments.values(), payees -> OUTPUT_BYTES * payees.size(), OUTPUT_BYTES * MAX_IDS);
        } else {
            sentTxids.add(txid);
        }
    }

    boolean canReopen(long paymentId) {
        return fullPayments.containsKey(paymentId);
    }

    void onIgnored(Hash256 id) {
        ignoredIds.add(id);
    }

    /** Removes and returns a confirmed payment, or returns null if it is not among those kept in full. */
    @Nullable
    Confirmed removeConfirmed(long paymentId) {
        Confirmed confirmed = fullPayments.remove(paymentId);
        if (confirmed != null && confirmed.payment.isByHand()) {
            manualPayments.computeIfPresent(confirmed.txid, (txid, paid) -> {
                confirmed.payment.outputs().forEach(output -> paid.remove(output.account()));
                return paid.isEmpty() ? null : paid;
            });
        } else if (confirmed != null) {
            sentTxids.remove(confirmed.txid);
        }
        return confirmed;
    }

    Map<Hash256, List<Payment>> lastConfirmed() {
        Map<Hash256, List<Payment>> last = new LinkedHashMap<>();
        fullPayments.values().stream()
                .filter(confirmed -> !confirmed.payment.isByHand() || !ignoredIds.contains(confirmed.txid))
                .forEach(confirmed -> last.computeIfAbsent(confirmed.txid, txid -> new ArrayList<>())
                        .add(confirmed.payment));
        return last;
    }

    Set<Hash256> explainedIds() {
        Set<Hash256> all = new HashSet<>(sentTxids);
        all.addAll(ignoredIds);
        return all;
    }

    Map<Hash256, Map<Integer, Long>> manualPaymentsByTxid() {
        Map<Hash256, Map<Integer, Long>> copy = new HashMap<>();
        manualPayments.forEach((txid, paid) -> copy.put(txid, Map.copyOf(paid)));
        return copy;
    }

    void write(StateWriter out) {
        out.putAll(fullPayments.values(), confirmed -> {
            confirmed.payment.write(out);
            out.putHash(confirmed.txid);
        });
        out.putAll(sentTxids, out::putHash).putAll(ignoredIds, out::putHash);
        out.putAll(manualPayments, (txid, paid) -> {
            out.putHash(txid);
            out.putAll(paid, (account, units) -> out.putInt(account).putLong(units));
        });
    }

    void read(StateReader in) {
        in.getList(() -> new Confirmed(Payment.read(in), in.getHash()))
                .forEach(confirmed -> fullPayments.put(confirmed.payment.id(), confirmed));
        sentTxids.addAll(in.getList(in::getHash));
        ignoredIds.addAll(in.getList(in::getHash));
        manualPayments.putAll(in.getMap(in::getHash, () -> new TreeMap<>(in.getMap(in::getInt, in::getLong))));
    }
}
