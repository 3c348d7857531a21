package io.otedama.node.regtest;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.internal.Log;
import io.otedama.merged.AuxPowRules;
import io.otedama.node.regtest.rpc.Json;
import io.otedama.node.regtest.rpc.RpcArguments;
import io.otedama.node.regtest.rpc.RpcError;
import io.otedama.node.regtest.rpc.RpcMethod;
import io.otedama.spi.SubmitResult.Outcome;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The merged-mining RPC methods ({@code createauxblock}, {@code submitauxblock}), behaving as in daemons of the
 * Dogecoin family. Thread-safe.
 *
 * <ul>
 *   <li>Repeated requests for the same address on the same tip return the same block. After 60 seconds a new block is
 *       created if transactions have arrived, and both blocks can still be submitted.
 *   <li>After the tip changes, all earlier blocks are discarded, but only when the next block is requested.
 *   <li>Submitting a proof for a stale block returns true, and the block is stored on a side branch.
 *   <li>Submitting an invalid proof returns false, and the reason is logged.
 * </ul>
 */
final class AuxBlockCalls {
    private static final long REFRESH_NS = TimeUnit.SECONDS.toNanos(60);
    private static final Log LOG = Log.of(AuxBlockCalls.class);

    private final RegtestChain chain;
    private final Map<Hash256, RegtestBlock> createdBlocks = new HashMap<>();
    private final Map<String, CachedBlock> latestByAddress = new HashMap<>();
    private Hash256 tip = Hash256.ZERO;

    private record CachedBlock(RegtestBlock block, long mempoolSequence, long createdNs) {}

    AuxBlockCalls(RegtestChain chain) {
        this.chain = chain;
    }

    void register(Map<String, RpcMethod> methods) {
        methods.put("createauxblock", this::create);
        methods.put("submitauxblock", this::submit);
    }

    private synchronized JsonNode create(RpcArguments arguments) {
        String address = arguments.text(0, "address");
        byte[] script = RpcArguments.script(
                address, chain.network(), RpcError.BAD_PARAMETER, "Invalid coinbase payout address");
        if (!chain.tip().hash().equals(tip)) {
            createdBlocks.clear();
            latestByAddress.clear();
        }
        RegtestBlock block = current(address, script);
        tip = block.header().previousBlock();
        int bits = block.header().bits();
        byte[] target = new byte[Hash256.BYTES];
        block.header().target().writeLittleEndian(target, 0);
        return Json.object()
                .put("hash", block.hash().toString())
                .put("chainid", block.header().version() >>> 16)
                .put("previousblockhash", tip.toString())
                .put("coinbasevalue", block.coinbase().outputs().get(0).value())
                .put("bits", Hex.encode8(bits))
                .put("height", chain.locked(s -> s.require(tip).height()) + 1)
                .put("target", Hex.encode(target));
    }

    private RegtestBlock current(String address, byte[] script) {
        CachedBlock cached = latestByAddress.get(address);
        BlockPlan plan = chain.locked(ChainState::plan);
        long sequence = plan.mempoolSequence();
        if (cached != null
                && (cached.mempoolSequence() == sequence
                        || chain.clock().nanoTime() - cached.createdNs() <= REFRESH_NS)) {
            return cached.block();
        }
        RegtestBlock block =
                chain.forge().unsolved(plan, script, chain.consensus().mergedVersion());
        createdBlocks.put(block.hash(), block);
        latestByAddress.put(
                address, new CachedBlock(block, sequence, chain.clock().nanoTime()));
        return block;
    }

    private synchronized boolean submit(RpcArguments arguments) {
        Hash256 hash = arguments.hash(0, "hash");
        RegtestBlock block =
                RpcError.requireFound(createdBlocks.get(hash), RpcError.BAD_PARAMETER, "block hash unknown");
        byte[] proof = decodeProof(arguments.text(1, "auxpow"));
        String fault = chain.locked(s -> s.tree().rules().auxPowProblem(proof, block));
        if (!fault.isEmpty()) {
            LOG.info("AuxPoW for block {} rejected: {}", hash, fault);
            return false;
        }
        return chain.submit(block.withAuxPow(proof)).outcome() != Outcome.REJECTED;
    }

    /** Decodes an AuxPoW, ignoring any trailing bytes. */
    private static byte[] decodeProof(String hex) {
        try {
            byte[] bytes = Hex.decode(hex);
            return Arrays.copyOf(bytes, AuxPowRules.length(bytes, 0));
        } catch (IllegalArgumentException e) {
            throw new RpcError(RpcError.MISC, "CDataStream::read(): end of data: iostream error");
        }
    }
}
