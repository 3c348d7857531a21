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
     * @param own the executor of the federation's thread
     * @param clock a monotonic clock in nanoseconds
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
     * Creates a context with the system clock and an empty header cache.
     *
     * @param watch whether to report peers that are on a different chain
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

    /**
     * Calls {@link OwnNodes#submit}. This method and the following ones run their callbacks on the federation's thread.
     */
    void submit(byte[] rawBlock, Hash256 hash, Hash256 parent, Consumer<Answer> then) {
        nodes.submit(rawBlock, hash, parent, onOwnThread(then));
    }

    void fetch(Hash256 hash, Consumer<byte[]> then) {
        nodes.fetch(hash, onOwnThread(then));
    }

    /**
     * Fetches a block's 80-byte header. The callback gets an empty array if the daemons return no header or the wrong
     * one.
     */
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
