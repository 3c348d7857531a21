package io.otedama.p2p;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.p2p.link.TestMemory;
import io.otedama.spi.SubmitResult;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** In-memory nodes that respond immediately. They do not accept a block whose parent they lack. */
class ScriptedNodes implements OwnNodes {
    final Map<Hash256, byte[]> chain = new HashMap<>();

    /** The blocks of which the nodes have only the header. */
    final Set<Hash256> headers = new HashSet<>();

    final List<Hash256> submitted = new ArrayList<>();
    final Set<Hash256> rejected = new HashSet<>();
    SubmitResult verdict = SubmitResult.ACCEPTED;
    BigInteger workAbove = BigInteger.ZERO;

    /** Returns a fetch context for these nodes, with a tip watch that nobody observes. */
    FetchContext context(Network network, Executor executor, LongSupplier clock) {
        return context(network, executor, clock, new TipWatch(clock, true, true));
    }

    FetchContext context(Network network, Executor executor, LongSupplier clock, TipWatch tips) {
        return new FetchContext(
                this, executor, clock, new ProofCheck(network), new KnownHeaders(), tips, TestMemory.standard());
    }

    @Override
    public void submit(byte[] raw, Hash256 hash, Hash256 parent, Consumer<SubmitResponse> callback) {
        if (!parent.equals(Hash256.ZERO) && !chain.containsKey(parent)) {
            callback.accept(new SubmitResponse.ParentMissing());
            return;
        }
        submitted.add(hash);
        if (verdict.isSuccess()) {
            chain.put(hash, raw);
        } else {
            rejected.add(hash);
        }
        callback.accept(new SubmitResponse.Evaluated(verdict));
    }

    @Override
    public void fetch(Hash256 hash, Consumer<byte[]> callback) {
        callback.accept(chain.getOrDefault(hash, new byte[0]));
    }

    @Override
    public void header(Hash256 hash, Consumer<byte[]> callback) {
        fetch(hash, raw -> callback.accept(Arrays.copyOf(raw, Math.min(raw.length, BlockHeader.BYTES))));
    }

    @Override
    public void lookUp(Hash256 block, Hash256 parent, Consumer<BlockStatus> callback) {
        boolean inChain = chain.containsKey(block);
        BlockState standing =
                inChain ? BlockState.CHAIN : headers.contains(block) ? BlockState.HEADER : BlockState.NOTHING;
        if (rejected.contains(block) || rejected.contains(parent)) {
            rejected.add(block);
            standing = BlockState.REFUSED;
        }
        callback.accept(new BlockStatus(standing, inChain));
    }

    @Override
    public void workAbove(Hash256 block, Consumer<BigInteger> callback) {
        callback.accept(workAbove);
    }
}
