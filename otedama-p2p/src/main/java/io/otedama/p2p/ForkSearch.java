package io.otedama.p2p;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.p2p.OwnNodes.Standing;
import io.otedama.p2p.link.Link;
import io.otedama.p2p.wire.HeaderMessage.AskForHeaders;
import io.otedama.p2p.wire.HeaderMessage.Headers;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Finds the last block that our chain has in common with a member's.
 *
 * <pre>
 *   headers back from a block of the member, checked -&gt; until our chain has one -&gt; the newest that it has
 * </pre>
 *
 * One thread.
 */
final class ForkSearch {
    /** Twenty weeks of Bitcoin, five of Litecoin. */
    static final int MAX_HEADERS = 20_160;

    private final FetchContext with;
    private final Link from;
    private final ProofCheck proof;
    private final KnownHeaders shown;
    private final Catchup catchup;

    /** From the newest block back. */
    private final List<Step> road = new ArrayList<>();

    private Hash256 wanted;
    private boolean putOff;
    private boolean found;

    /** A block on the way. */
    record Step(Hash256 hash, BlockHeader header) {}

    /**
     * @param newest where the way begins
     * @param catchup hears once how it ended, and before that of each answer of the member
     */
    ForkSearch(Link from, Hash256 newest, FetchContext with, Catchup catchup) {
        this.with = with;
        this.from = from;
        this.wanted = newest;
        this.proof = with.proof();
        this.shown = with.shown();
        this.catchup = catchup;
    }

    /** As far as headers are known, then asks for more, unless our chain has what comes next. */
    void goBack() {
        for (BlockHeader next = shown.header(wanted);
                next != null && road.size() <= MAX_HEADERS;
                next = shown.header(wanted)) {
            step(next);
        }
        if (wanted.equals(Hash256.ZERO)) {
            search(0, road.size());
        } else if (road.isEmpty()) {
            from.send(new AskForHeaders(wanted));
        } else {
            ifInChain(wanted, Hash256.ZERO, () -> search(0, road.size()), this::askFurther);
        }
    }

    private void step(BlockHeader header) {
        road.add(new Step(wanted, header));
        wanted = header.previousBlock();
    }

    private void askFurther() {
        if (road.size() > MAX_HEADERS) {
            catchup.onEnd(Catchup.End.TOO_FAR);
        } else {
            from.send(new AskForHeaders(wanted));
        }
    }

    void onHeaders(Headers answer) {
        if (found || !answer.last().equals(wanted)) {
            return;
        }
        byte[] headers = answer.headers();
        if (headers.length == 0) {
            putOff = !road.isEmpty();
            if (road.isEmpty()) {
                catchup.onEnd(Catchup.End.NO_HEADERS);
            }
            return;
        }
        for (int at = 0; at < headers.length; at += BlockHeader.BYTES) {
            byte[] header = Arrays.copyOfRange(headers, at, at + BlockHeader.BYTES);
            if (!proof.nameOf(header).equals(wanted) || (proof.decides() && !proof.isProven(header))) {
                catchup.onEnd(Catchup.End.NO_HEADERS);
                return;
            }
            step(BlockHeader.parse(header, 0));
        }
        catchup.onProgress();
        goBack();
    }

    private void ifInChain(Hash256 block, Hash256 parent, Runnable yes, Runnable no) {
        with.look(block, parent, holding -> {
            if (holding.standing() == Standing.SILENT) {
                catchup.onEnd(Catchup.End.STUCK);
            } else {
                (holding.standing() == Standing.CHAIN ? yes : no).run();
            }
        });
    }

    /** Halves the part of the road in which the newest block of our chain lies; {@code high} is in it, or the end. */
    private void search(int low, int high) {
        found = true;
        if (low < high) {
            int middle = (low + high) / 2;
            Step step = road.get(middle);
            ifInChain(
                    step.hash(),
                    step.header().previousBlock(),
                    () -> search(low, middle),
                    () -> search(middle + 1, high));
        } else {
            catchup.onFork(
                    road.subList(0, low), low < road.size() ? road.get(low).hash() : wanted);
        }
    }

    /** Expected hashes of all these blocks. */
    static BigInteger work(List<Step> blocks) {
        return blocks.stream().map(step -> ProofCheck.work(step.header())).reduce(BigInteger.ZERO, BigInteger::add);
    }

    /** No header has come yet. */
    boolean isEmpty() {
        return road.isEmpty();
    }

    /** Now and then: asks again for headers that the member would not give at once. */
    void tick() {
        if (putOff) {
            putOff = false;
            from.send(new AskForHeaders(wanted));
        }
    }
}
