package io.otedama.node;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.ErrorHandler;
import io.otedama.error.MemoryShortage;
import io.otedama.error.NodeException;
import io.otedama.internal.Threads;
import io.otedama.node.notify.LongPoll;
import io.otedama.node.notify.TipHint;
import io.otedama.node.rpc.NodeTemplate;
import io.otedama.node.rpc.RpcException;
import io.otedama.spi.PoolClock;
import io.otedama.spi.TemplateListener;
import io.otedama.spi.TemplateSource;
import io.otedama.spi.TemplateUpdate;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches block templates and delivers them to listeners. A single thread does all the work, so listeners receive one
 * update at a time, in order.
 *
 * <p>A template is fetched in three cases: a notification arrives (from ZMQ, a long poll, the daemon monitor or a
 * refresh request); polling {@code getbestblockhash}, which is done in the absence of notifications, shows a new tip;
 * or the current template is older than the refresh interval. The feed then chooses a daemon and calls
 * {@code getblocktemplate}, trying the next daemon if that fails. {@link WorkTip} decides whether the result is
 * current enough to be delivered.
 *
 * <p>On a new tip it first delivers a coinbase-only template, where the chain allows that, and then requests the full
 * one.
 */
@SuppressWarnings("removal")
final class TemplateFeed implements TemplateSource {
    private static final Logger LOG = LoggerFactory.getLogger(TemplateFeed.class);
    private static final String THREAD = "otedama-node-feed";
    private static final String LISTENER = "template listener";

    private final DaemonGroup daemons;

    private final LongPoll longPoll;
    private final PoolClock clock;
    private final ErrorHandler errors;
    private final PendingHint inbox;
    private final CurrentTemplate present;
    private final boolean emptyBlocks;

    /** For each daemon, the unknown template fields for which a block proposal was accepted or inconclusive. */
    private final Map<CoinDaemon, Set<String>> tried = new HashMap<>();

    private final List<TemplateListener> listeners = new CopyOnWriteArrayList<>();
    private final Thread thread = Threads.of(THREAD, this::run);

    private @Nullable CoinDaemon active;
    private @Nullable BlockTemplate fetched;
    private long fetchedNs;
    private boolean lost;
    private volatile FeedState state = FeedState.NONE;

    TemplateFeed(DaemonGroup daemons, LongPoll longPoll, PendingHint inbox, ErrorHandler errors, boolean emptyBlocks) {
        this.daemons = daemons;

        this.longPoll = longPoll;
        this.inbox = inbox;
        this.clock = daemons.clock();
        this.errors = errors;
        this.emptyBlocks = emptyBlocks;
        this.present = new CurrentTemplate(daemons.all(), daemons.timing(), clock);
    }

    @Override
    public void subscribe(TemplateListener listener) {
        listeners.add(Objects.requireNonNull(listener, "listener"));
    }

    @Override
    public void refresh() {
        inbox.refresh();
    }

    /** Returns a snapshot for health checks and the chain view. Thread-safe. */
    FeedState state() {
        return state;
    }

    void start() {
        inbox.onTipHint(TipHint.resync("start"));
        thread.start();
    }

    /** Waits for the feed thread to stop, unless called on that thread. */
    void join(long timeoutMs) {
        if (Thread.currentThread() != thread) {
            Threads.join(thread, timeoutMs);
        }
    }

