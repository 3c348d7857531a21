package io.otedama.p2p;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.p2p.OwnNodes.BlockState;
import io.otedama.p2p.OwnNodes.BlockStatus;
import io.otedama.p2p.OwnNodes.SubmitResponse;
import io.otedama.p2p.link.Link;
import io.otedama.p2p.wire.HeaderMessage.AskForHeaders;
import io.otedama.p2p.wire.HeaderMessage.Headers;
import io.otedama.p2p.wire.LinkMessage.AskForBlock;
import io.otedama.p2p.wire.LinkMessage.WholeBlock;
import io.otedama.spi.SubmitResult;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Downloads the blocks that this pool's daemons lack, up to a given block of a peer pool's chain. Each missing block is
 * transferred once, and only a few are held in memory.
 *
 * <p>It first finds the fork point ({@code ForkSearch}) and checks that the peer's branch has more work than this
 * pool's. It then requests the blocks that a daemon lacks, from the fork point forward and {@value #BATCH_SIZE} at a time,
 * and submits them to the daemons in order.
 *
 * <p>Not thread-safe.
 */
final class Catchup {
    /** The number of blocks requested at a time, once our daemons have accepted the first. It is lower for large blocks. */
    static final int BATCH_SIZE = 4;

    /** The timeout for the first headers. A peer that has them responds immediately. */
    static final long FIRST_HEADERS_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    /** The maximum length of a catch-up: twenty weeks of Bitcoin blocks, or five of Litecoin. */
    static final int MAX_HEADERS = 20_160;

    /** The timeout without progress, which is enough for two megabytes at a third of a megabit per second. */
    private static final long STALL_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    private final Link from;
    private final Hash256 targetBlock;
    private final boolean pushed;
    private final FetchContext context;
    private final Consumer<Outcome> callback;
    private final ForkSearch search;
    final Map<Hash256, byte[]> received = new HashMap<>();
    private final Set<Hash256> requested = new HashSet<>();
    private final Set<Hash256> deferred = new LinkedHashSet<>();

    /** The blocks that need no further processing. */
    private final Set<Hash256> done = new HashSet<>();

    /** The blocks that our chain lacks, newest first; empty until the fork point is known. */
    private List<BranchBlock> missingBlocks = List.of();

    private boolean lookupPending;
    private boolean submitPending;
    private boolean finished;
    private int maxInFlight = 1;
    private boolean isLastAccepted;
    private int nextRequestIndex;
    private int nextSubmitIndex;
    private long lastProgressNs;

    /** One block of the peer's branch that is being downloaded. */
    private record BranchBlock(Hash256 hash, BlockHeader header) {}

    /** The outcome of a catch-up. */
    enum Outcome {
        /** Our daemons have the block. */
        DONE,
        /** Our branch has at least as much work, so the peer will switch to it. */
        LESS_WORK,
        /** The peer sent no usable headers. */
        NO_HEADERS,
        /** Our daemons rejected the peer's branch. */
        REFUSED,
        /** More blocks are missing than a catch-up downloads. */
        TOO_FAR,
        /** The peer or our daemons stopped responding. */
        STUCK
    }

    /**
     * @param targetBlock the block that our daemons should end up with
     * @param pushed whether the peer has just found the block at the current difficulty, in which case it is submitted
     *     even if its branch has less work
     */
    Catchup(Link from, Hash256 targetBlock, boolean pushed, FetchContext context, Consumer<Outcome> callback) {
        this.from = from;
        this.targetBlock = targetBlock;
        this.pushed = pushed;
        this.context = context;
        this.callback = callback;
        this.search = new ForkSearch();
    }

    Hash256 targetBlock() {
        return targetBlock;
    }

    void start() {
        onProgress();
        search.walkBack();
    }

    void onHeaders(Headers response) {
        if (!finished) {
            search.onHeaders(response);
        }
    }

    private void onProgress() {
        lastProgressNs = context.nowNs();
    }

    private void finish(Outcome outcome) {
        if (!finished) {
            finished = true;
            callback.accept(outcome);
        }
    }

