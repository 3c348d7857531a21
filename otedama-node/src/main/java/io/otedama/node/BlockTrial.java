package io.otedama.node;

import io.otedama.block.BlockProposal;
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
 * @deprecated public only for the pool's own modules; use the {@code check} command to test a block
 */
@Deprecated(forRemoval = true)
@SuppressWarnings("removal")
public record BlockTrial(Outcome outcome, String said) {
    /** A pay-to-pubkey-hash script, which every chain supports, for a key that nobody holds. */
    private static final byte[] ANYBODY = Hex.decode("76a914" + "00".repeat(20) + "88ac");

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
        try {
            String word = rpc.proposeBlock(BlockProposal.of(template, ANYBODY, CoinbaseSplit.POOL_ONLY));
            if (word.isEmpty()) {
                return new BlockTrial(Outcome.TAKEN, "");
            }
            boolean moved = word.startsWith("inconclusive") || word.startsWith("duplicate");
            return new BlockTrial(moved ? Outcome.OPEN : Outcome.REFUSED, word);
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
    public static BlockTrial of(CoinRpc rpc, NodeTemplate answer) {
        BlockTrial trial = of(rpc, answer.template());
        if (trial.outcome != Outcome.TAKEN || answer.unknownBits() == 0) {
            return trial;
        }
        return new BlockTrial(
                Outcome.OPEN,
                "if those bits are the chain ID, mined blocks will be rejected. In that case set chainId, and"
                        + " no versionMask, in the chain definition");
    }

    /** Describes the result for the operator, without the daemon's name; empty if there is no problem. */
    public String about(NodeTemplate tried) {
        List<String> parts = unknownParts(tried);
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
    static List<String> unknownParts(NodeTemplate answer) {
        List<String> parts = new ArrayList<>(answer.unknownFields());
        if (answer.unknownBits() != 0) {
            parts.add("version bits " + Hex.encode8(answer.unknownBits()) + ", which the pool and its miners change");
        }
        return parts;
    }
}
