package io.otedama.job;

import io.otedama.annotation.Internal;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.CompactSize;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.MerkleTree;
import io.otedama.chain.RawTransaction;
import io.otedama.chain.Sha256d;
import io.otedama.chain.TemplateTransaction;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.Coinbases;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The output script that commits to all witnesses (BIP 141): {@code 6a24aa21a9ed ‖ dSHA256(witness root ‖ 32 zeros)}. */
@Internal
public final class WitnessCommitment {
    private static final byte[] PREFIX = Hex.decode("6a24aa21a9ed");

    /** The minimum length of a commitment script; nodes allow extra bytes after it. */
    public static final int BYTES = PREFIX.length + Hash256.BYTES;

    private WitnessCommitment() {}

    /**
     * Returns the commitment script for a template, or null if the template has neither a commitment nor a witness. The
     * node's own commitment is verified, and any bytes that follow it are kept.
     *
     * @throws IllegalArgumentException if the node's commitment does not match its transactions
     */
    static byte @Nullable [] of(BlockTemplate template) {
        byte[] reported = template.witnessCommitment();
        boolean witness = template.transactions().stream().anyMatch(TemplateTransaction::hasWitness);
        if (reported == null && !witness) {
            return null;
        }
        byte[] computed = ofRoot(template.witnessRoot());
        if (reported != null && !matches(reported, computed)) {
            throw new IllegalArgumentException("witness commitment of " + template + " is " + Hex.encode(reported)
                    + " but the commitment computed from its transactions is " + Hex.encode(computed));
        }
        return reported == null ? computed : reported;
    }

    /** Returns whether a node's script is this commitment, with or without extra bytes after it. */
    public static boolean matches(byte[] script, byte[] commitment) {
        return isOne(script) && Arrays.equals(script, 0, BYTES, commitment, 0, BYTES);
    }

    /** Returns whether nodes treat an output with this script as a witness commitment. */
    public static boolean isOne(byte[] script) {
        return script.length >= BYTES && hasPrefix(script);
    }

    static boolean hasPrefix(byte[] script) {
        return Arrays.equals(PREFIX, 0, PREFIX.length, script, 0, Math.min(script.length, PREFIX.length));
    }

    /**
     * Returns whether an output of this coinbase is a witness commitment, in which case its input needs a witness. The
     * same bytes inside an extranonce or an address do not count; adding a witness would then invalidate the block.
     *
     * @param coinbase with or without its witness
     */
    public static boolean isIn(byte[] coinbase) {
        try {
            ByteBuffer in = RawTransaction.parse(coinbase, 0).body();
            ByteArrays.take(in, Coinbases.SCRIPT_LENGTH_OFFSET - Integer.BYTES); // The body starts after the version.
            ByteArrays.take(in, CompactSize.read(in) + Integer.BYTES); // Skip the script and the sequence number.
            return CoinbaseBytes.readOutputs(in).stream().anyMatch(output -> isOne(output.script()));
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            return false; // This is not a valid coinbase; the node will reject it.
        }
    }

    /** Returns the commitment script for a block with these transactions besides its coinbase. */
    public static byte[] of(List<TemplateTransaction> transactions) {
        return ofRoot(MerkleTree.witnessRoot(transactions));
    }

    /** Returns the commitment script for a block with this witness root. */
    @Internal
    public static byte[] ofRoot(Hash256 witnessRoot) {
        byte[] message = new byte[2 * Hash256.BYTES];
        witnessRoot.writeTo(message, 0);
        return ByteArrays.concat(PREFIX, Sha256d.of(message).toBytes());
    }
}
