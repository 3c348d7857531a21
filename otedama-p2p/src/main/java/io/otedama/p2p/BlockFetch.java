package io.otedama.p2p;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.internal.Log;
import io.otedama.p2p.OwnNodes.BlockStatus;
import io.otedama.p2p.link.Link;
import io.otedama.p2p.wire.LinkMessage.Tip;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Ensures that this pool's daemons have the blocks that peer pools build on. It periodically checks whether their chain
 * contains each peer's tip, and otherwise starts a {@link Catchup}, at most one per peer. Not thread-safe.
 */
final class BlockFetch {
    /** How long our daemons get to receive a peer's new block from their own network before we fetch it. */
    static final long HEAD_START_NS = TimeUnit.SECONDS.toNanos(2);

    /**
     * The maximum retry delay. The delay doubles after each unsuccessful fetch and is reset when either pool's tip
     * changes.
     */
    static final long MAX_RETRY_DELAY_NS = TimeUnit.MINUTES.toNanos(10);

    /** How often a peer's tip is checked again, because a daemon can lose blocks, for example across a restart. */
    static final long RECHECK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    /** The retry delay when a daemon is too far behind for a catch-up and must sync from its own network instead. */
    private static final long TOO_FAR_RETRY_NS = TimeUnit.HOURS.toNanos(1);

    /**
     * The maximum number of peers from which the same block is fetched at once. More than one, because a peer may be
     * slow.
     */
    private static final int MAX_SOURCES = 2;

    private static final Log LOG = Log.of(BlockFetch.class);

    private final FetchContext context;
    private final Map<Link, Branch> branches = new LinkedHashMap<>();

    /** The peer tip most recently found in our chain. Cached because all peers usually have the same tip. */
    private Hash256 commonTip = Hash256.ZERO;

    private long commonTipCheckedNs;

    BlockFetch(FetchContext context) {
        this.context = context;
    }

    /** The tip that a peer pool has announced, and the progress of fetching it. */
    private static final class Branch {
        private @Nullable Tip tip;

        /** Whether our chain contained the peer's tip at the last check. */
        private boolean inOurChain = true;

        private long nextCheckNs;
        private long retryDelayNs = HEAD_START_NS;
        private boolean checkPending;
        private @Nullable Catchup catchup;

        private void backOff(long nowNs) {
            catchup = null;
            nextCheckNs = nowNs + retryDelayNs;
            retryDelayNs = Math.min(2 * retryDelayNs, MAX_RETRY_DELAY_NS);
        }
    }

    void onOpen(Link link) {
        branches.put(link, new Branch());
    }

    void onClosed(Link link) {
        branches.remove(link);
    }

    /**
     * Resets the retry delays, because our daemons may now accept blocks that they rejected or did not connect before.
     */
    void onOwnTip() {
        long nowNs = context.nowNs();
        branches.values().stream().filter(branch -> !branch.inOurChain).forEach(branch -> {
            branch.retryDelayNs = HEAD_START_NS;
            branch.nextCheckNs = Math.min(branch.nextCheckNs, nowNs);
        });
    }

    void onTip(Link from, Tip peerTip) {
        Branch branch = branches.get(from);
        if (branch != null && !peerTip.equals(branch.tip)) {
            long startNs = context.nowNs() + HEAD_START_NS;
            // Keeps an earlier deadline, or a peer that finds blocks quickly would restart the head start forever.
            branch.nextCheckNs = branch.inOurChain ? startNs : Math.min(branch.nextCheckNs, startNs);
            branch.tip = peerTip;
            branch.inOurChain = false;
            branch.retryDelayNs = HEAD_START_NS;
        }
    }

    /** Requests a block that a peer has just found, unless a download from that peer is already running. */
    void request(Link from, Hash256 hash) {
        Branch branch = branches.get(from);
        if (branch != null && branch.catchup == null) {
            startCatchup(from, branch, hash, true);
        }
    }

