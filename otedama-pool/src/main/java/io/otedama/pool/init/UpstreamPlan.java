package io.otedama.pool.init;

import static io.otedama.pool.init.PoolPlan.entry;

import io.otedama.chain.Network;
import io.otedama.payout.EarningsRule;
import io.otedama.pool.check.UpstreamCheck;
import io.otedama.stratum.upstream.StratumUpstream;
import io.otedama.upstream.WorkSource;
import io.otedama.upstream.WorkSources;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The upstream pools of a new {@code pool.yaml}. Immutable.
 *
 * @param primary null if the pool's own node is the primary source
 * @param backup null for none
 * @param extranonceBytes the smallest extranonce2 that they grant, at most the default
 */
record UpstreamPlan(@Nullable Entry primary, @Nullable Entry backup, int extranonceBytes) {
    static final UpstreamPlan NONE = new UpstreamPlan(null, null, WorkSources.DEFAULT_EXTRANONCE_BYTES);

    /** The conventional password for a pool that needs none. */
    private static final String NO_PASSWORD = "x";

    /** @param paysTo the wallet's address for this pool's payments; empty if they are not shared */
    record Entry(StratumUpstream login, String paysTo, EarningsRule pays) {
        static Entry unshared(StratumUpstream login) {
            return new Entry(login, "", EarningsRule.DEFAULT);
        }
    }

    /** Logs in to each pool to learn its extranonce size. */
    static UpstreamPlan probe(Network chain, @Nullable Entry primary, @Nullable Entry backup) {
        int extranonceBytes = Stream.of(primary, backup)
                .filter(Objects::nonNull)
                .mapToInt(pool -> UpstreamCheck.extranonceBytes(pool.login(), chain))
                .min()
                .orElse(WorkSources.DEFAULT_EXTRANONCE_BYTES);
        return new UpstreamPlan(primary, backup, extranonceBytes);
    }

    /** Returns what the operator must enter at these pools, without which they pay somebody else or nobody. */
    List<String> instructions() {
        return Stream.of(primary, backup)
                .filter(Objects::nonNull)
                .filter(pool -> !pool.paysTo().isEmpty() && !pool.login().user().startsWith(pool.paysTo()))
                .map(pool -> "At " + pool.login().url() + ", set the payout address of "
                        + pool.login().user() + " to " + pool.paysTo())
                .toList();
    }

    boolean isEmpty() {
        return primary == null && backup == null;
    }

    List<String> yaml(Network chain) {
        List<String> lines = new ArrayList<>();
        lines.add("# The sources of work. The healthy one with the lowest priority gets the hashrate.");
        lines.add("upstreams:");
        if (primary == null) {
            lines.add("  - " + entry("name", WorkSource.OWN));
        } else {
            addPool(lines, "primary", primary);
        }
        if (backup != null) {
            addPool(lines, "backup", backup);
            lines.add("    " + entry("priority", "2"));
        }
        lines.add(entry("upstreamChain", chain.name()));
        if (extranonceBytes < WorkSources.DEFAULT_EXTRANONCE_BYTES) {
            lines.add("# The smallest extranonce2, in bytes, that these pools grant.");
            lines.add(entry("upstreamExtranonce", String.valueOf(extranonceBytes)));
        }
        return lines;
    }

    private static void addPool(List<String> lines, String name, Entry upstream) {
        StratumUpstream pool = upstream.login();
        lines.add("  - " + entry("name", name));
        lines.add("    " + entry("url", pool.url()));
        lines.add("    " + entry("user", pool.user()));
        if (!pool.password().equals(NO_PASSWORD)) {
            lines.add("    " + entry("password", pool.password()));
        }
        if (!upstream.paysTo().isEmpty()) {
            lines.add(
                    "    # Your payout address at that pool. Whatever arrives there is shared as earnings, so use it for nothing else.");
            lines.add("    " + entry("paysTo", upstream.paysTo()));
            lines.add("    # Which work a payment is for; see docs/guides/upstream-earnings.md.");
            lines.add("    " + entry("pays", upstream.pays().toString()));
        }
    }
}
