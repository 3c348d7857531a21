package io.otedama.p2p;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.p2p.OwnNodes.Answer;
import io.otedama.p2p.OwnNodes.Holding;
import io.otedama.p2p.OwnNodes.Standing;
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
 * pool's. It then requests the blocks that a daemon lacks, from the fork point forward and {@value #BATCH} at a time,
 * and submits them to the daemons in order.
 *
 * <p>Not thread-safe.
 */
final class Catchup {
    /** The number of blocks requested at a time, once our daemons have accepted the first. */
    static final int BATCH = 4;

    /** The timeout for the first headers. A peer that has them responds immediately. */
    static final long FIRST_PATIENCE_NS = TimeUnit.SECONDS.toNanos(10);

    /** The maximum length of a catch-up: twenty weeks of Bitcoin blocks, or five of Litecoin. */
    static final int MAX_HEADERS = 20_160;

    /** The timeout without progress, which is enough for two megabytes at a third of a megabit per second. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(60);

    private final Link from;
    private final Hash256 goal;
    private final boolean pushed;
    private final FetchContext with;
    private final Consumer<End> then;
    private final ForkSearch search;
    final Map<Hash256, byte[]> arrived = new HashMap<>();
    private final Set<Hash256> awaited = new HashSet<>();
    private final Set<Hash256> putOff = new LinkedHashSet<>();

    /** The blocks that need no further processing. */
    private final Set<Hash256> done = new HashSet<>();

    /** The blocks that our chain lacks, newest first; empty until the fork point is known. */
    private List<Step> road = List.of();

    private boolean looks;
    private boolean submits;
    private boolean ended;
    private int ahead = 1;
    private int asked;
    private int due;
    private long progressNs;

    /** One block of the peer's branch that is being downloaded. */
    private record Step(Hash256 hash, BlockHeader header) {}

    /** The outcome of a catch-up. */
    enum End {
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
     * @param goal the block that our daemons should end up with
     * @param pushed whether the peer has just found the block at the current difficulty, in which case it is submitted
     *     even if its branch has less work
     */
    Catchup(Link from, Hash256 goal, boolean pushed, FetchContext with, Consumer<End> then) {
        this.from = from;
        this.goal = goal;
        this.pushed = pushed;
        this.with = with;
        this.then = then;
        this.search = new ForkSearch();
    }

    Hash256 goal() {
        return goal;
    }

    void begin() {
        onProgress();
        search.goBack();
    }

    void onHeaders(Headers answer) {
        if (!ended) {
            search.onHeaders(answer);
        }
    }

    private void onProgress() {
        progressNs = with.nowNs();
    }

    private void onEnd(End how) {
        if (!ended) {
            ended = true;
            then.accept(how);
        }
    }

    /**
     * Starts the download if the peer's branch has enough work. The check matters because blocks occupy our daemons'
     * disks permanently, and a branch that forks far back is cheap to mine.
     *
     * @param missing the blocks that our chain lacks, newest first
     * @param fork the parent of the oldest missing block
     */
    private void onFork(List<Step> missing, Hash256 fork) {
        if (ended || missing.isEmpty()) {
            onEnd(End.DONE);
            return;
        }
        BigInteger theirs = with.proof().decides() ? work(missing) : BigInteger.ZERO;
        with.workAbove(fork, ours -> {
            boolean worked = with.proof().decides() && with.proof().counts(theirs);
            with.tips().onBranch(from.member(), missing.stream().map(Step::hash).toList(), ours.signum() > 0, worked);
            if (pushed || !with.proof().decides() || (worked && theirs.compareTo(ours) > 0)) {
                road = missing;
                due = missing.size() - 1;
                asked = due;
                goOn();
            } else {
                onEnd(End.LESS_WORK);
            }
        });
    }

    /** Returns the total work of these blocks, in expected hashes. */
    private static BigInteger work(List<Step> blocks) {
        return blocks.stream().map(step -> ProofCheck.work(step.header())).reduce(BigInteger.ZERO, BigInteger::add);
    }

    private void goOn() {
        if (ended) {
            return;
        }
        onProgress();
        while (due >= 0 && done.remove(road.get(due).hash())) {
            due--;
        }
        if (due < 0) {
            onEnd(End.DONE);
            return;
        }
        submitNext();
        lookFurther();
    }

    private void lookFurther() {
        if (!ended && !looks && asked >= 0 && due - asked < ahead) {
            looks = true;
            Step next = road.get(asked);
            with.look(next.hash(), next.header().previousBlock(), holding -> looked(next.hash(), holding));
        }
    }

    private void looked(Hash256 block, Holding holding) {
        looks = false;
        asked--;
        if (ended) {
            return;
        }
        switch (holding.standing()) {
            case SILENT -> onEnd(End.STUCK);
            case REFUSED -> refused(block);
            case BLOCK, CHAIN -> {
                done.add(block);
                goOn();
            }
            case NOTHING, HEADER -> {
                fetch(block, holding.near());
                lookFurther();
            }
        }
    }

    private void fetch(Hash256 block, boolean near) {
        awaited.add(block);
        byte[] known = with.shown().refused(block);
        if (known != null) {
            onWhole(new WholeBlock(block, known));
        } else if (near) {
            with.fetch(block, raw -> onWhole(new WholeBlock(block, raw)));
        } else {
            from.send(new AskForBlock(block));
        }
    }

