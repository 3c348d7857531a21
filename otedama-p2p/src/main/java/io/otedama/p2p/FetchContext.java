package io.otedama.p2p;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.p2p.OwnNodes.Answer;
import io.otedama.p2p.OwnNodes.Holding;
import java.math.BigInteger;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The collaborators shared by the classes that fetch blocks. It delivers the daemons' responses on the federation's
 * thread.
 */
final class FetchContext {
    private final OwnNodes nodes;
    private final Executor own;
    private final LongSupplier clock;
    private final ProofCheck proof;
    private final KnownHeaders shown;
    private final TipWatch tips;

    /**
     * @param own the executor of that thread
     * @param clock monotonic nanoseconds
     * @param shown the header cache, shared with everything else that receives headers from peers
     */
    FetchContext(
            OwnNodes nodes, Executor own, LongSupplier clock, ProofCheck proof, KnownHeaders shown, TipWatch tips) {
        this.nodes = nodes;
        this.own = own;
        this.clock = clock;
        this.proof = proof;
        this.shown = shown;
        this.tips = tips;
    }

    OwnNodes nodes() {
        return nodes;
    }

    Executor own() {
        return own;
    }

    ProofCheck proof() {
        return proof;
    }

    KnownHeaders shown() {
        return shown;
    }

    TipWatch tips() {
        return tips;
    }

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
}
