package io.otedama.pool.run;

import io.otedama.account.AccountPolicy;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.settings.MainPoolSettings;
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

    /** Returns the values by settings key. A setting that is not set has an empty value, because nodes compare only the keys that both have. */
    static Map<String, String> of(PoolSettings settings) {
        Map<String, String> values = new HashMap<>();
        values.put("address", normalizeAddress(Objects.toString(settings.address(), "")));
        addPayout(values, settings.payout());
        addWallet(values, "", settings.wallet());
        addAccounts(values, settings.engine().accounts());
        values.putAll(settings.coin().selectingKeys());
        // Leave out the login's parameters, which may be secrets.
        values.put("login", Objects.toString(settings.plugins().login(), ""));
        values.put(
                "merged",
                settings.merged().stream()
                        .map(coin -> coin.chain().name())
                        .sorted()
                        .collect(Collectors.joining(", ")));
        for (MergedSettings coin : settings.merged()) {
            String prefix = "merged[" + coin.chain().name() + "].";
            values.put(prefix + "address", normalizeAddress(coin.address()));
            addWallet(values, prefix, coin.wallet());
        }
        addRegions(values, settings);
        values.put("backup.to", settings.backup().location());
        return values;
    }

    private static void addRegions(Map<String, String> values, PoolSettings settings) {
        MainPoolSettings regions = settings.regions();
        Map<String, String> keys = new TreeMap<>();
        if (regions != null) {
            values.put("regions.keyFile", "public key " + regions.key(settings).publicKey());
            regions.servers()
                    .forEach(server -> keys.put(server.name(), server.key().hex()));
        }
        values.put("regions.servers", summarize(keys));
    }

    /** Normalizes an address. An all-uppercase address is Bech32, which is case-insensitive. */
    private static String normalizeAddress(String text) {
        return text.equals(text.toUpperCase(Locale.ROOT)) ? text.toLowerCase(Locale.ROOT) : text;
    }

    private static void addPayout(Map<String, String> values, @Nullable PayoutTerms terms) {
        values.put("payout", terms == null ? "" : GatewayRun.describePayout(terms.withDefaults()));
        if (terms != null && terms.donationBasisPoints() > 0) {
            values.put("payout donation-to", normalizeAddress(terms.donationAccount()));
        }
    }

    private static void addAccounts(Map<String, String> values, AccountPolicy policy) {
        values.put("accounts.logins", policy.logins().name().toLowerCase(Locale.ROOT));
        values.put("accounts.addressDelay", policy.addressDelay().toSeconds() + " s");
        values.put("accounts.selfService", String.valueOf(policy.selfService()));
    }

    private static void addWallet(Map<String, String> values, String prefix, @Nullable WalletSettings wallet) {
        values.put(prefix + "wallet", wallet == null ? "" : wallet.identity());
        if (wallet != null) {
            addPolicy(values, prefix + "payments.", wallet.policy());
        }
    }

    private static void addPolicy(Map<String, String> values, String prefix, PaymentPolicy policy) {
        values.put(prefix + "threshold", String.valueOf(policy.threshold()));
        values.put(prefix + "thresholds", summarizeThresholds(policy));
        values.put(prefix + "interval", policy.interval().toSeconds() + " s");
        values.put(prefix + "fee", policy.feePayer() == FeePayer.WALLET ? "pool" : "miners");
        values.put(prefix + "maxFee", String.valueOf(policy.maxFee()));
        values.put(prefix + "maxBumpFee", String.valueOf(policy.maxBumpFee()));
        FeeRate rate = policy.feeRate();
        values.put(prefix + "feeRate", rate.isEstimated() ? "" : String.valueOf(rate.unitsPerKilobyte()));
        if (rate.isEstimated()) {
            values.put(prefix + "feeTarget", String.valueOf(rate.targetBlocks()));
        }
        values.put(prefix + "maxFeeRate", policy.maxFeeRate() > 0 ? String.valueOf(policy.maxFeeRate()) : "");
        values.put(prefix + "confirmations", String.valueOf(policy.confirmations()));
        values.put(prefix + "approval", policy.approval().name().toLowerCase(Locale.ROOT));
    }

    /** Summarizes the per-account thresholds as a count and a hash, because there may be thousands. */
    private static String summarizeThresholds(PaymentPolicy policy) {
        Map<String, Long> byAccount = new TreeMap<>();
        policy.thresholds().forEach((account, units) -> byAccount.put(normalizeAddress(account), units));
        return summarize(byAccount);
    }

    private static String summarize(Map<String, ?> sorted) {
        return sorted.isEmpty()
                ? ""
                : "a list of " + sorted.size() + " ("
                        + Integer.toHexString(sorted.toString().hashCode()) + ")";
    }
}
