package io.otedama.stratum.template;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.error.ErrorHandler;
import io.otedama.internal.Log;
import io.otedama.spi.PoolClock;
import io.otedama.spi.RedundantTemplates;
import io.otedama.spi.TemplateListener;
import io.otedama.spi.TemplateSource;
import io.otedama.spi.TemplateUpdate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Forwards templates from either the Template Provider or the fallback node, never from both at once.
 *
 * <p>It switches to the node when, for longer than the configured {@code patience}, the provider has been unavailable,
 * at a lower height than the node, or at the same height on a different tip. It switches back with the provider's
 * first template that is not below the height already delivered and does not compete with the node's tip at the same
 * height.
 *
 * <p>The height decreases only if the source of the previous template reports a reorg. One source's chain says nothing
 * about the other's, so after a switch, templates below the height already reached are deferred until the new source
 * has caught up. A template at the same height on another tip is forwarded for a while, since either tip may win.
 *
 * <p>A provider whose templates fail their trials is left at once, and used only while the node is down.
 *
 * <p>Thread-safe; listeners are called under the lock, one at a time.
 */
final class TemplateRelay implements TemplateSource, RedundantTemplates {
    private static final Log LOG = Log.of(TemplateRelay.class);

    private enum Origin {
        PROVIDER,
        NODE
    }

    private final String provider;
    private final long failoverTimeoutNs;
    private final PoolClock clock;
    private final ErrorHandler errors;
    private final Runnable refreshAction;
    private final BooleanSupplier isNodeDown;
    private final RedundantTemplates nodes;
    private final List<TemplateListener> listeners = new CopyOnWriteArrayList<>();

    private Origin activeSource = Origin.PROVIDER;
    private @Nullable Origin deliveredBy;
    private int deliveredHeight;
    private @Nullable TemplateUpdate nodeLatest;
    private @Nullable BlockTemplate providerLatest;
    private String trialFailure = "";
    private int providerHeight;
    private Hash256 providerTip = Hash256.ZERO;
    private boolean providerUsable;
    private @Nullable Long behindSinceNs;
    private String problem = "not connected yet";
    private boolean stuck;
    private boolean closed;

    /** @param refreshAction requests a fresh template from both sources, without blocking */
    TemplateRelay(
            TemplateProviderConfig config,
            PoolClock clock,
            ErrorHandler errors,
            Runnable refreshAction,
            RedundantTemplates nodes,
            BooleanSupplier isNodeDown) {
        this.nodes = nodes;
        this.isNodeDown = isNodeDown;
        this.provider = config.name();
        this.failoverTimeoutNs = config.patience().toNanos();
        this.clock = clock;
        this.errors = errors;
        this.refreshAction = refreshAction;
    }

    @Override
    public void subscribe(TemplateListener listener) {
        listeners.add(Objects.requireNonNull(listener, "listener"));
    }

    @Override
    public void refresh() {
        refreshAction.run();
    }

    @Override
    public List<String> sources() {
        return Stream.concat(Stream.of(provider), nodes.sources().stream()).toList();
    }

    @Override
    public Optional<BlockTemplate> templateOf(String source) {
        return source.equals(provider) ? providerTemplate() : nodes.templateOf(source);
    }

    private synchronized Optional<BlockTemplate> providerTemplate() {
        return providerUsable ? Optional.ofNullable(providerLatest) : Optional.empty();
    }

    @Override
    public void avoid(Map<String, String> reasons) {
        synchronized (this) {
            trialFailure = reasons.getOrDefault(provider, "");
        }
        nodes.avoid(reasons);
        refresh();
    }

    /** Returns why trial blocks have made the provider the last resort; empty if they have not. */
    synchronized String trialFailure() {
        return trialFailure;
    }

    /** Handles a template from the node. */
    synchronized void onNodeTemplate(TemplateUpdate update) {
        nodeLatest = update;
        if (activeSource == Origin.NODE) {
            forward(update, Origin.NODE);
        } else if (!trialFailure.isEmpty()) {
            // The provider's height may be the very thing that is wrong, so the node may lower it.
            activeSource = Origin.NODE;
            deliveredBy = Origin.NODE;
            boolean isLower = update.template().height() < deliveredHeight;
            forward(new TemplateUpdate(update.template(), isLower, update.source()), Origin.NODE);
        } else {
            check();
        }
    }