    private void run() {
        try {
            while (!inbox.isClosed()) {
                PendingHint.Pending pending = inbox.take(daemons.timing().poll().toNanos());
                if (!inbox.isClosed()) {
                    errors.guard(THREAD, () -> step(pending));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Tries the daemons in the order given by {@link #choose} until one has handled the pending hints. */
    private void step(PendingHint.Pending pending) {
        NodeException last = null;
        for (int attempt = 0; attempt < daemons.all().size() && !inbox.isClosed(); attempt++) {
            CoinDaemon daemon = choose();
            if (daemon == null) {
                break;
            }
            try {
                if (isFetchDue(daemon, pending) && beginWithoutTransactions(daemon, pending.hint())) {
                    fetch(daemon, pending.forced());
                }
                return;
            } catch (NodeException e) {
                last = e;
                failed(daemon, e);
            } catch (OutOfMemoryError e) {
                errors.onError(THREAD, e, false);
                last = new NodeException(
                        "there is too little memory for its block template. " + MemoryShortage.advice(), e);
                failed(daemon, last);
            }
        }
        if (!inbox.isClosed()) {
            workIsLost(last);
        }
    }

    private boolean isFetchDue(CoinDaemon daemon, PendingHint.Pending pending) {
        BlockTemplate known = fetched;
        if (daemon != active || known == null || pending.forced()) {
            return true;
        }
        if (pending.hint() != null && !Objects.equals(pending.hint().tip(), known.previousBlock())) {
            return true;
        }
        if (clock.nanoTime() - fetchedNs >= daemons.timing().refresh().toNanos()
                || present.isOrphaned(daemon)
                || present.isDifficultyOver(daemons.guard().known(), known, fetchedNs)) {
            return true;
        }
        return pending.isEmpty() && !daemon.ask(rpc -> rpc.bestBlock()).equals(known.previousBlock());
    }

    /**
     * Delivers a coinbase-only template if possible, so that miners need not stay on the old tip while the node builds
     * its first template on the new one.
     *
     * @return false if another node has the new block and this one does not; its template is then fetched once it
     *     announces the block itself
     */
    private boolean beginWithoutTransactions(CoinDaemon daemon, @Nullable TipHint hint) {
        Hash256 named = hint == null ? null : hint.tip();
        if (!emptyBlocks || beginBy(daemon, named) || named == null) {
            return true;
        }
        return daemons.all().stream()
                .filter(other -> other != daemon && other.probe().isUsable())
                .noneMatch(other -> beginBy(other, named));
    }

    private boolean beginBy(CoinDaemon daemon, @Nullable Hash256 named) {
        try {
            BlockTemplate next = present.replaceByEmpty(daemon, named, network());
            if (next != null) {
                state = new FeedState(daemon, next.previousBlock(), next.height(), fetchedNs, "");
                deliver(new TemplateUpdate(next, false, daemon.name()));
            }
            return next != null;
        } catch (NodeException e) {
            LOG.debug("{}", e.getMessage()); // Fall back to the node's full template.
            return false;
        }
    }

    private void fetch(CoinDaemon daemon, boolean forced) {
        BlockTemplate template = askForWork(daemon, network());
        WorkTip.Verdict verdict = present.judge(daemon, template);
        if (daemon != active) {
            LOG.info("Block templates now come from {}, height {}", daemon, template.height());
        }
        active = daemon;
        fetched = template;
        fetchedNs = clock.nanoTime();
        lost = false;
        daemon.succeeded();
        longPoll.follow(daemon.longPoll(template.previousBlock()));
        if (verdict == WorkTip.Verdict.STALE) {
            staleOffer(daemon, template);
            return;
        }
        boolean newTip = verdict != WorkTip.Verdict.SAME_TIP;
        boolean news = newTip || forced || present.isWorthReplacing(template);
        state = new FeedState(daemon, template.previousBlock(), template.height(), fetchedNs, "");
        if (news) {
            present.replace(template, daemon);
            deliver(new TemplateUpdate(template, verdict == WorkTip.Verdict.REORG, daemon.name()));
        }
        present.lookUpTip(daemon);
    }

    /**
     * Fetches a template. If it has fields that the pool does not understand, a block proposal is validated by the
     * daemon before miners get the job: the fields may be purely informational, or may require additional payees.
     *
     * @throws NodeException if the daemon returns no template, or none that the pool can use
     */
    private BlockTemplate askForWork(CoinDaemon daemon, Network network) {
        NodeTemplate answer = daemon.ask(rpc -> rpc.template(network));
        Set<String> known = tried.computeIfAbsent(daemon, d -> new HashSet<>());
        List<String> unknown = BlockTrial.unknownParts(answer);
        if (!known.containsAll(unknown)) {
            BlockTrial trial = daemon.ask(rpc -> BlockTrial.of(rpc, answer));
            if (trial.outcome() == BlockTrial.Outcome.REFUSED) {
                throw new NodeException(daemon + ": " + trial.about(answer));
            }
            LOG.warn("{}: {}", daemon, trial.about(answer));
            known.addAll(unknown);
        }
        return answer.template();
    }

    private Network network() {
        return Objects.requireNonNull(
                daemons.guard().known(), "a template was requested before the node's chain was verified");
    }

    private void staleOffer(CoinDaemon daemon, BlockTemplate offered) {
        String trouble = WorkTip.Offer.of(offered).ignored(daemon, state.height());
        if (!state.trouble().equals(trouble)) {
            LOG.warn("{}", trouble);
        }
        state = state.with(daemon, fetchedNs, trouble);
    }

    private void deliver(TemplateUpdate update) {
        LOG.debug("{} from {}{}", update.template(), update.source(), update.reorg() ? ", reorganisation" : "");
        for (TemplateListener listener : listeners) {
            errors.guard(LISTENER, () -> listener.onTemplate(update));
        }
    }

    private void failed(CoinDaemon daemon, NodeException e) {
        if (inbox.isClosed()) {
            return; // The call was aborted by our own shutdown.
        }
        String why = String.valueOf(e.getMessage());
        boolean told = why.equals(daemon.failure(clock.nanoTime()));
        daemon.failed(clock.nanoTime(), why);
        if (!told && (daemon == active || !lost)) {
            LOG.warn("Failed to get a block template from {}: {}", daemon, e.getMessage());
        }
        if (daemon == active) {
            active = null;
        }
        if (active == null) { // Otherwise the feed state describes the active daemon, not this one.
            state = state.with(null, fetchedNs, why);
        }
    }

    /** Reports once that no daemon provides templates; the watch and the backoff trigger the next attempt. */
    private void workIsLost(@Nullable NodeException cause) {
        active = null;
        String why = cause == null ? state.trouble() : String.valueOf(cause.getMessage());
        state = state.with(null, fetchedNs, why);
        boolean expected = cause instanceof RpcException rpc && rpc.isTransient();
        if (cause == null && fetched == null) {
            return; // The first probe of the nodes is still in progress.
        }
        if (!lost && !expected) {
            errors.onError("node", cause == null ? unusable() : cause, false);
        }
        lost = true;
    }

    /** Builds the error for an outage that {@code DaemonWatch} detected before the feed did. */
    private NodeException unusable() {
        return new NodeException("no node provides block templates: "
                + daemons.all().stream()
                        .map(daemon -> daemon.probe().trouble())
                        .filter(trouble -> !trouble.isEmpty())
                        .collect(Collectors.joining("; ")));
    }

    /**
     * Chooses the node that supplies templates. Nodes are preferred in the configured order:
     *
     * <pre>
     *   keep the present one while it is usable and not stuck, and does not offer old work where another has newer,
     *     unless one that is preferred to it has been good for returnAfter and is not behind;
     *   otherwise the first usable that is not behind, else not stuck, else any usable; else nobody
     * </pre>
     */
    private @Nullable CoinDaemon choose() {
        long now = clock.nanoTime();
        long returnAfterNs = daemons.timing().returnAfter().toNanos();
        boolean leave =
                present.isContested() && active != null && active.probe().behind();
        if (active != null && isUsable(active, now) && !isStuck(active, now) && !leave) {
            return daemons.all().stream()
                    .takeWhile(d -> d != active)
                    .filter(d -> isUsable(d, now) && !d.probe().behind() && d.isGoodFor(returnAfterNs, now))
                    .findFirst()
                    .orElse(active);
        }
        CoinDaemon chosen = first(d -> isUsable(d, now) && !d.probe().behind());
        chosen = chosen != null ? chosen : first(d -> isUsable(d, now) && !isStuck(d, now));
        return chosen != null ? chosen : first(d -> isUsable(d, now));
    }

    private @Nullable CoinDaemon first(Predicate<CoinDaemon> condition) {
        return daemons.all().stream().filter(condition).findFirst().orElse(null);
    }

    private static boolean isUsable(CoinDaemon daemon, long now) {
        return daemon.probe().isUsable() && daemon.mayBeAsked(now);
    }

    private boolean isStuck(CoinDaemon daemon, long now) {
        return daemon.probe().isStuck(now, daemons.timing().stuckAfter().toNanos());
    }
}
