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
    /** Headers that a member gets once more, for the case that its chain or ours has changed. */
    private static final int OVERLAP = 6;

    /** Headers of a member whose work is checked: a burst, and each second. A check of scrypt takes half a millisecond. */
    private static final int BURST = 2 * GossipMessage.MAX_HEADERS;

    private final FetchContext with;
    private final ProofCheck work;
    private final HeaderTrail trail = new HeaderTrail();
    private final Map<Link, Talk> talks = new LinkedHashMap<>();

    /** Of each member, whatever links it has had. */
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

    /** A member that is far behind gets headers from there on. */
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
                sum = null; // older versions leave a gap after a long absence: what is behind it counts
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

    /** From our chain; null when it is not known how the block hangs together with that. */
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
        /** Behind the tip, unless a member needs more. */
        static final int USUAL = 32;

        /** A node that is busy is asked again, so often for one tip. */
        private static final int MAX_FAILURES = 10;

        private final TreeMap<Integer, byte[]> headers = new TreeMap<>();
        private final TreeMap<Integer, Hash256> blocks = new TreeMap<>();

        private int needed = Integer.MAX_VALUE;
        private boolean asks;
        private int failures;
        private boolean failed;

        void onTip(@Nullable Tip before, Tip now) {
            if (before != null) {
                needed = Math.min(needed, before.height()); // members know what was shown to them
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

        /** Now and then: asks again for what a node has not given. */
        void tick() {
            if (failed && failures < MAX_FAILURES) {
                failed = false;
                fill();
            }
        }

        /** A member knows no block above this. */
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
                keep(height + 1, from.height()); // what is below a gap, or of another branch, leads nowhere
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

        /** One behind the other, from a height up to the tip. */
        byte[] from(int height) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            headers.tailMap(height, true).values().forEach(out::writeBytes);
            return out.toByteArray();
        }
    }
}