    /** Handles a template from the provider. */
    synchronized void onProviderTemplate(BlockTemplate template, boolean reorg) {
        providerUsable = true;
        providerHeight = template.height();
        providerTip = template.previousBlock();
        providerLatest = template;
        if (!trialFailure.isEmpty() && !isNodeDown.getAsBoolean()) {
            check();
            return;
        }
        if (activeSource == Origin.NODE && isOnDifferentTip()) {
            LOG.debug("Deferred {} from {}: the node is on a different tip", template, provider);
            check();
            return;
        }
        TemplateUpdate update = new TemplateUpdate(withNodeMinTime(template), reorg, provider);
        boolean forwarded = forward(update, Origin.PROVIDER);
        if (forwarded && activeSource == Origin.NODE) {
            LOG.info("Mining on templates from {} again, height {}", provider, template.height());
            activeSource = Origin.PROVIDER;
        }
        check();
    }

    /**
     * Applies the node's earliest legal time if the node is on the same tip. The provider reports only its own start
     * time, which is later on each new connection, so jobs that a miner declared earlier would be rejected.
     */
    private BlockTemplate withNodeMinTime(BlockTemplate template) {
        BlockTemplate fromNode = nodeLatest == null ? null : nodeLatest.template();
        return fromNode != null && fromNode.previousBlock().equals(template.previousBlock())
                ? template.withMinTime(fromNode.minTime())
                : template;
    }

    /** Records that the provider no longer has a template for its tip. */
    synchronized void onProviderLost(String reason) {
        providerUsable = false;
        problem = reason;
        check();
    }

    /**
     * Switches to the node if the provider has been unusable or behind for longer than the timeout.
     * {@link TemplateProviderClient} calls this periodically.
     */
    synchronized void check() {
        TemplateUpdate fromNode = nodeLatest;
        boolean behind = (fromNode != null && fromNode.template().height() > providerHeight) || isOnDifferentTip();
        if (providerUsable && !behind) {
            behindSinceNs = null;
            return;
        }
        if (behindSinceNs == null) {
            behindSinceNs = clock.nanoTime();
        }
        boolean timedOut = clock.nanoTime() - behindSinceNs >= failoverTimeoutNs;
        if (timedOut && activeSource == Origin.PROVIDER && fromNode != null && forward(fromNode, Origin.NODE)) {
            LOG.warn(
                    "Switched to templates from {}: {} {}",
                    fromNode.source(),
                    provider,
                    providerUsable ? describeLag() : "provides no templates (" + problem + ")");
            activeSource = Origin.NODE;
            stuck = providerUsable;
        }
    }

    /** Returns whether the provider is at the node's height but on a different tip. */
    private boolean isOnDifferentTip() {
        return nodeLatest != null
                && nodeLatest.template().height() == providerHeight
                && !nodeLatest.template().previousBlock().equals(providerTip);
    }

    /** Returns whether the provider is the active source and the node's latest template confirms its tip. */
    synchronized boolean isConfirmed() {
        return activeSource == Origin.PROVIDER && providerUsable && behindSinceNs == null && nodeLatest != null;
    }

    /**
     * Returns true once after switching away from a provider that is connected but sends nothing new. Its connection
     * may have died unnoticed and should be reopened.
     */
    synchronized boolean takeStuck() {
        boolean wasStuck = stuck;
        stuck = false;
        return wasStuck;
    }

    /** Stops delivering templates. */
    synchronized void close() {
        closed = true;
    }

    /**
     * Passes a template to the listeners.
     *
     * @return false if it is deferred
     */
    private boolean forward(TemplateUpdate update, Origin origin) {
        boolean reorg = update.reorg() && deliveredBy == origin;
        int height = update.template().height();
        if (closed || (height < deliveredHeight && !reorg)) {
            LOG.debug(
                    "Deferred {} from {}: the pool already mines at height {}",
                    update.template(),
                    update.source(),
                    deliveredHeight);
            return false;
        }
        deliveredBy = origin;
        deliveredHeight = height;
        TemplateUpdate forwarded = new TemplateUpdate(update.template(), reorg, update.source());
        for (TemplateListener listener : listeners) {
            errors.guard("template listener", () -> listener.onTemplate(forwarded));
        }
        return true;
    }

    private String describeLag() {
        return isOnDifferentTip()
                ? "is on a different tip from the node, " + providerTip
                : "is behind, at height " + providerHeight;
    }

    /** Describes the current problem in one sentence, or returns an empty string while the provider is healthy. */
    synchronized String problem() {
        if (providerUsable && behindSinceNs == null) {
            return "";
        }
        String prefix = activeSource == Origin.NODE ? "using the node's templates: " : "no new work: ";
        String detail = providerUsable ? describeLag() : problem;
        long seconds = behindSinceNs == null ? 0 : TimeUnit.NANOSECONDS.toSeconds(clock.nanoTime() - behindSinceNs);
        return prefix + provider + " (for " + seconds + " s) " + detail;
    }

    /** Returns the height of the last delivered template. */
    synchronized int height() {
        return deliveredHeight;
    }
}
