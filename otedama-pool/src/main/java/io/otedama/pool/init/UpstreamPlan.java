package io.otedama.pool.init;

import static io.otedama.pool.init.PoolPlan.entry;

import io.otedama.chain.Network;
import io.otedama.stratum.upstream.StratumUpstream;
import io.otedama.upstream.WorkSource;
import io.otedama.upstream.WorkSources;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The upstream pools of a new {@code pool.yaml}. Immutable.
 *
 * @param primary null if the pool's own node is the primary source
 * @param backup null for none
 * @param extranonceBytes the smallest extranonce2 that they grant, at most the default
 */
record UpstreamPlan(
        @Nullable StratumUpstream primary, @Nullable StratumUpstream backup, int extranonceBytes) {
    static final UpstreamPlan NONE = new UpstreamPlan(null, null, WorkSources.DEFAULT_EXTRANONCE_BYTES);

    /** The conventional password for a pool that needs none. */
    private static final String NO_PASSWORD = "x";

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

    private static void addPool(List<String> lines, String name, StratumUpstream pool) {
        lines.add("  - " + entry("name", name));
        lines.add("    " + entry("url", pool.url()));
        lines.add("    " + entry("user", pool.user()));
        if (!pool.password().equals(NO_PASSWORD)) {
            lines.add("    " + entry("password", pool.password()));
        }
    }
}
