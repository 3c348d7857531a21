package io.otedama.gateway.view;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.otedama.chain.Hash256;
import io.otedama.payment.BalancePreview;
import io.otedama.payment.Charge;
import io.otedama.payment.FeeBumpPreview;
import io.otedama.payment.PayoutPlan;
import io.otedama.payment.PayoutPreview;
import io.otedama.spi.TransactionPlan.FeePayer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The API views of the dry runs of payout commands. Amounts are base units. */
public final class PreviewViews {
    private PreviewViews() {}

    /** The response to a dry run: the unchanged status, and a {@link Balances}, a {@link FeeBump} or a {@link Run}. */
    public record Response(@JsonUnwrapped PaymentViews.Status status, Object preview) {}

    /** See {@link BalancePreview}. */
    public record Balances(
            List<String> txids,
            List<Long> cancelledPayments,
            List<BalancePreview.Change> accounts,
            List<Charge> charges,
            boolean showsOldCopy) {
        public static Balances of(BalancePreview preview) {
            return new Balances(
                    preview.transactions().stream().map(Hash256::toString).toList(),
                    preview.cancelledPayments(),
                    preview.accounts(),
                    preview.charges(),
                    preview.showsOldCopy());
        }
    }

    /** The totals of a {@link PayoutPreview}. Its payees and transfers are separate lists. */
    public record Run(
            String id,
            int payees,
            long total,
            int transferCount,
            long transferred,
            int transactions,
            @Nullable Long estimatedFee,
            long maxFee,
            @Nullable Long maxFeeRate,
            String feePayer,
            boolean perShare) {
        public static Run of(PayoutPreview preview, boolean perShare) {
            PayoutPlan plan = preview.plan();
            return new Run(
                    preview.id(),
                    plan.payees(),
                    plan.total(),
                    plan.transfers().size(),
                    plan.transfers().stream()
                            .mapToLong(PayoutPlan.Transfer::total)
                            .sum(),
                    plan.batches().size(),
                    preview.estimatedFee(),
                    preview.maxFee(),
                    preview.maxFeeRate() == 0 ? null : preview.maxFeeRate(),
                    preview.feePayer() == FeePayer.OUTPUTS ? "MINERS" : "POOL",
                    perShare);
        }
    }

    /** The response to an approval whose run has started. */
    public record Approved(@JsonUnwrapped PaymentViews.Status status, String approved) {}

    /** See {@link FeeBumpPreview}. */
    public record FeeBump(
            long payment,
            String txid,
            long oldFee,
            @Nullable Long newFee,
            long maxFee) {
        public static FeeBump of(FeeBumpPreview preview) {
            return new FeeBump(
                    preview.paymentId(),
                    preview.txid().toString(),
                    preview.oldFee(),
                    preview.newFee(),
                    preview.maxFee());
        }
    }
}