    void onWhole(WholeBlock answer) {
        Hash256 block = answer.hash();
        if (ended || !awaited.contains(block)) {
            return;
        }
        byte[] raw = answer.rawBlock();
        if (raw.length < BlockHeader.BYTES) {
            if (ahead == 1) {
                onEnd(End.STUCK); // The peer does not have the block.
            } else {
                putOff.add(block); // The peer has served other blocks, so it is probably rate limiting us.
            }
        } else if (!with.proof().nameOf(raw).equals(block)) {
            from.close("it sent a block other than the one requested");
        } else {
            onProgress();
            awaited.remove(block);
            arrived.put(block, raw);
            submitNext();
        }
    }

    private void submitNext() {
        Step next = road.get(due);
        byte[] raw = submits ? null : arrived.remove(next.hash());
        if (raw != null) {
            submits = true;
            with.submit(raw, next.hash(), next.header().previousBlock(), answer -> judged(next.hash(), raw, answer));
        }
    }

    private void judged(Hash256 block, byte[] raw, Answer answer) {
        submits = false;
        if (!(answer instanceof Answer.Judged judged)) {
            onEnd(End.STUCK);
        } else if (judged.result().outcome() == SubmitResult.Outcome.REJECTED) {
            ahead = 1;
            with.shown().onRefused(block, raw);
            refused(block);
        } else {
            ahead = BATCH;
            done.add(block);
            goOn();
        }
    }

    /**
     * Handles a rejected block. A daemon that rejects a block rejects all its descendants, but another daemon may still
     * accept it.
     */
    private void refused(Hash256 block) {
        with.look(goal, block, holding -> {
            if (holding.standing() == Standing.REFUSED) {
                onEnd(End.REFUSED);
            } else {
                done.add(block);
                goOn();
            }
        });
    }

    /** Called periodically: repeats deferred requests, and aborts the catch-up if it has stalled. */
    void tick() {
        long silentNs = with.nowNs() - progressNs;
        if (search.way.isEmpty() && silentNs > FIRST_PATIENCE_NS) {
            onEnd(End.NO_HEADERS);
        } else if (silentNs > PATIENCE_NS && !submits) {
            onEnd(End.STUCK);
        } else {
            search.tick();
            List<Hash256> again = List.copyOf(putOff);
            putOff.clear();
            again.forEach(block -> from.send(new AskForBlock(block)));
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
        private final List<Step> way = new ArrayList<>();

        private Hash256 wanted = goal;
        private boolean withheld;
        private boolean found;

        /** Walks back through the cached headers, then requests more unless our chain contains the next block. */
        void goBack() {
            BlockHeader next = with.shown().header(wanted);
            while (next != null && way.size() <= MAX_HEADERS) {
                step(next);
                next = with.shown().header(wanted);
            }
            if (wanted.equals(Hash256.ZERO)) {
                search(0, way.size());
            } else if (way.isEmpty()) {
                from.send(new AskForHeaders(wanted));
            } else {
                ifInChain(wanted, Hash256.ZERO, () -> search(0, way.size()), this::askFurther);
            }
        }

        private void step(BlockHeader header) {
            way.add(new Step(wanted, header));
            wanted = header.previousBlock();
        }

        private void askFurther() {
            if (way.size() > MAX_HEADERS) {
                onEnd(End.TOO_FAR);
            } else {
                from.send(new AskForHeaders(wanted));
            }
        }

        void onHeaders(Headers answer) {
            if (found || !answer.last().equals(wanted)) {
                return;
            }
            ProofCheck proof = with.proof();
            byte[] headers = answer.headers();
            if (headers.length == 0) {
                withheld = !way.isEmpty();
                if (way.isEmpty()) {
                    onEnd(End.NO_HEADERS);
                }
                return;
            }
            for (int at = 0; at < headers.length; at += BlockHeader.BYTES) {
                byte[] header = Arrays.copyOfRange(headers, at, at + BlockHeader.BYTES);
                if (!proof.nameOf(header).equals(wanted) || (proof.decides() && !proof.isProven(header))) {
                    onEnd(End.NO_HEADERS);
                    return;
                }
                step(BlockHeader.parse(header, 0));
            }
            onProgress();
            goBack();
        }

        private void ifInChain(Hash256 block, Hash256 parent, Runnable yes, Runnable no) {
            with.look(block, parent, holding -> {
                if (holding.standing() == Standing.SILENT) {
                    onEnd(End.STUCK);
                } else {
                    (holding.standing() == Standing.CHAIN ? yes : no).run();
                }
            });
        }

        /**
         * Binary-searches the collected headers for the newest block that is in our chain. {@code high} is the index of
         * a block in our chain, or the size of the list.
         */
        private void search(int low, int high) {
            found = true;
            if (low < high) {
                int middle = (low + high) / 2;
                Step step = way.get(middle);
                ifInChain(
                        step.hash(),
                        step.header().previousBlock(),
                        () -> search(low, middle),
                        () -> search(middle + 1, high));
            } else {
                onFork(way.subList(0, low), low < way.size() ? way.get(low).hash() : wanted);
            }
        }

        /** Called periodically: repeats a headers request that the peer did not serve. */
        void tick() {
            if (withheld) {
                withheld = false;
                from.send(new AskForHeaders(wanted));
            }
        }
    }
}
