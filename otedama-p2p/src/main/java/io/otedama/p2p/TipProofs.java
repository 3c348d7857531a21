package io.otedama.p2p;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.p2p.link.Link;
import io.otedama.p2p.link.PeerKey;
import io.otedama.p2p.wire.GossipMessage;
import io.otedama.p2p.wire.GossipMessage.TipProof;
import io.otedama.p2p.wire.LinkMessage.Tip;
import io.otedama.security.TokenBucket;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Sends peer pools the headers leading to our tip, and verifies theirs. A tip is proven if every header has valid proof
 * of work and they connect to a block that we know. Not thread-safe.
 */
final class TipProofs {
    /** The number of headers that are resent to a peer, in case either chain has been reorganized. */
    private static final int OVERLAP = 6;

    /**
     * The burst size of the per-peer limit on proof-of-work checks, which refills at one per second. One scrypt check
     * takes half a millisecond.
     */
    private static final int BURST = 2 * GossipMessage.MAX_HEADERS;

    private final FetchContext with;
    private final ProofCheck work;
    private final HeaderTrail trail = new HeaderTrail();
    private final Map<Link, Talk> talks = new LinkedHashMap<>();

    /** The verification rate limit of each peer, which survives reconnections. */
    private final Map<PeerKey, TokenBucket> budgets = new HashMap<>();

    private @Nullable Tip tip;

    /**
     * A verified block on a peer pool's branch.
     *
     * @param work total work from the fork point up to it
     */
    private record Headway(Hash256 block, BigInteger work) {}

    /** The state of the header exchange with one peer pool. */
    private static final class Talk {
        private final TreeMap<Integer, Headway> branch = new TreeMap<>();
        private @Nullable Tip shown;
        private boolean deepened;
    }

    TipProofs(FetchContext with) {
        this.with = with;
        this.work = with.proof();
    }

    void onOpen(Link link) {
        talks.put(link, new Talk());
        showAll();
    }

    void onClosed(Link link) {
        talks.remove(link);
    }

    void onOwnTip(Tip now) {
        Tip before = tip;
        tip = now;
        if (!now.equals(before)) {
            trail.onTip(before, now);
        }
    }

    void tick() {
        trail.tick();
    }

    /** Handles a peer's tip announcement. A peer that is far behind is sent headers starting from its own height. */
    void onTip(Link from, Tip theirs) {
        Talk talk = talks.get(from);
        Tip ours = tip;
        if (talk != null && ours != null && !talk.deepened && theirs.height() < ours.height() - HeaderTrail.USUAL) {
            talk.deepened = true;
            talk.shown = null;
            trail.need(theirs.height() - OVERLAP);
        }
    }

    private void showAll() {
        Tip now = tip;
        if (now == null || !trail.has(now.height(), now.hash())) {
            return;
        }
        with.tips().onOwnChain(trail.blocks);
        talks.forEach((link, talk) -> {
            if (!now.equals(talk.shown)) {
                int from = talk.shown == null ? 0 : Math.min(talk.shown.height(), now.height()) - OVERLAP;
                link.send(new TipProof(now.height(), trail.from(from)));
                talk.shown = now;
            }
        });
    }

    void onProof(Link from, TipProof proof) {
        Talk talk = talks.get(from);
        if (talk == null || proof.headers().length == 0) {
            return;
        }
        int height = proof.height() - proof.headers().length / BlockHeader.BYTES;
        Hash256 previous = BlockHeader.parse(proof.headers(), 0).previousBlock();
        BigInteger sum = workUpTo(talk, height, previous);
        TreeMap<Integer, Headway> blocks = new TreeMap<>();
        for (int at = 0; at < proof.headers().length; at += BlockHeader.BYTES) {
            byte[] raw = Arrays.copyOfRange(proof.headers(), at, at + BlockHeader.BYTES);
            BlockHeader header = BlockHeader.parse(raw, 0);
            Hash256 hash = work.nameOf(raw);
            height++;
            if (!header.previousBlock().equals(previous)) {
                sum = null; // Older versions leave a gap after a long outage, so only the headers after the gap count.
                blocks.clear();
            }
            BigInteger known = workUpTo(talk, height, hash);
            if (known == null) {
                if (!mayCheck(from.member())) {
                    return;
                }
                if (work.decides() && !work.isProven(raw)) {
                    from.close("it sent a header without valid proof of work");
                    return;
                }
                with.shown().add(hash, header);
            }
            sum = known != null || sum == null ? known : work.decides() ? sum.add(ProofCheck.work(header)) : sum;
            blocks.put(height, new Headway(hash, sum == null ? BigInteger.ZERO : sum));
            previous = hash;
        }
        if (sum != null) {
            learn(from, talk, blocks);
        }
    }

