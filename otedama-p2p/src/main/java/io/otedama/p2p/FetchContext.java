package io.otedama.p2p;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.internal.RecentMap;
import io.otedama.p2p.OwnNodes.Answer;
import io.otedama.p2p.OwnNodes.Holding;
import java.math.BigInteger;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What all that fetches blocks has in common.
 *
 * @param own runs what follows from an answer of the nodes, on the thread of the rest
 * @param clock monotonic nanoseconds
 * @param shown shared with whatever else hears members' headers
 */
record FetchContext(
        OwnNodes nodes, Executor own, LongSupplier clock, ProofCheck proof, KnownHeaders shown, TipWatch tips) {
    /**
     * By the system's clock, and with no header known yet.
     *
     * @param watch whether anybody hears that a member's chain differs
     */
    FetchContext(OwnNodes nodes, Executor own, ProofCheck proof, boolean watch) {
        this(
                nodes,
                own,
                System::nanoTime,
                proof,
                new KnownHeaders(),
                new TipWatch(System::nanoTime, watch, proof.decides()));
    }

    long nowNs() {
        return clock.getAsLong();
    }

    /** As {@link OwnNodes#submit}. This and the following answer on the thread of the rest. */
    void submit(byte[] rawBlock, Hash256 hash, Hash256 parent, Consumer<Answer> then) {
        nodes.submit(rawBlock, hash, parent, onOwnThread(then));
    }

    void fetch(Hash256 hash, Consumer<byte[]> then) {
        nodes.fetch(hash, onOwnThread(then));
    }

    /** The 80 bytes of that very block's header; nothing when the nodes give none, or something else. */
    void header(Hash256 hash, Consumer<byte[]> then) {
        nodes.header(hash, onOwnThread(header -> then.accept(isOf(hash, header) ? header : new byte[0])));
    }

    private boolean isOf(Hash256 block, byte[] header) {
        return header.length == BlockHeader.BYTES && proof.nameOf(header).equals(block);
    }

    void look(Hash256 block, Hash256 parent, Consumer<Holding> then) {
        nodes.look(block, parent, onOwnThread(then));
    }

    void workAbove(Hash256 block, Consumer<BigInteger> then) {
        nodes.workAbove(block, onOwnThread(then));
    }

    private <T> Consumer<T> onOwnThread(Consumer<T> then) {
        return answer -> own.execute(() -> then.accept(answer));
    }

    /** What members have shown, and need not send again: headers that were worked for, and the last block that our nodes refused. One thread. */
    static final class KnownHeaders {
        /** Ten days of Bitcoin. */
        static final int MAX_HEADERS = 1_440;

        private final Map<Hash256, BlockHeader> headers = RecentMap.byAge(MAX_HEADERS);
        private Hash256 refused = Hash256.ZERO;
        private byte[] rawRefused = {};

        void add(Hash256 hash, BlockHeader header) {
            headers.putIfAbsent(hash, header);
        }

        @Nullable
        BlockHeader header(Hash256 hash) {
            return headers.get(hash);
        }

        void onRefused(Hash256 hash, byte[] rawBlock) {
            refused = hash;
            rawRefused = rawBlock;
        }

        /** The last refused block, if it is that one: somebody may have told the nodes to think again. */
        byte @Nullable [] refused(Hash256 hash) {
            return refused.equals(hash) && rawRefused.length > 0 ? rawRefused : null;
        }
    }
}
