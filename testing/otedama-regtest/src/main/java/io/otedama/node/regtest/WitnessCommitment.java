package io.otedama.node.regtest;

import static io.otedama.node.regtest.RejectedException.mutatedIf;

import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.MerkleTree;
import io.otedama.chain.Sha256d;
import io.otedama.internal.ByteArrays;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The coinbase's commitment to all witnesses (BIP141).
 *
 * <pre>
 *   output script  6a 24 aa21a9ed dSHA256(root of the wtxids, coinbase as zeros || reserved value)
 *   reserved value the only item of the coinbase's witness, 32 bytes
 * </pre>
 */
final class WitnessCommitment {
    static final int RESERVED_BYTES = 32;

    private static final byte[] PREFIX = Hex.decode("6a24aa21a9ed");
    private static final int SCRIPT_BYTES = 38;

    private WitnessCommitment() {}

    /**
     * Returns the commitment output script for these transactions (without the coinbase) and an all-zero reserved
     * value.
     */
    static byte[] script(List<RegtestTransaction> transactions) {
        return ByteArrays.concat(PREFIX, commitment(transactions, new byte[RESERVED_BYTES]));
    }

    /**
     * Checks the block's commitment if it has one. Without a commitment or without SegWit, checks that no transaction
     * has a witness.
     */
    static void check(RegtestBlock block, boolean segwit) throws RejectedException {
        byte[] script = segwit ? find(block.coinbase()) : new byte[0];
        if (script.length == 0) {
            mutatedIf(block.transactions().stream().anyMatch(RegtestTransaction::hasWitness), "unexpected-witness");
            return;
        }
        List<byte[]> witness = block.coinbase().inputs().get(0).witness();
        mutatedIf(witness.size() != 1 || witness.get(0).length != RESERVED_BYTES, "bad-witness-nonce-size");
        List<RegtestTransaction> nonCoinbase =
                block.transactions().subList(1, block.transactions().size());
        byte[] expected = commitment(nonCoinbase, witness.get(0));
        mutatedIf(
                !Arrays.equals(expected, Arrays.copyOfRange(script, PREFIX.length, SCRIPT_BYTES)),
                "bad-witness-merkle-match");
    }

    /**
     * Returns the script of the last output that matches the commitment pattern, as BIP 141 specifies; empty if there
     * is none.
     */
    private static byte[] find(RegtestTransaction coinbase) {
        byte[] found = new byte[0];
        for (TxOutput output : coinbase.outputs()) {
            byte[] script = output.script();
            if (script.length >= SCRIPT_BYTES && Arrays.equals(script, 0, PREFIX.length, PREFIX, 0, PREFIX.length)) {
                found = script;
            }
        }
        return found;
    }

    private static byte[] commitment(List<RegtestTransaction> nonCoinbase, byte[] reserved) {
        List<Hash256> leaves = new ArrayList<>(nonCoinbase.size() + 1);
        leaves.add(Hash256.ZERO);
        nonCoinbase.forEach(transaction -> leaves.add(transaction.wtxid()));
        return Sha256d.of(ByteArrays.concat(MerkleTree.root(leaves).toBytes(), reserved))
                .toBytes();
    }
}
