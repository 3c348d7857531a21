package io.otedama.p2p;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.p2p.OwnNodes.Holding;
import io.otedama.p2p.link.Link;
import io.otedama.p2p.wire.LinkMessage.Tip;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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
    static final long LONGEST_PAUSE_NS = TimeUnit.MINUTES.toNanos(10);

    /** How often a peer's tip is checked again, because a daemon can lose blocks, for example across a restart. */
    static final long LOOK_AGAIN_NS = TimeUnit.SECONDS.toNanos(10);

    /** The retry delay when a daemon is too far behind for a catch-up and must sync from its own network instead. */
    private static final long TOO_FAR_NS = TimeUnit.HOURS.toNanos(1);

    /**
     * The maximum number of peers from which the same block is fetched at once. More than one, because a peer may be
     * slow.
     */
    private static final int MAX_SOURCES = 2;

    private static final Logger LOG = LoggerFactory.getLogger(BlockFetch.class);

    private final FetchContext with;
    private final Map<Link, Branch> branches = new LinkedHashMap<>();

    /** The peer tip most recently found in our chain. Cached because all peers usually have the same tip. */
    private Hash256 common = Hash256.ZERO;

    private long commonNs;

    BlockFetch(FetchContext with) {
        this.with = with;
    }

    /** The tip that a peer pool has announced, and the progress of fetching it. */
    private static final class Branch {
        private @Nullable Tip tip;

        /** Whether our chain contained the peer's tip at the last check. */
        private boolean shared = true;

        private long dueNs;
        private long pauseNs = HEAD_START_NS;
        private boolean looks;
        private @Nullable Catchup catchup;

        private void pause(long nowNs) {
            catchup = null;
            dueNs = nowNs + pauseNs;
            pauseNs = Math.min(2 * pauseNs, LONGEST_PAUSE_NS);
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
        long nowNs = with.nowNs();
        branches.values().stream().filter(branch -> !branch.shared).forEach(branch -> {
            branch.pauseNs = HEAD_START_NS;
            branch.dueNs = Math.min(branch.dueNs, nowNs);
        });
    }

    void onTip(Link from, Tip theirs) {
        Branch branch = branches.get(from);
        if (branch != null && !theirs.equals(branch.tip)) {
            long startNs = with.nowNs() + HEAD_START_NS;
            // Keeps an earlier deadline, or a peer that finds blocks quickly would restart the head start forever.
            branch.dueNs = branch.shared ? startNs : Math.min(branch.dueNs, startNs);
            branch.tip = theirs;
            branch.shared = false;
            branch.pauseNs = HEAD_START_NS;
        }
    }

    /** Requests a block that a peer has just found, unless a download from that peer is already running. */
    void ask(Link from, Hash256 hash) {
        Branch branch = branches.get(from);
        if (branch != null && branch.catchup == null) {
            begin(from, branch, hash, true);
        }
    }

    private void begin(Link from, Branch branch, Hash256 goal, boolean pushed) {
        branch.catchup = new Catchup(from, goal, pushed, with, end -> ended(from, branch, goal, end));
        branch.catchup.begin();
    }

    private void ended(Link from, Branch branch, Hash256 goal, Catchup.End end) {
        String pool = from.member().shortText();
        branch.pause(with.nowNs());
        if (end == Catchup.End.TOO_FAR) {
            branch.dueNs = with.nowNs() + TOO_FAR_NS;
            branch.shared = true;
            LOG.warn(
                    "Our nodes lack more than {} blocks of peer pool {}'s chain; check that they have peers",
                    Catchup.MAX_HEADERS,
                    pool);
        } else {
            LOG.info("Download of missing blocks up to block {} from peer pool {} ended: {}", goal, pool, end);
        }
    }

    /** Returns the running catch-up from this peer, which handles the peer's responses. */
    Optional<Catchup> catchupWith(Link member) {
        return Optional.ofNullable(branches.get(member)).map(branch -> branch.catchup);
    }

    private boolean isWanted(Hash256 block) {
        return branches.values().stream()
                        .filter(branch ->
                                branch.catchup != null && branch.catchup.goal().equals(block))
                        .count()
                < MAX_SOURCES;
    }

    /** Called periodically: continues running catch-ups, and checks that our daemons have each peer's tip. */
    void tick() {
        long nowNs = with.nowNs();
        List.copyOf(branches.entrySet()).forEach(entry -> {
            Branch branch = entry.getValue();
            Tip theirs = branch.tip;
            if (branch.catchup != null) {
                branch.catchup.tick();
            } else if (theirs != null && !branch.looks && nowNs - branch.dueNs >= 0 && isWanted(theirs.hash())) {
                look(entry.getKey(), branch, theirs, nowNs);
            }
        });
    }

    private void look(Link from, Branch branch, Tip theirs, long nowNs) {
        if (theirs.hash().equals(common) && nowNs - commonNs < LOOK_AGAIN_NS) {
            branch.shared = true;
            branch.dueNs = commonNs + LOOK_AGAIN_NS;
            return;
        }
        branch.looks = true;
        BlockHeader header = with.shown().header(theirs.hash());
        with.look(
                theirs.hash(),
                header == null ? Hash256.ZERO : header.previousBlock(),
                holding -> looked(from, branch, theirs, holding));
    }

    private void looked(Link from, Branch branch, Tip theirs, Holding holding) {
        long nowNs = with.nowNs();
        branch.looks = false;
        if (branches.get(from) != branch || branch.catchup != null || !theirs.equals(branch.tip)) {
            return;
        }
        switch (holding.standing()) {
            case CHAIN -> {
                branch.shared = true;
                branch.pauseNs = HEAD_START_NS;
                branch.dueNs = nowNs + LOOK_AGAIN_NS;
                common = theirs.hash();
                commonNs = nowNs;
            }
            case REFUSED, SILENT -> branch.dueNs = nowNs + LOOK_AGAIN_NS;
            default -> begin(from, branch, theirs.hash(), false);
        }
    }
}
