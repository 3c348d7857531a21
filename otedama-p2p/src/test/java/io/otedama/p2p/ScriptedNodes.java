package io.otedama.p2p;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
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
    final Set<Hash256> refused = new HashSet<>();
    SubmitResult verdict = SubmitResult.ACCEPTED;
    BigInteger workAbove = BigInteger.ZERO;

    /** Returns a fetch context for these nodes, with a tip watch that nobody observes. */
    FetchContext context(Network network, Executor own, LongSupplier clock) {
        return context(network, own, clock, new TipWatch(clock, true, true));
    }

    FetchContext context(Network network, Executor own, LongSupplier clock, TipWatch tips) {
        return new FetchContext(this, own, clock, new ProofCheck(network), new KnownHeaders(), tips);
    }

    @Override
    public void submit(byte[] raw, Hash256 hash, Hash256 parent, Consumer<SubmitResponse> then) {
        if (!parent.equals(Hash256.ZERO) && !chain.containsKey(parent)) {
            then.accept(new SubmitResponse.ParentMissing());
            return;
        }
        submitted.add(hash);
        if (verdict.isSuccess()) {
            chain.put(hash, raw);
        } else {
            refused.add(hash);
        }
        then.accept(new SubmitResponse.Evaluated(verdict));
    }

    @Override
    public void fetch(Hash256 hash, Consumer<byte[]> then) {
        then.accept(chain.getOrDefault(hash, new byte[0]));
    }

    @Override
    public void header(Hash256 hash, Consumer<byte[]> then) {
        fetch(hash, raw -> then.accept(Arrays.copyOf(raw, Math.min(raw.length, BlockHeader.BYTES))));
    }

    @Override
    public void lookUp(Hash256 block, Hash256 parent, Consumer<BlockStatus> then) {
        boolean known = chain.containsKey(block);
        BlockState standing =
                known ? BlockState.CHAIN : headers.contains(block) ? BlockState.HEADER : BlockState.NOTHING;
        if (refused.contains(block) || refused.contains(parent)) {
            refused.add(block);
            standing = BlockState.REFUSED;
        }
        then.accept(new BlockStatus(standing, known));
    }

    @Override
    public void workAbove(Hash256 block, Consumer<BigInteger> then) {
        then.accept(workAbove);
    }
}
