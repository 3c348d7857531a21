package io.otedama.node;

import io.otedama.block.BlockProposal;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hex;
import io.otedama.error.NodeException;
import io.otedama.node.rpc.CoinRpc;
import io.otedama.node.rpc.NodeTemplate;
import io.otedama.node.rpc.RpcException;
import io.otedama.spi.CoinbaseSplitSource.CoinbaseSplit;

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

        /** The daemon judges no proposals, or has another best block by now. */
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

    /** What there is to say of a template whose block was tried, without the daemon's name; empty when all is well. */
    public String about(NodeTemplate tried) {
        String unknown = tried.unknownFields().isEmpty()
                ? ""
                : "its template has fields that this pool does not know: " + String.join(", ", tried.unknownFields());
        return switch (outcome) {
            case TAKEN -> unknown.isEmpty() ? "" : unknown + ". It takes the pool's blocks all the same";
            case REFUSED -> "it refuses the pool's blocks: " + said + (unknown.isEmpty() ? "" : "; " + unknown);
            case OPEN ->
                unknown.isEmpty() ? "" : unknown + ". Whether it takes the pool's blocks it does not say: " + said;
        };
    }
}
