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

    private final FetchContext context;
    private final ProofCheck proofCheck;
    private final RecentHeaders recentHeaders = new RecentHeaders();
    private final Map<Link, PeerSession> sessions = new LinkedHashMap<>();

    /** The verification rate limit of each peer, which survives reconnections. */
    private final Map<PeerKey, TokenBucket> rateLimits = new HashMap<>();

    private @Nullable Tip tip;

    /**
     * A verified block on a peer pool's branch.
     *
     * @param proofCheck total work from the fork point up to it
     */
    private record VerifiedBlock(Hash256 block, BigInteger proofCheck) {}

    /** The state of the header exchange with one peer pool. */
    private static final class PeerSession {
        private final TreeMap<Integer, VerifiedBlock> branch = new TreeMap<>();
        private @Nullable Tip lastSentTip;
        private boolean historyRequested;
    }

    TipProofs(FetchContext context) {
        this.context = context;
        this.proofCheck = context.proof();
    }

    void onOpen(Link link) {
        sessions.put(link, new PeerSession());
        sendProofs();
    }

    void onClosed(Link link) {
        sessions.remove(link);
    }

    void onOwnTip(Tip newTip) {
        Tip previousTip = tip;
        tip = newTip;
        if (!newTip.equals(previousTip)) {
            recentHeaders.onTip(previousTip, newTip);
        }
    }

    void tick() {
        recentHeaders.tick();
    }

    /** Handles a peer's tip announcement. A peer that is far behind is sent headers starting from its own height. */
    void onTip(Link from, Tip peerTip) {
        PeerSession session = sessions.get(from);
        Tip ourTip = tip;
        if (session != null
                && ourTip != null
                && !session.historyRequested
                && peerTip.height() < ourTip.height() - RecentHeaders.DEFAULT_DEPTH) {
            session.historyRequested = true;
            session.lastSentTip = null;
            recentHeaders.extendTo(peerTip.height() - OVERLAP);
        }
    }

    private void sendProofs() {
        Tip currentTip = tip;
        if (currentTip == null || !recentHeaders.has(currentTip.height(), currentTip.hash())) {
            return;
        }
        context.tips().onOwnChain(recentHeaders.blocks);
        sessions.forEach((link, session) -> {
            if (!currentTip.equals(session.lastSentTip)) {
                int from = session.lastSentTip == null
                        ? 0
                        : Math.min(session.lastSentTip.height(), currentTip.height()) - OVERLAP;
                link.send(new TipProof(currentTip.height(), recentHeaders.headersFrom(from)));
                session.lastSentTip = currentTip;
            }
        });
    }

    void onProof(Link from, TipProof proof) {
        PeerSession session = sessions.get(from);
        if (session == null || proof.headers().length == 0) {
            return;
        }
        int height = proof.height() - proof.headers().length / BlockHeader.BYTES;
        Hash256 previous = BlockHeader.parse(proof.headers(), 0).previousBlock();
        BigInteger totalWork = workUpTo(session, height, previous);
        TreeMap<Integer, VerifiedBlock> blocks = new TreeMap<>();
        for (int offset = 0; offset < proof.headers().length; offset += BlockHeader.BYTES) {
            byte[] raw = Arrays.copyOfRange(proof.headers(), offset, offset + BlockHeader.BYTES);
            BlockHeader header = BlockHeader.parse(raw, 0);
            Hash256 hash = proofCheck.blockHash(raw);
            height++;
            if (!header.previousBlock().equals(previous)) {
                // Older versions leave a gap after a long outage, so only the headers after the gap count.
                totalWork = null;
                blocks.clear();
            }
            BigInteger knownWork = workUpTo(session, height, hash);
            if (knownWork == null) {
                if (!tryAcquireCheck(from.peerKey())) {
                    return;
                }
                if (proofCheck.isConclusive() && !proofCheck.hasValidProofOfWork(raw)) {
                    from.close("it sent a header without valid proof of work");
                    return;
                }
                context.knownHeaders().add(hash, header);
            }
            totalWork = knownWork != null || totalWork == null
                    ? knownWork
                    : proofCheck.isConclusive() ? totalWork.add(ProofCheck.work(header)) : totalWork;
            blocks.put(height, new VerifiedBlock(hash, totalWork == null ? BigInteger.ZERO : totalWork));
            previous = hash;
        }
        if (totalWork != null) {
            recordBranch(from, session, blocks);
        }
    }

    private boolean tryAcquireCheck(PeerKey peer) {
        long nowNs = context.nowNs();
        return rateLimits
                .computeIfAbsent(peer, key -> new TokenBucket(BURST, 1, nowNs))
                .tryTake(1, nowNs);
    }

    /**
     * Returns the work from our chain up to a block of the peer's branch, or null if the block is not known to connect
     * to our chain.
     */
    private @Nullable BigInteger workUpTo(PeerSession session, int height, Hash256 block) {
        if (recentHeaders.has(height, block)) {
            return BigInteger.ZERO;
        }
        VerifiedBlock verified = session.branch.get(height);
        return verified != null && verified.block().equals(block) ? verified.proofCheck() : null;
    }

    private void recordBranch(Link from, PeerSession session, NavigableMap<Integer, VerifiedBlock> blocks) {
        int height = blocks.lastKey();
        VerifiedBlock last = blocks.lastEntry().getValue();
        session.branch.tailMap(height, false).clear();
        session.branch.putAll(blocks);
        session.branch.headMap(height - GossipMessage.MAX_HEADERS).clear();
        TreeMap<Integer, Hash256> hashes = new TreeMap<>();
        blocks.forEach((blockHeight, verified) -> hashes.put(blockHeight, verified.block()));
        boolean proven = recentHeaders.has(height, last.block())
                || (proofCheck.isConclusive() && proofCheck.isEnoughWork(last.proofCheck()));
        context.tips().onPeerBlocks(from.peerKey(), hashes, proven);
    }

    /**
     * The recent headers of our daemons' chain, as far back from the tip as peers need. They are sent once they are
     * contiguous.
     */
    private final class RecentHeaders {
        /** The number of headers kept up to the tip, unless a peer needs more. */
        static final int DEFAULT_DEPTH = 32;

        /**
         * The maximum number of failed header requests per tip. Requests are retried because the daemon may be busy.
         */
        private static final int MAX_FAILURES = 10;

        private final TreeMap<Integer, byte[]> headers = new TreeMap<>();
        private final TreeMap<Integer, Hash256> blocks = new TreeMap<>();

        private int lowestNeeded = Integer.MAX_VALUE;
        private boolean requestPending;
        private int failures;
        private boolean failed;

        void onTip(@Nullable Tip previousTip, Tip newTip) {
            if (previousTip != null) {
                // Peers already have the headers up to the previous tip.
                lowestNeeded = Math.min(lowestNeeded, previousTip.height());
            }
            failures = 0;
            retainRange(lowest(newTip, 0), newTip.height());
            fill();
        }

        private void retainRange(int lowest, int highest) {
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

        /** Fetches older headers back to this height, for a peer whose tip is that far behind. */
        void extendTo(int height) {
            if (height < lowestNeeded) {
                lowestNeeded = height;
                fill();
            }
        }

        private static int lowest(Tip tip, int desired) {
            return Math.max(0, Math.max(tip.height() - GossipMessage.MAX_HEADERS + 1, desired));
        }

        private void fill() {
            Tip from = tip;
            if (requestPending || from == null) {
                return;
            }
            Hash256 expected = from.hash();
            int end = lowest(from, Math.min(lowestNeeded, from.height() - DEFAULT_DEPTH + 1));
            int height = from.height();
            byte[] header = headers.get(height);
            while (header != null && has(height, expected)) {
                expected = BlockHeader.parse(header, 0).previousBlock();
                header = headers.get(--height);
            }
            if (height >= end) {
                requestHeader(height, expected);
            } else {
                // Drops headers below a gap or from another branch, since they do not connect to the tip.
                retainRange(height + 1, from.height());
                sendProofs();
            }
        }

        private void requestHeader(int height, Hash256 hash) {
            requestPending = true;
            context.header(hash, header -> {
                requestPending = false;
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
        byte[] headersFrom(int height) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            headers.tailMap(height, true).values().forEach(out::writeBytes);
            return out.toByteArray();
        }
    }
}
