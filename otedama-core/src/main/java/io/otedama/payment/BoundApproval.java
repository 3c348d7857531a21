package io.otedama.payment;

import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.error.PoolException;
import io.otedama.payment.PayoutPlan.Transfer;
import io.otedama.payment.PayoutPreview.Excess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An approval that is bound to a preview. It is offered to one round, which either starts its run or rejects it; it never
 * waits for a later one. {@link RunLimit} then keeps that run within the preview. Confined to the payment thread.
 */
final class BoundApproval {
    private final PayoutPlan previewed;
    private final Map<String, Transfer> previewedTransfers;
    private final long lastPaymentId;
    private final Excess excess;
    private final Network chain;
    private @Nullable String rejection;
    private boolean isStarted;

    /** @param lastPaymentId the ledger's newest payment at the time of the preview */
    BoundApproval(PayoutPlan previewed, long lastPaymentId, Excess excess, Network chain) {
        this.previewed = previewed;
        this.previewedTransfers =
                previewed.transfers().stream().collect(Collectors.toMap(Transfer::account, Function.identity()));
        this.lastPaymentId = lastPaymentId;
        this.excess = excess;
        this.chain = chain;
    }

    PayoutPlan previewed() {
        return previewed;
    }

    /** Returns whether a run may start although this is what is due now. */
    boolean accepts(PayoutPlan due, long currentPaymentId) {
        if (currentPaymentId != lastPaymentId) {
            rejection = "a payment was made after the preview";
        } else if (excess == Excess.REJECT) {
            List<String> differences = differences(due);
            if (!differences.isEmpty()) {
                rejection = "the payout has changed since the preview: " + differences.get(0)
                        + (differences.size() == 1 ? "" : ", and " + (differences.size() - 1) + " more");
            }
        }
        return rejection == null;
    }

    private List<String> differences(PayoutPlan due) {
        List<String> differences = new ArrayList<>();
        for (Transfer transfer : due.transfers()) {
            transfer.amounts().forEach((address, amount) -> {
                long shown = shownAmount(transfer, address);
                if (amount > shown) {
                    differences.add(describe(transfer.account() + " at " + address, amount, shown));
                }
            });
        }
        RunLimit limit = RunLimit.of(previewed);
        for (PayoutPlan.Payee payee : due.allPayees()) {
            long shown = limit.takeUpTo(payee);
            if (payee.output().amount() > shown) {
                differences.add(describe(payee.address(), payee.output().amount(), shown));
            }
        }
        return differences;
    }

    private long shownAmount(Transfer transfer, String address) {
        Transfer shown = previewedTransfers.get(transfer.account());
        return shown == null ? 0 : shown.amounts().getOrDefault(address, 0L);
    }

    private String describe(String payee, long amount, long shown) {
        CoinUnit unit = CoinUnit.of(chain);
        return payee + " would get " + unit.format(amount) + " " + CoinUnit.symbolOf(chain) + " instead of "
                + (shown == 0 ? "nothing" : unit.format(shown));
    }

    /** Returns the approved part of the transfers that are due. */
    List<Transfer> approvedOf(List<Transfer> due) {
        return due.stream().flatMap(transfer -> approvedOf(transfer).stream()).toList();
    }

    /** An account whose settings and balance have both changed waits, because the previewed split may no longer be its own. */
    private Optional<Transfer> approvedOf(Transfer due) {
        if (due.amounts().entrySet().stream().allMatch(part -> part.getValue() <= shownAmount(due, part.getKey()))) {
            return Optional.of(due);
        }
        return Optional.ofNullable(previewedTransfers.get(due.account()))
                .filter(shown -> shown.version() == due.version() && shown.total() <= due.total());
    }

    void onStarted() {
        isStarted = true;
    }

    /**
     * @param status the status after the round
     * @throws PoolException unless the round has started the run
     */
    void requireStarted(PayoutStatus status) {
        if (rejection != null) {
            throw new PoolException("Nothing was sent, because " + rejection + ". Review a new preview");
        }
        if (!isStarted) {
            throw new PoolException("Nothing was sent, because a payout run cannot start now: " + status.reason());
        }
    }
}
