package io.otedama.pool.run;

import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.settings.MergedSettings;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.settings.WalletSettings;
import io.otedama.spi.FeeRate;
import io.otedama.spi.TransactionPlan.FeePayer;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Extracts the settings that determine who is paid how much and when, in a canonical form that cluster nodes compare.
 * Hosts and passwords are left out, because each node may reach the same wallet in its own way.
 */
final class MoneySettings {
    private MoneySettings() {}

    /** Returns the values by settings key. A setting that is not set has an empty value. */
    static Map<String, String> of(PoolSettings settings) {
        Map<String, String> all = new HashMap<>();
        all.put("address", address(Objects.toString(settings.address(), "")));
        addPayout(all, settings.payout());
        addWallet(all, "", settings.wallet());
        all.putAll(settings.coin().selectingKeys());
        // Leave out the login's parameters, which may be secrets.
        all.put("login", Objects.toString(settings.plugins().login(), ""));
        all.put(
                "merged",
                settings.merged().stream()
                        .map(coin -> coin.chain().name())
                        .sorted()
                        .collect(Collectors.joining(", ")));
        for (MergedSettings coin : settings.merged()) {
            String prefix = "merged[" + coin.chain().name() + "].";
            all.put(prefix + "address", address(coin.address()));
            addWallet(all, prefix, coin.wallet());
        }
        return all;
    }

    /** Normalizes an address. An all-uppercase address is Bech32, which is case-insensitive. */
    private static String address(String text) {
        return text.equals(text.toUpperCase(Locale.ROOT)) ? text.toLowerCase(Locale.ROOT) : text;
    }

    private static void addPayout(Map<String, String> all, @Nullable PayoutTerms terms) {
        all.put("payout", terms == null ? "" : GatewayRun.words(terms.withDefaults()));
        if (terms != null && terms.donationBasisPoints() > 0) {
            all.put("payout donation-to", address(terms.donationAccount()));
        }
    }

    private static void addWallet(Map<String, String> all, String prefix, @Nullable WalletSettings wallet) {
        all.put(prefix + "wallet", wallet == null ? "" : wallet.identity());
        if (wallet != null) {
            addPolicy(all, prefix + "payments.", wallet.policy());
        }
    }

    private static void addPolicy(Map<String, String> all, String payments, PaymentPolicy policy) {
        all.put(payments + "threshold", String.valueOf(policy.threshold()));
        all.put(payments + "thresholds", thresholds(policy));
        all.put(payments + "interval", policy.interval().toSeconds() + " s");
        all.put(payments + "fee", policy.feePayer() == FeePayer.WALLET ? "pool" : "miners");
        all.put(payments + "maxFee", String.valueOf(policy.maxFee()));
        // Added only when set, so that the settings still match those of a cluster node that runs an older version.
        FeeRate rate = policy.feeRate();
        if (!rate.isEstimated()) {
            all.put(payments + "feeRate", String.valueOf(rate.unitsPerKilobyte()));
        } else if (!rate.equals(PaymentPolicy.defaults().feeRate())) {
            all.put(payments + "feeTarget", String.valueOf(rate.targetBlocks()));
        }
        if (policy.maxFeeRate() > 0) {
            all.put(payments + "maxFeeRate", String.valueOf(policy.maxFeeRate()));
        }
        all.put(payments + "confirmations", String.valueOf(policy.confirmations()));
        all.put(payments + "approval", policy.approval().name().toLowerCase(Locale.ROOT));
    }

    /** Summarizes the per-account thresholds as a count and a hash, because there may be thousands. */
    private static String thresholds(PaymentPolicy policy) {
        Map<String, Long> own = new TreeMap<>();
        policy.thresholds().forEach((account, units) -> own.put(address(account), units));
        return own.isEmpty()
                ? ""
                : "a list of " + own.size() + " ("
                        + Integer.toHexString(own.toString().hashCode()) + ")";
    }
}
