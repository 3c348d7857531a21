package io.otedama.upstream;

import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.ConfigChecks;
import io.otedama.payout.EarningsRule;
import io.otedama.payout.PayoutTerms;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Validates the settings with which a pool shares what its upstreams pay. */
final class EarningsChecks {
    private EarningsChecks() {}

    /** Checks {@code paysTo} and {@code pays} of every source. */
    static void checkSources(
            ConfigChecks checks, List<WorkSource> sources, @Nullable Network chain, boolean hasPayout) {
        Map<String, EarningsRule> rules = new HashMap<>();
        for (int i = 0; i < sources.size(); i++) {
            WorkSource source = sources.get(i);
            String address = source.earningsAccount();
            if (address.isEmpty()) {
                checks.require(
                        !hasPayout || source.isOwn(),
                        key(i, "paysTo"),
                        "is missing, and payout needs it to recognise what this upstream pays",
                        "Give a new address of the pool's wallet, and have the upstream pay to it");
            } else if (source.isOwn()) {
                checks.add(key(i, "paysTo"), "applies to upstream pools only", "Remove it");
            } else if (!hasPayout) {
                checks.add(key(i, "paysTo"), "has no effect without payout", "Set payout, or remove paysTo");
            } else {
                checkAddress(checks, key(i, "paysTo"), address, chain);
                EarningsRule first = rules.computeIfAbsent(address.toLowerCase(Locale.ROOT), any -> source.pays());
                checks.require(
                        first.equals(source.pays()),
                        key(i, "pays"),
                        "differs from that of another upstream with the same paysTo",
                        "Use the same rule for both, or give each its own address");
            }
        }
    }

    private static void checkAddress(ConfigChecks checks, String key, String address, @Nullable Network chain) {
        try {
            if (chain != null) {
                var unused = Address.ofSetting(key, address, chain);
            }
        } catch (ConfigurationException e) {
            checks.addAll(e.problems());
        }
    }

    /** Checks the pool settings that sharing upstream earnings requires; see {@link WorkSources#earningsProblems}. */
    static List<ConfigProblem> checkPool(
            List<WorkSource> sources,
            PayoutTerms payout,
            @Nullable String address,
            boolean hasNode,
            boolean hasWallet) {
        ConfigChecks checks = new ConfigChecks("");
        checks.require(
                hasNode,
                "upstreams",
                "needs a node when payout is set, to value the miners' work",
                "Set nodes, or remove payout");
        checks.require(
                hasWallet,
                "upstreams",
                "needs a wallet when payout is set, to see what the upstreams pay",
                "Set wallet, or remove payout");
        for (int i = 0; i < sources.size(); i++) {
            String paysTo = sources.get(i).earningsAccount();
            checks.require(
                    paysTo.isEmpty()
                            || !(paysTo.equalsIgnoreCase(address) || paysTo.equalsIgnoreCase(payout.donationAccount())),
                    key(i, "paysTo"),
                    "is also the pool's own address or its donation address",
                    "Give a new address of the wallet that is used for nothing else");
        }
        return checks.problems();
    }

    /** Warns about each upstream that pays to the same address as an earlier one. */
    static List<ConfigProblem> warnings(List<WorkSource> sources) {
        ConfigChecks checks = new ConfigChecks("");
        Map<String, String> firstPayers = new HashMap<>();
        for (int i = 0; i < sources.size(); i++) {
            WorkSource source = sources.get(i);
            String first = firstPayers.putIfAbsent(source.earningsAccount().toLowerCase(Locale.ROOT), source.name());
            checks.require(
                    first == null || source.earningsAccount().isEmpty(),
                    key(i, "paysTo"),
                    "is also used by upstream " + first
                            + ", so their payments cannot be told apart and are shared over the work for both",
                    "Give each upstream its own address, unless both are servers of one pool");
        }
        return checks.problems();
    }

    private static String key(int index, String name) {
        return "upstreams[" + index + "]." + name;
    }
}