    private boolean mayCheck(PeerKey member) {
        long nowNs = with.nowNs();
        return budgets.computeIfAbsent(member, key -> new TokenBucket(BURST, 1, nowNs))
                .tryTake(1, nowNs);
    }

    /**
     * Returns the work from our chain up to a block of the peer's branch, or null if the block is not known to connect
     * to our chain.
     */
    private @Nullable BigInteger workUpTo(Talk talk, int height, Hash256 block) {
        if (trail.has(height, block)) {
            return BigInteger.ZERO;
        }
        Headway known = talk.branch.get(height);
        return known != null && known.block().equals(block) ? known.work() : null;
    }

    private void learn(Link from, Talk talk, NavigableMap<Integer, Headway> blocks) {
        int height = blocks.lastKey();
        Headway last = blocks.lastEntry().getValue();
        talk.branch.tailMap(height, false).clear();
        talk.branch.putAll(blocks);
        talk.branch.headMap(height - GossipMessage.MAX_HEADERS).clear();
        TreeMap<Integer, Hash256> hashes = new TreeMap<>();
        blocks.forEach((at, headway) -> hashes.put(at, headway.block()));
        boolean proven = trail.has(height, last.block()) || (work.decides() && work.counts(last.work()));
        with.tips().onShown(from.member(), hashes, proven);
    }

    /**
     * The recent headers of our daemons' chain, as far back from the tip as peers need. They are sent once they are
     * contiguous.
     */
    private final class HeaderTrail {
        /** The number of headers kept up to the tip, unless a peer needs more. */
        static final int USUAL = 32;

        /**
         * The maximum number of failed header requests per tip. Requests are retried because the daemon may be busy.
         */
        private static final int MAX_FAILURES = 10;

        private final TreeMap<Integer, byte[]> headers = new TreeMap<>();
        private final TreeMap<Integer, Hash256> blocks = new TreeMap<>();

        private int needed = Integer.MAX_VALUE;
        private boolean asks;
        private int failures;
        private boolean failed;

        void onTip(@Nullable Tip before, Tip now) {
            if (before != null) {
                needed = Math.min(needed, before.height()); // Peers already have the headers up to the previous tip.
            }
            failures = 0;
            keep(lowest(now, 0), now.height());
            fill();
        }

        private void keep(int lowest, int highest) {
            headers.headMap(lowest).clear();
            blocks.headMap(lowest).clear();
            headers.tailMap(highest, false).clear();
            blocks.tailMap(highest, false).clear();
        }

        /** Called periodically: retries a failed header request. */
        void tick() {
            if (failed && failures < MAX_FAILURES) {
                failed = false;
                fill();
            }
        }

        /** Extends the headers down to this height, for a peer that knows no later block. */
        void need(int height) {
            if (height < needed) {
                needed = height;
                fill();
            }
        }

        private static int lowest(Tip tip, int wish) {
            return Math.max(0, Math.max(tip.height() - GossipMessage.MAX_HEADERS + 1, wish));
        }

        private void fill() {
            Tip from = tip;
            if (asks || from == null) {
                return;
            }
            Hash256 expected = from.hash();
            int end = lowest(from, Math.min(needed, from.height() - USUAL + 1));
            int height = from.height();
            byte[] header = headers.get(height);
            while (header != null && has(height, expected)) {
                expected = BlockHeader.parse(header, 0).previousBlock();
                header = headers.get(--height);
            }
            if (height >= end) {
                ask(height, expected);
            } else {
                // Drops headers below a gap or from another branch, since they do not connect to the tip.
                keep(height + 1, from.height());
                showAll();
            }
        }

        private void ask(int height, Hash256 hash) {
            asks = true;
            with.header(hash, header -> {
                asks = false;
                if (header.length > 0) {
                    headers.put(height, header);
                    blocks.put(height, hash);
                    fill();
                } else {
                    failed = true;
                    failures++;
                }
            });
        }

        boolean has(int height, Hash256 block) {
            return Objects.equals(block, blocks.get(height));
        }

        /** Returns the concatenated headers from a height up to the tip. */
        byte[] from(int height) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            headers.tailMap(height, true).values().forEach(out::writeBytes);
            return out.toByteArray();
        }
    }
}