    /**
     * Starts the download if the peer's branch has enough work. The check matters because blocks occupy our daemons'
     * disks permanently, and a branch that forks far back is cheap to mine.
     *
     * @param missing the blocks that our chain lacks, newest first
     * @param fork the parent of the oldest missing block
     */
    private void onFork(List<BranchBlock> missing, Hash256 fork) {
        if (finished || missing.isEmpty()) {
            finish(Outcome.DONE);
            return;
        }
        BigInteger peerWork = context.proof().isConclusive() ? totalWork(missing) : BigInteger.ZERO;
        context.workAbove(fork, ourWork -> {
            boolean hasEnoughWork =
                    context.proof().isConclusive() && context.proof().isEnoughWork(peerWork);
            context.tips()
                    .onBranch(
                            from.peerKey(),
                            missing.stream().map(BranchBlock::hash).toList(),
                            ourWork.signum() > 0,
                            hasEnoughWork);
            if (pushed || !context.proof().isConclusive() || (hasEnoughWork && peerWork.compareTo(ourWork) > 0)) {
                missingBlocks = missing;
                nextSubmitIndex = missing.size() - 1;
                nextRequestIndex = nextSubmitIndex;
                advance();
            } else {
                finish(Outcome.LESS_WORK);
            }
        });
    }

    /** Returns the total work of these blocks, in expected hashes. */
    private static BigInteger totalWork(List<BranchBlock> blocks) {
        return blocks.stream().map(step -> ProofCheck.work(step.header())).reduce(BigInteger.ZERO, BigInteger::add);
    }

    private void advance() {
        if (finished) {
            return;
        }
        onProgress();
        while (nextSubmitIndex >= 0
                && done.remove(missingBlocks.get(nextSubmitIndex).hash())) {
            nextSubmitIndex--;
        }
        if (nextSubmitIndex < 0) {
            finish(Outcome.DONE);
            return;
        }
        submitNext();
        lookUpNext();
    }

    private void lookUpNext() {
        if (!finished && !lookupPending && nextRequestIndex >= 0 && nextSubmitIndex - nextRequestIndex < maxInFlight) {
            lookupPending = true;
            BranchBlock next = missingBlocks.get(nextRequestIndex);
            context.lookUp(next.hash(), next.header().previousBlock(), status -> onLookedUp(next.hash(), status));
        }
    }

    private void onLookedUp(Hash256 block, BlockStatus status) {
        lookupPending = false;
        nextRequestIndex--;
        if (finished) {
            return;
        }
        switch (status.state()) {
            case SILENT -> finish(Outcome.STUCK);
            case REFUSED -> onRejected(block);
            case BLOCK, CHAIN -> {
                done.add(block);
                advance();
            }
            case NOTHING, HEADER -> {
                fetch(block, status.availableLocally());
                lookUpNext();
            }
        }
    }

    private void fetch(Hash256 block, boolean availableLocally) {
        requested.add(block);
        byte[] cached = context.knownHeaders().rejectedBlock(block);
        if (cached != null) {
            onBlock(new WholeBlock(block, cached));
        } else if (availableLocally) {
            context.fetch(block, raw -> onBlock(new WholeBlock(block, raw)));
        } else {
            from.send(new AskForBlock(block));
        }
    }

    void onBlock(WholeBlock response) {
        Hash256 block = response.hash();
        if (finished || !requested.contains(block)) {
            return;
        }
        byte[] raw = response.rawBlock();
        if (raw.length < BlockHeader.BYTES) {
            if (!isLastAccepted) {
                finish(Outcome.STUCK); // The peer does not have the block.
            } else {
                deferred.add(block); // The peer has served other blocks, so it is probably rate limiting us.
            }
        } else if (!context.proof().blockHash(raw).equals(block)) {
            from.close("it sent a block other than the one requested");
        } else {
            onProgress();
            requested.remove(block);
            received.put(block, raw);
            submitNext();
        }
    }

    long heldBytes() {
        return received.values().stream().mapToLong(raw -> raw.length).sum();
    }

    private void submitNext() {
        BranchBlock next = missingBlocks.get(nextSubmitIndex);
        byte[] raw = submitPending ? null : received.remove(next.hash());
        if (raw != null) {
            submitPending = true;
            context.submit(
                    raw,
                    next.hash(),
                    next.header().previousBlock(),
                    response -> onSubmitted(next.hash(), raw, response));
        }
    }

    private void onSubmitted(Hash256 block, byte[] raw, SubmitResponse response) {
        submitPending = false;
        if (!(response instanceof SubmitResponse.Evaluated judged)) {
            finish(Outcome.STUCK);
        } else if (judged.result().outcome() == SubmitResult.Outcome.REJECTED) {
            isLastAccepted = false;
            maxInFlight = 1;
            context.knownHeaders().onRejected(block, raw);
            onRejected(block);
        } else {
            isLastAccepted = true;
            maxInFlight = (int) Math.min(BATCH_SIZE, 1 + context.memory().maxRetainedBytes() / raw.length);
            done.add(block);
            advance();
        }
    }

