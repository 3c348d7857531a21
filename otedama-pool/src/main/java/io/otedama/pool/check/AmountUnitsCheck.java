package io.otedama.pool.check;

import io.otedama.chain.Amount;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.input.Problems;
import io.otedama.pool.settings.PayingWallet;
import io.otedama.pool.settings.PoolSettings;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * Finds numbers that were probably written in the unit of other pools: thresholds in coins, where base units count, and fees in per cent,
 * where basis points do.
 */
final class AmountUnitsCheck {
    /** A tenth of a per cent; no pool is known to take less, and many take that many per cent. */
    private static final int SMALL_FEE = 10;

    private AmountUnitsCheck() {}

    static void find(PoolSettings settings, Problems hints) {
        PayoutTerms terms = settings.payout();
        if (terms != null) {
            findFee("fee", terms.feeBasisPoints(), hints);
            findFee("donation", terms.donationBasisPoints(), hints);
        }
        find("payments", settings.wallet(), hints);
        settings.merged().forEach(coin -> find(coin.key() + ".payments", coin.wallet(), hints));
    }

    private static void findFee(String name, int basisPoints, Problems hints) {
        if (basisPoints > 0 && basisPoints <= SMALL_FEE) {
            String percent =
                    BigDecimal.valueOf(basisPoints, 2).stripTrailingZeros().toPlainString();
            hints.add(
                    "payout",
                    "takes a " + name + " of " + percent + " %",
                    "If you meant " + basisPoints + " %, write " + name + "=" + basisPoints + "%");
        }
    }

    private static void find(String section, @Nullable PayingWallet wallet, Problems hints) {
        if (wallet != null) {
            PaymentPolicy policy = wallet.policy();
            find(section + ".threshold", policy.threshold(), policy.dust(), hints);
            policy.thresholds().values().forEach(units -> find(section + ".thresholds", units, policy.dust(), hints));
        }
    }

    private static void find(String key, long units, long least, Problems hints) {
        if (units < least) {
            hints.add(
                    key,
                    "has " + Amount.toCoins(units) + " coins, less than a transaction can pay",
                    "Write base units: " + Amount.UNITS_PER_COIN + " are one coin");
        }
    }
}
