package io.otedama.gateway.view;

import io.otedama.payment.PayoutPlan;
import io.otedama.payment.PayoutStatus;
import io.otedama.spi.StoredPayment;
import io.otedama.spi.StoredPaymentTotal;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The API views of payments and of the payout run. Amounts are base units, and times are epoch milliseconds. */
public final class PaymentViews {
    /** The maximum number of payees, and of transfers, that a plan lists; its totals include all of them. */
    public static final int MAX_LISTED = 1_000;

    private PaymentViews() {}

    /**
     * A payment transaction as one miner sees it, with only that miner's amounts.
     */
    public record OfAccount(long id, long decidedAt, String status, String txid, long fee, long debited, long sent) {
        /** Replaces the whole transaction's fee with the part that this miner bore. */
        public OfAccount withOwnFee() {
            return new OfAccount(id, decidedAt, status, txid, Math.max(0, debited - sent), debited, sent);
        }

        public static OfAccount of(StoredPayment payment) {
            return new OfAccount(
                    payment.id(),
                    payment.decidedMillis(),
                    payment.status().name(),
                    payment.txid().toString(),
                    payment.fee(),
                    payment.outputs().stream()
                            .mapToLong(StoredPayment.Output::debited)
                            .sum(),
                    payment.outputs().stream()
                            .mapToLong(StoredPayment.Output::sent)
                            .sum());
        }
    }

    /** A payment with its totals. */
    public record OfPool(long id, long decidedAt, String status, String txid, long fee, int payees, long sent) {
        public static OfPool of(StoredPaymentTotal payment) {
            return new OfPool(
                    payment.id(),
                    payment.decidedMillis(),
                    payment.status().name(),
                    payment.txid().toString(),
                    payment.fee(),
                    payment.payees(),
                    payment.sent());
        }
    }

    /** The payout run's status and plan, for the operator. */
    public record Payout(Status status, Plan plan) {}

    /** The state of the payout run. */
    public record Status(
            String state,
            String reason,
            int openPayments,
            long completedRuns,
            @Nullable Long lastRunAt,
            int explained) {
        public static Status of(PayoutStatus status) {
            return new Status(
                    status.state().name(),
                    status.reason(),
                    status.openPayments(),
                    status.completedRuns(),
                    EpochMillis.orNull(status.lastRunMillis()),
                    status.explained());
        }
    }

    /**
     * The addresses that a run would pay now.
     *
     * @param transferCount the number of named accounts whose balances it would first transfer to their addresses
     * @param transferred the sum of those transfers; the payees' amounts include it
     */
    public record Plan(
            int payees, long total, List<Item> items, int transferCount, long transferred, List<Transfer> transfers) {
        public static Plan of(PayoutPlan plan) {
            return new Plan(
                    plan.payees(),
                    plan.total(),
                    plan.batches().stream()
                            .flatMap(batch -> batch.payees().stream())
                            .limit(MAX_LISTED)
                            .map(payee ->
                                    new Item(payee.address(), payee.output().amount()))
                            .toList(),
                    plan.transfers().size(),
                    plan.transfers().stream()
                            .mapToLong(PayoutPlan.Transfer::total)
                            .sum(),
                    plan.transfers().stream()
                            .limit(MAX_LISTED)
                            .map(Transfer::of)
                            .toList());
        }
    }

    /** One account's entry in a payout plan. */
    public record Item(String account, long amount) {}

    /** A planned transfer of a named account's balance to its payout addresses. */
    public record Transfer(String account, long amount, List<Item> to) {
        public static Transfer of(PayoutPlan.Transfer transfer) {
            return new Transfer(
                    transfer.account(),
                    transfer.total(),
                    new TreeMap<>(transfer.amounts())
                            .entrySet().stream()
                                    .map(part -> new Item(part.getKey(), part.getValue()))
                                    .toList());
        }
    }
}