    /**
     * Handles a rejected block. A daemon that rejects a block rejects all its descendants, but another daemon may still
     * accept it.
     */
    private void onRejected(Hash256 block) {
        context.lookUp(targetBlock, block, status -> {
            if (status.state() == BlockState.REFUSED) {
                finish(Outcome.REFUSED);
            } else {
                done.add(block);
                advance();
            }
        });
    }

    /** Called periodically: repeats deferred requests, and aborts the catch-up if it has stalled. */
    void tick() {
        long idleNs = context.nowNs() - lastProgressNs;
        if (search.branch.isEmpty() && idleNs > FIRST_HEADERS_TIMEOUT_NS) {
            finish(Outcome.NO_HEADERS);
        } else if (idleNs > STALL_TIMEOUT_NS && !submitPending) {
            finish(Outcome.STUCK);
        } else {
            search.tick();
            List<Hash256> retries = List.copyOf(deferred);
            deferred.clear();
            retries.forEach(block -> from.send(new AskForBlock(block)));
        }
    }

    /**
     * Finds the fork point: the last block that our chain has in common with a peer pool's.
     *
     * <p>It requests and verifies headers, going backwards from one of the peer's blocks, until it reaches a block
     * that this pool's chain contains. The newest such block is the fork point.
     */
    private final class ForkSearch {
        /** The headers collected so far, newest first. */
        private final List<BranchBlock> branch = new ArrayList<>();

        private Hash256 nextHash = targetBlock;
        private boolean withheld;
        private boolean forkReached;

        /** Walks back through the cached headers, then requests more unless our chain contains the next block. */
        void walkBack() {
            BlockHeader next = context.knownHeaders().header(nextHash);
            while (next != null && branch.size() <= MAX_HEADERS) {
                addHeader(next);
                next = context.knownHeaders().header(nextHash);
            }
            if (nextHash.equals(Hash256.ZERO)) {
                bisect(0, branch.size());
            } else if (branch.isEmpty()) {
                from.send(new AskForHeaders(nextHash));
            } else {
                ifInChain(nextHash, Hash256.ZERO, () -> bisect(0, branch.size()), this::requestMoreHeaders);
            }
        }

        private void addHeader(BlockHeader header) {
            branch.add(new BranchBlock(nextHash, header));
            nextHash = header.previousBlock();
        }

        private void requestMoreHeaders() {
            if (branch.size() > MAX_HEADERS) {
                finish(Outcome.TOO_FAR);
            } else {
                from.send(new AskForHeaders(nextHash));
            }
        }

        void onHeaders(Headers response) {
            if (forkReached || !response.last().equals(nextHash)) {
                return;
            }
            ProofCheck proof = context.proof();
            byte[] headers = response.headers();
            if (headers.length == 0) {
                withheld = !branch.isEmpty();
                if (branch.isEmpty()) {
                    finish(Outcome.NO_HEADERS);
                }
                return;
            }
            for (int offset = 0; offset < headers.length; offset += BlockHeader.BYTES) {
                byte[] header = Arrays.copyOfRange(headers, offset, offset + BlockHeader.BYTES);
                if (!proof.blockHash(header).equals(nextHash)
                        || (proof.isConclusive() && !proof.hasValidProofOfWork(header))) {
                    finish(Outcome.NO_HEADERS);
                    return;
                }
                addHeader(BlockHeader.parse(header, 0));
            }
            onProgress();
            walkBack();
        }

        private void ifInChain(Hash256 block, Hash256 parent, Runnable ifPresent, Runnable ifAbsent) {
            context.lookUp(block, parent, status -> {
                if (status.state() == BlockState.SILENT) {
                    finish(Outcome.STUCK);
                } else {
                    (status.state() == BlockState.CHAIN ? ifPresent : ifAbsent).run();
                }
            });
        }

        /**
         * Binary-searches the collected headers for the newest block that is in our chain. {@code high} is the index of
         * a block in our chain, or the size of the list.
         */
        private void bisect(int low, int high) {
            forkReached = true;
            if (low < high) {
                int middle = (low + high) / 2;
                BranchBlock step = branch.get(middle);
                ifInChain(
                        step.hash(),
                        step.header().previousBlock(),
                        () -> bisect(low, middle),
                        () -> bisect(middle + 1, high));
            } else {
                onFork(
                        branch.subList(0, low),
                        low < branch.size() ? branch.get(low).hash() : nextHash);
            }
        }

        /** Called periodically: repeats a headers request that the peer did not serve. */
        void tick() {
            if (withheld) {
                withheld = false;
                from.send(new AskForHeaders(nextHash));
            }
        }
    }
}
