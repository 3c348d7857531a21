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
 * What a daemon says to one block that the pool makes of its template (BIP 23, {@code mode: proposal}). That settles whom else a coinbase
 * must pay, however a daemon names it.
 *
 * @param said in the daemon's words, empty when it would take the block
 *
 * @deprecated public for the pool's own modules alone; the command {@code check} tries a block
 */
@Deprecated(forRemoval = true)
@SuppressWarnings("removal")
public record BlockTrial(Outcome outcome, String said) {
    /** Pay-to-pubkey-hash, which every chain has, to a key that nobody has. */
    private static final byte[] ANYBODY = Hex.decode("76a914" + "00".repeat(20) + "88ac");

    public enum Outcome {
        TAKEN,
        REFUSED,

        /** The daemon judges no proposals, or has another best block by now, or mined blocks differ in what it does not judge. */
        OPEN
    }

    /** Shows the daemon a block. One that does not answer in time has not refused it. */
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

    /** As {@link #of(CoinRpc, BlockTemplate)}. Daemons look at a chain's number in the version only together with the work. */
    public static BlockTrial of(CoinRpc rpc, NodeTemplate answer) {
        BlockTrial trial = of(rpc, answer.template());
        if (trial.outcome != Outcome.TAKEN || answer.unknownBits() == 0) {
            return trial;
        }
        return new BlockTrial(
                Outcome.OPEN,
                "if those bits are the chain's number, it takes none. Then write chainId, and no versionMask, into the"
                        + " description of the chain");
    }

    /** What there is to say of a template whose block was tried, without the daemon's name; empty when all is well. */
    public String about(NodeTemplate tried) {
        List<String> parts = unknownParts(tried);
        String unknown = parts.isEmpty()
                ? ""
                : "its template has fields that this pool does not know: " + String.join(", ", parts);
        return switch (outcome) {
            case TAKEN -> unknown.isEmpty() ? "" : unknown + ". It takes the pool's blocks all the same";
            case REFUSED -> "it refuses the pool's blocks: " + said + (unknown.isEmpty() ? "" : "; " + unknown);
            case OPEN ->
                unknown.isEmpty() ? "" : unknown + ". Whether it takes the pool's blocks it does not say: " + said;
        };
    }

    /** What only the daemon can judge. */
    static List<String> unknownParts(NodeTemplate answer) {
        List<String> parts = new ArrayList<>(answer.unknownFields());
        if (answer.unknownBits() != 0) {
            parts.add("bits " + Hex.encode8(answer.unknownBits()) + " of version, which pool and miners change");
        }
        return parts;
    }
}
