package io.otedama.gateway.view;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.otedama.chain.Hash256;
import io.otedama.payment.BalancePreview;
import io.otedama.payment.Charge;
import io.otedama.payment.FeeBumpPreview;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The API views of the dry runs of payout commands. Amounts are base units. */
public final class PreviewViews {
    private PreviewViews() {}

    /** The response to a dry run: the unchanged status, and a {@link Balances} or a {@link FeeBump}. */
    public record Response(@JsonUnwrapped PaymentViews.Status status, Object preview) {}

    /** See {@link BalancePreview}. */
    public record Balances(
            List<String> txids,
            List<Long> cancelledPayments,
            List<BalancePreview.Change> accounts,
            List<Charge> charges) {
        public static Balances of(BalancePreview preview) {
            return new Balances(
                    preview.transactions().stream().map(Hash256::toString).toList(),
                    preview.cancelledPayments(),
                    preview.accounts(),
                    preview.charges());
        }
    }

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