    private void startCatchup(Link from, Branch branch, Hash256 targetBlock, boolean pushed) {
        branch.catchup = new Catchup(
                from, targetBlock, pushed, context, outcome -> onCatchupFinished(from, branch, targetBlock, outcome));
        branch.catchup.start();
    }

    private void onCatchupFinished(Link from, Branch branch, Hash256 targetBlock, Catchup.Outcome outcome) {
        String peerName = from.peerKey().shortText();
        branch.backOff(context.nowNs());
        if (outcome == Catchup.Outcome.TOO_FAR) {
            branch.nextCheckNs = context.nowNs() + TOO_FAR_RETRY_NS;
            branch.inOurChain = true;
            LOG.warn(
                    "Our nodes lack more than {} blocks of peer pool {}'s chain; check that they have peers",
                    Catchup.MAX_HEADERS,
                    peerName);
        } else {
            LOG.info(
                    "Download of missing blocks up to block {} from peer pool {} ended: {}",
                    targetBlock,
                    peerName,
                    outcome);
        }
    }

    /** Returns the running catch-up from this peer, which handles the peer's responses. */
    Optional<Catchup> catchupWith(Link peer) {
        return Optional.ofNullable(branches.get(peer)).map(branch -> branch.catchup);
    }

    /** Returns the size of the downloaded blocks that wait for their turn. */
    long heldBytes() {
        return branches.values().stream()
                .mapToLong(branch -> branch.catchup == null ? 0 : branch.catchup.heldBytes())
                .sum();
    }

    private boolean needsAnotherSource(Hash256 block) {
        return branches.values().stream()
                        .filter(branch -> branch.catchup != null
                                && branch.catchup.targetBlock().equals(block))
                        .count()
                < MAX_SOURCES;
    }

    /** Called periodically: continues running catch-ups, and checks that our daemons have each peer's tip. */
    void tick() {
        long nowNs = context.nowNs();
        List.copyOf(branches.entrySet()).forEach(entry -> {
            Branch branch = entry.getValue();
            Tip peerTip = branch.tip;
            if (branch.catchup != null) {
                branch.catchup.tick();
            } else if (peerTip != null
                    && !branch.checkPending
                    && nowNs - branch.nextCheckNs >= 0
                    && needsAnotherSource(peerTip.hash())) {
                checkTip(entry.getKey(), branch, peerTip, nowNs);
            }
        });
    }

    private void checkTip(Link from, Branch branch, Tip peerTip, long nowNs) {
        if (peerTip.hash().equals(commonTip) && nowNs - commonTipCheckedNs < RECHECK_INTERVAL_NS) {
            branch.inOurChain = true;
            branch.nextCheckNs = commonTipCheckedNs + RECHECK_INTERVAL_NS;
            return;
        }
        branch.checkPending = true;
        BlockHeader header = context.knownHeaders().header(peerTip.hash());
        context.lookUp(
                peerTip.hash(),
                header == null ? Hash256.ZERO : header.previousBlock(),
                status -> onTipChecked(from, branch, peerTip, status));
    }

    private void onTipChecked(Link from, Branch branch, Tip peerTip, BlockStatus status) {
        long nowNs = context.nowNs();
        branch.checkPending = false;
        if (branches.get(from) != branch || branch.catchup != null || !peerTip.equals(branch.tip)) {
            return;
        }
        switch (status.state()) {
            case CHAIN -> {
                branch.inOurChain = true;
                branch.retryDelayNs = HEAD_START_NS;
                branch.nextCheckNs = nowNs + RECHECK_INTERVAL_NS;
                commonTip = peerTip.hash();
                commonTipCheckedNs = nowNs;
            }
            case REFUSED, SILENT -> branch.nextCheckNs = nowNs + RECHECK_INTERVAL_NS;
            default -> startCatchup(from, branch, peerTip.hash(), false);
        }
    }
}
