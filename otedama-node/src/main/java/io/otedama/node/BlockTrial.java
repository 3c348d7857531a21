package io.otedama.node;

import io.otedama.annotation.Internal;
import io.otedama.block.BlockProposal;
import io.otedama.block.BlockProposal.Coinbase;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hex;
import io.otedama.error.NodeException;
import io.otedama.node.rpc.CoinRpc;
import io.otedama.node.rpc.NodeTemplate;
import io.otedama.node.rpc.RpcException;
import io.otedama.spi.CoinbaseSplitSource.CoinbaseSplit;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of proposing a block built from a daemon's own template ({@code getblocktemplate} with {@code mode:
 * proposal}, BIP 23). It shows whether the pool's coinbase pays everyone the chain requires, whatever the daemon calls
 * those payees.
 *
 * @param said the daemon's rejection reason; empty if it would accept the block
 */
@Internal
public record BlockTrial(Outcome outcome, String said) {
    /** A pay-to-pubkey-hash script, which every chain supports, for a key that nobody holds. */
    private static final byte[] DUMMY_PAYOUT_SCRIPT = Hex.decode("76a914" + "00".repeat(20) + "88ac");

    /** A coinbase that does not depend on the pool's settings. */
    public static final Coinbase PLAIN_COINBASE = new Coinbase(DUMMY_PAYOUT_SCRIPT, "", null);

    public enum Outcome {
        TAKEN,
        REFUSED,

        /**
         * Inconclusive: the daemon does not support proposals, its tip has changed, or mined blocks differ in a part
         * that it does not validate.
         */
        OPEN
    }

    /** Proposes a block built from the template. A time-out does not count as a rejection. */
    public static BlockTrial of(CoinRpc rpc, BlockTemplate template) {
        return of(rpc, template, PLAIN_COINBASE);
    }

    private static BlockTrial of(CoinRpc rpc, BlockTemplate template, Coinbase coinbase) {
        try {
            String rejectReason = rpc.proposeBlock(BlockProposal.of(template, coinbase, CoinbaseSplit.POOL_ONLY));
            if (rejectReason.isEmpty()) {
                return new BlockTrial(Outcome.TAKEN, "");
            }
            return new BlockTrial(isInconclusive(rejectReason) ? Outcome.OPEN : Outcome.REFUSED, rejectReason);
        } catch (IllegalArgumentException e) {
            return new BlockTrial(Outcome.REFUSED, String.valueOf(e.getMessage()));
        } catch (RpcException e) {
            return new BlockTrial(
                    e.code() == RpcException.DECODE_FAILED ? Outcome.REFUSED : Outcome.OPEN, e.nodeMessage());
        } catch (NodeException e) {
            return new BlockTrial(Outcome.OPEN, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Like {@link #of(CoinRpc, BlockTemplate)}, and also considers unknown version bits: daemons check the chain ID in
     * the version only together with the proof of work, so a proposal cannot confirm it.
     */
    public static BlockTrial of(CoinRpc rpc, NodeTemplate nodeTemplate) {
        return of(rpc, nodeTemplate, PLAIN_COINBASE);
    }

    /** Like {@link #of(CoinRpc, NodeTemplate)}, with the coinbase of a pool's settings. */
    public static BlockTrial of(CoinRpc rpc, NodeTemplate nodeTemplate, Coinbase coinbase) {
        BlockTrial trial = of(rpc, nodeTemplate.template(), coinbase);
        if (trial.outcome != Outcome.TAKEN || nodeTemplate.unknownBits() == 0) {
            return trial;
        }
        return new BlockTrial(
                Outcome.OPEN,
                "if those bits are the chain ID, mined blocks will be rejected. In that case set chainId, and"
                        + " no versionMask, in the chain definition");
    }

    /** Returns whether a daemon's response to a proposal says nothing about the block's validity (BIP 22). */
    static boolean isInconclusive(String response) {
        return response.startsWith("inconclusive") || response.startsWith("duplicate");
    }

    /** Describes the result for the operator, without the daemon's name; empty if there is no problem. */
    public String about(NodeTemplate nodeTemplate) {
        List<String> parts = unknownParts(nodeTemplate);
        String unknown = parts.isEmpty()
                ? ""
                : "its template has fields that this pool does not support: " + String.join(", ", parts);
        return switch (outcome) {
            case TAKEN -> unknown.isEmpty() ? "" : unknown + ". It accepts the pool's blocks nevertheless";
            case REFUSED -> "it rejects the pool's blocks: " + said + (unknown.isEmpty() ? "" : "; " + unknown);
            case OPEN ->
                unknown.isEmpty() ? "" : unknown + ". Could not verify that it accepts the pool's blocks: " + said;
        };
    }

    /** Lists the parts of a template that the pool does not understand and only the daemon can validate. */
    static List<String> unknownParts(NodeTemplate nodeTemplate) {
        List<String> parts = new ArrayList<>(nodeTemplate.unknownFields());
        if (nodeTemplate.unknownBits() != 0) {
            parts.add("version bits " + Hex.encode8(nodeTemplate.unknownBits())
                    + ", which the pool and its miners change");
        }
        return parts;
    }
}
