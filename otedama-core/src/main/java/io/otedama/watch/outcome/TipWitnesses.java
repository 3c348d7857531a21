package io.otedama.watch.outcome;

import io.otedama.chain.Hash256;
import io.otedama.internal.RecentMap;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.TemplateUpdate;
import io.otedama.upstream.SourceSwitch.UpstreamState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects the chain tips that the pool's nodes, peer pools and upstreams report. Thread-safe.
 *
 * <p>A node has validated its tip, and a peer pool's counts only once its proof of work has been verified. An upstream
 * merely claims its tip, so {@link TipCheck} requires further evidence before relying on it.
 */
public final class TipWitnesses {
    private static final int MAX_RECENT_BLOCKS = 1_024;

    private final Supplier<List<ComponentHealth>> components;
    private final Map<Hash256, Integer> templateTips = RecentMap.byAge(MAX_RECENT_BLOCKS);
    private @Nullable ChainTip templateTip;
    private long rollbacks;

    /** A named source and the tip that it reports. */
    record Witness(String name, ChainTip tip) {}

    /**
     * A snapshot of all known tips.
     *
     * @param best the highest validated or proven tip; null if there is none
     * @param heights the heights of the blocks that the nodes' templates have built on
     * @param replaced those of these blocks that the templates no longer build on
     * @param claims the upstreams' tips
     * @param rollbacks how often the templates have returned to a lower height, or to a block that they had left
     */
    record View(
            @Nullable Witness best,
            Map<Hash256, Integer> heights,
            Set<Hash256> replaced,
            List<Witness> claims,
            long rollbacks) {}

    /** @param components supplies the health of the nodes and the federation, of which only the facts are read */
    public TipWitnesses(Supplier<List<ComponentHealth>> components) {
        this.components = components;
    }

    /** Records a template of the pool's own nodes, whether or not a job is built from it. */
    public synchronized void onTemplate(TemplateUpdate update) {
        ChainTip tip = new ChainTip(
                update.template().previousBlock(), update.template().height() - 1);
        if (templateTip == null || update.reorg() || tip.height() >= templateTip.height()) {
            rollbacks += isRollback(tip) ? 1 : 0;
            templateTip = tip;
        }
        templateTips.put(tip.block(), tip.height());
    }

    private boolean isRollback(ChainTip next) {
        return templateTip != null
                && !next.equals(templateTip)
                && (next.height() < templateTip.height() || templateTips.containsKey(next.block()));
    }

    View view(List<UpstreamState> upstreams) {
        List<Witness> proven = new ArrayList<>();
        Map<Hash256, Integer> heights;
        Set<Hash256> replaced;
        long rollbacksSoFar;
        synchronized (this) {
            rollbacksSoFar = rollbacks;
            heights = Map.copyOf(templateTips);
            replaced = new HashSet<>(heights.keySet());
            if (templateTip != null) {
                replaced.remove(templateTip.block());
                proven.add(new Witness("the pool's node", templateTip));
            }
        }
        for (ComponentHealth component : components.get()) {
            component
                    .parts()
                    .forEach(part -> tipOf(part).ifPresent(tip -> proven.add(new Witness(part.component(), tip))));
        }
        // After a reorganisation to a shorter chain, a witness that is still on the old chain has a higher but wrong
        // tip.
        Witness best = proven.stream()
                .filter(witness -> !replaced.contains(witness.tip().block()))
                .max(Comparator.comparingInt(witness -> witness.tip().height()))
                .orElse(null);
        return new View(best, heights, replaced, claims(upstreams, replaced), rollbacksSoFar);
    }

    private static Optional<ChainTip> tipOf(ComponentHealth part) {
        String height = part.facts().get("height");
        String block = part.facts().getOrDefault("bestBlock", part.facts().get("block"));
        try {
            return height == null || block == null
                    ? Optional.empty()
                    : Optional.of(new ChainTip(Hash256.ofDisplay(block), Integer.parseInt(height)));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // An application's own node implementation may give these facts another meaning.
        }
    }

    private static List<Witness> claims(List<UpstreamState> upstreams, Set<Hash256> replaced) {
        List<Witness> claims = new ArrayList<>();
        for (UpstreamState upstream : upstreams) {
            Hash256 block = upstream.previousBlock();
            if (block != null && !replaced.contains(block)) {
                claims.add(new Witness("upstream " + upstream.name(), new ChainTip(block, upstream.height() - 1)));
            }
        }
        return claims;
    }
}
