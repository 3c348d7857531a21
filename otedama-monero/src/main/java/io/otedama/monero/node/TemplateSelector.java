package io.otedama.monero.node;

import io.otedama.internal.Log;
import io.otedama.monero.node.DaemonPoller.Work;
import io.otedama.monero.randomx.RandomX;
import io.otedama.spi.TemplateListener;
import io.otedama.spi.TemplateUpdate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the template of the daemon with the most chain work, preferring the earlier of equal ones. The template's
 * RandomX seed is prepared before miners get it. While any daemon is past an unsupported hard fork, all work is
 * withdrawn, because a daemon that has not been upgraded would offer work on a dead chain. Thread-safe.
 */
final class TemplateSelector {
    private static final Log LOG = Log.of(TemplateSelector.class);

    private final List<DaemonPoller> pollers;
    private final RandomX randomX;
    private final TemplateListener listener;

    private volatile boolean forked;
    private @Nullable DaemonPoller source;
    private @Nullable Work published;

    TemplateSelector(List<DaemonPoller> pollers, RandomX randomX, TemplateListener listener) {
        this.pollers = pollers;
        this.randomX = randomX;
        this.listener = listener;
    }

    /** Publishes the best template if it has changed. Called after each poll of any daemon. */
    synchronized void select() {
        forked = pollers.stream().anyMatch(poller -> poller.unsupportedFork() != null);
        DaemonPoller best = null;
        Work bestWork = null;
        for (DaemonPoller poller : pollers) {
            Work work = poller.work();
            if (work != null && (bestWork == null || hasMoreChainWork(work, bestWork))) {
                best = poller;
                bestWork = work;
            }
        }
        if (!forked && best != null && bestWork != null && !bestWork.equals(published)) {
            publish(best, bestWork);
        }
    }

    private static boolean hasMoreChainWork(Work one, Work other) {
        return one.status().chainWork().compareTo(other.status().chainWork()) > 0;
    }

    private void publish(DaemonPoller poller, Work work) {
        DaemonTemplate template = work.template();
        Work previous = published;
        if (previous != null && poller != source && hasMoreChainWork(previous, work)) {
            return; // This daemon lags behind the one that failed, whose template is still the best.
        }
        boolean reorg = previous != null
                && template.height() <= previous.template().height()
                && !template.parent().equals(previous.template().parent());
        MoneroPuzzle puzzle =
                new MoneroPuzzle(template.blob(), template.target(), randomX.use(template.seed()), () -> forked);
        listener.onTemplate(new TemplateUpdate(
                template.withPuzzle(puzzle), reorg, poller.daemon().name()));
        if (poller != source) {
            LOG.debug("Templates now come from {}", poller.daemon().name());
        }
        source = poller;
        published = work;
        if (!template.nextSeed().isEmpty()) {
            randomX.announce(template.nextSeed());
        }
    }
}
