package io.otedama.payment;

import io.otedama.error.PoolException;
import io.otedama.error.WalletException;
import io.otedama.internal.RecentMap;
import io.otedama.payment.PayoutPreview.Excess;
import io.otedama.payment.context.PaymentContext;
import io.otedama.spi.TransactionPlan;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Makes payout previews, and keeps the latest ones for an approval. They are kept in memory only, so that an approval never
 * reaches a process whose ledger the operator has not seen. Confined to the payment thread, except for the two look-ups.
 */
final class PayoutPreviews {
    static final int MAX_KEPT = 8;

    private static final SecureRandom RANDOM = new SecureRandom();

    private record Kept(PayoutPreview preview, long lastPaymentId, List<PayoutPlan.Skipped> skipped) {}

    private final PaymentContext context;
    private final PaymentPolicy policy;
    private final Map<String, Kept> kept = Collections.synchronizedMap(RecentMap.byUse(MAX_KEPT));

    PayoutPreviews(PaymentContext context, PaymentPolicy policy) {
        this.context = context;
        this.policy = policy;
    }

    /** An unchanged plan keeps its id, so that a monitor which polls does not displace the preview that somebody is reading. */
    PayoutPreview make(PayoutPlan due) {
        PayoutPlan plan = new PayoutPlan(due.batches(), List.of(), due.transfers());
        long lastPaymentId = context.ledger().lastPaymentId();
        String id = List.copyOf(kept.values()).stream()
                .filter(other -> other.lastPaymentId == lastPaymentId
                        && other.preview.plan().equals(plan))
                .map(other -> other.preview.id())
                .findFirst()
                .orElseGet(() -> HexFormat.of().toHexDigits(RANDOM.nextLong()));
        PayoutPreview preview =
                new PayoutPreview(id, plan, estimateFee(plan), policy.maxFee(), policy.maxFeeRate(), policy.feePayer());
        kept.put(id, new Kept(preview, lastPaymentId, due.skipped()));
        return preview;
    }

    private @Nullable Long estimateFee(PayoutPlan plan) {
        List<TransactionPlan> transactions = plan.batches().stream()
                .map(batch -> policy.plan(
                        batch.payees().stream().map(PayoutPlan.Payee::output).toList(), policy.feePayer()))
                .toList();
        try {
            OptionalLong fee = transactions.isEmpty()
                    ? OptionalLong.of(0)
                    : context.wallet().estimateFee(transactions);
            return fee.isPresent() ? fee.getAsLong() : null;
        } catch (WalletException e) {
            return null; // The payees can be reviewed without it, and health reports the wallet.
        }
    }

    Optional<PayoutPreview> find(String id) {
        return Optional.ofNullable(kept.get(id)).map(Kept::preview);
    }

    Optional<List<PayoutPlan.Skipped>> findSkipped(String id) {
        return Optional.ofNullable(kept.get(id)).map(Kept::skipped);
    }

    /** @throws PoolException if the preview is no longer kept */
    BoundApproval approvalOf(String id, Excess excess) {
        Kept found = kept.get(id);
        if (found == null) {
            throw new PoolException(
                    "This request sent nothing, because the preview is no longer valid: a payout run has"
                            + " started since, or the pool has restarted. Check the recent payments, then review a new preview");
        }
        return new BoundApproval(
                found.preview.plan(),
                found.lastPaymentId,
                excess,
                context.ledger().network());
    }

    /** Call when a run starts, so that no preview is paid twice. */
    void clear() {
        kept.clear();
    }
}
