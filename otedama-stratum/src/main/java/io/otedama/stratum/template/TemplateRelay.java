package io.otedama.stratum.template;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.error.ErrorHandler;
import io.otedama.spi.PoolClock;
import io.otedama.spi.TemplateListener;
import io.otedama.spi.TemplateSource;
import io.otedama.spi.TemplateUpdate;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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
 * <p>Thread-safe; listeners are called under the lock, one at a time.
 */
final class TemplateRelay implements TemplateSource {
    private static final Logger LOG = LoggerFactory.getLogger(TemplateRelay.class);

    private enum Origin {
        PROVIDER,
        NODE
    }

    private final String provider;
    private final long patienceNs;
    private final PoolClock clock;
    private final ErrorHandler errors;
    private final Runnable refreshing;
    private final List<TemplateListener> listeners = new CopyOnWriteArrayList<>();

    private Origin inCharge = Origin.PROVIDER;
    private @Nullable Origin deliveredBy;
    private int deliveredHeight;
    private @Nullable TemplateUpdate nodeLatest;
    private int providerHeight;
    private Hash256 providerTip = Hash256.ZERO;
    private boolean providerUsable;
    private @Nullable Long behindSinceNs;
    private String trouble = "not connected yet";
    private boolean stuck;
    private boolean closed;

    /** @param refreshing requests a fresh template from both sources, without blocking */
    TemplateRelay(TemplateProviderConfig config, PoolClock clock, ErrorHandler errors, Runnable refreshing) {
        this.provider = config.name();
        this.patienceNs = config.patience().toNanos();
        this.clock = clock;
        this.errors = errors;
        this.refreshing = refreshing;
    }

    @Override
    public void subscribe(TemplateListener listener) {
        listeners.add(Objects.requireNonNull(listener, "listener"));
    }

    @Override
    public void refresh() {
        refreshing.run();
    }

    /** Handles a template from the node. */
    synchronized void onNode(TemplateUpdate update) {
        nodeLatest = update;
        if (inCharge == Origin.NODE) {
            forward(update, Origin.NODE);
        } else {
            check();
        }
    }

    /** Handles a template from the provider. */
    synchronized void onProvider(BlockTemplate template, boolean reorg) {
        providerUsable = true;
        providerHeight = template.height();
        providerTip = template.previousBlock();
        if (inCharge == Origin.NODE && isElsewhere()) {
            LOG.debug("Deferred {} from {}: the node is on a different tip", template, provider);
            check();
            return;
        }
        TemplateUpdate update = new TemplateUpdate(sinceNodesTime(template), reorg, provider);
        boolean passed = forward(update, Origin.PROVIDER);
        if (passed && inCharge == Origin.NODE) {
            LOG.info("Mining on templates from {} again, height {}", provider, template.height());
            inCharge = Origin.PROVIDER;
        }
        check();
    }

    /**
     * Applies the node's earliest legal time if the node is on the same tip. The provider reports only its own start
     * time, which is later on each new connection, so jobs that a miner declared earlier would be rejected.
     */
    private BlockTemplate sinceNodesTime(BlockTemplate template) {
        BlockTemplate fromNode = nodeLatest == null ? null : nodeLatest.template();
        return fromNode != null && fromNode.previousBlock().equals(template.previousBlock())
                ? template.withMinTime(fromNode.minTime())
                : template;
    }

    /** Records that the provider no longer has a template for its tip. */
    synchronized void onProviderLost(String why) {
        providerUsable = false;
        trouble = why;
        check();
    }

    /**
     * Switches to the node if the provider has been unusable or behind for longer than the timeout.
     * {@link TemplateProviderClient} calls this periodically.
     */
    synchronized void check() {
        TemplateUpdate fromNode = nodeLatest;
        boolean behind = (fromNode != null && fromNode.template().height() > providerHeight) || isElsewhere();
        if (providerUsable && !behind) {
            behindSinceNs = null;
            return;
        }
        if (behindSinceNs == null) {
            behindSinceNs = clock.nanoTime();
        }
        boolean over = clock.nanoTime() - behindSinceNs >= patienceNs;
        if (over && inCharge == Origin.PROVIDER && fromNode != null && forward(fromNode, Origin.NODE)) {
            LOG.warn(
                    "Switched to templates from {}: {} {}",
                    fromNode.source(),
                    provider,
                    providerUsable ? standing() : "provides no templates (" + trouble + ")");
            inCharge = Origin.NODE;
            stuck = providerUsable;
        }
    }

    /** Returns whether the provider is at the node's height but on a different tip. */
    private boolean isElsewhere() {
        return nodeLatest != null
                && nodeLatest.template().height() == providerHeight
                && !nodeLatest.template().previousBlock().equals(providerTip);
    }

    /** Returns whether the provider is the active source and the node's latest template confirms its tip. */
    synchronized boolean isConfirmed() {
        return inCharge == Origin.PROVIDER && providerUsable && behindSinceNs == null && nodeLatest != null;
    }

    /**
     * Returns true once after switching away from a provider that is connected but sends nothing new. Its connection
     * may have died unnoticed and should be reopened.
     */
    synchronized boolean takeStuck() {
        boolean was = stuck;
        stuck = false;
        return was;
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
        TemplateUpdate passed = new TemplateUpdate(update.template(), reorg, update.source());
        for (TemplateListener listener : listeners) {
            errors.guard("template listener", () -> listener.onTemplate(passed));
        }
        return true;
    }

    private String standing() {
        return isElsewhere()
                ? "is on a different tip from the node, " + providerTip
                : "is behind, at height " + providerHeight;
    }

    /** Describes the current problem in one sentence, or returns an empty string while the provider is healthy. */
    synchronized String trouble() {
        if (providerUsable && behindSinceNs == null) {
            return "";
        }
        String who = inCharge == Origin.NODE ? "using the node's templates: " : "no new work: ";
        String what = providerUsable ? standing() : trouble;
        long seconds = behindSinceNs == null ? 0 : TimeUnit.NANOSECONDS.toSeconds(clock.nanoTime() - behindSinceNs);
        return who + provider + " (for " + seconds + " s) " + what;
    }

    /** Returns the height of the last delivered template. */
    synchronized int height() {
        return deliveredHeight;
    }
}
