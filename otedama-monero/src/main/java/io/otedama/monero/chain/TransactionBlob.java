package io.otedama.monero.chain;

import io.otedama.chain.Hash256;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * Reads the key images and the id of a serialised transaction. Numbers without a size are varints:
 *
 * <pre>
 *   prefix:   version | unlock time | inputs | outputs | extra
 *   input:    tag 2 | amount | ring offsets | key image 32
 *   output:   amount | tag 2, key 32, or tag 3, key 32, view tag 1
 *   RingCT:   type 1 | fee | for each output: amount 8, commitment 32
 *   prunable: proofs and signatures
 * </pre>
 */
public final class TransactionBlob {
    private static final int KEY_BYTES = 32;
    private static final int INPUT_TO_KEY = 2;
    private static final int OUTPUT_TO_KEY = 2;
    private static final int OUTPUT_TO_TAGGED_KEY = 3;
    private static final int BULLETPROOF_PLUS = 6;
    private static final int ENCRYPTED_AMOUNT_BYTES = 8;

    private TransactionBlob() {}

    /**
     * Returns the key images that a whole or pruned transaction spends.
     *
     * @throws IllegalArgumentException if the bytes do not start like a transaction
     */
    public static List<Hash256> keyImages(byte[] blob) {
        try {
            return readInputs(ByteBuffer.wrap(blob));
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("the transaction is truncated", e);
        }
    }

    /**
     * Returns the id of a whole transaction.
     *
     * @throws IllegalArgumentException if it is not in the format of consensus version 16
     */
    public static Hash256 id(byte[] blob) {
        try {
            ByteBuffer in = ByteBuffer.wrap(blob);
            readInputs(in);
            long outputs = skipOutputs(in);
            skip(in, VarInt.read(in));
            int prefixEnd = in.position();
            require(in.get() == BULLETPROOF_PLUS, "signature");
            VarInt.read(in);
            skip(in, outputs * (ENCRYPTED_AMOUNT_BYTES + KEY_BYTES));
            int baseEnd = in.position();
            return hash(Keccak.hash(
                    Keccak.hash(Arrays.copyOfRange(blob, 0, prefixEnd)),
                    Keccak.hash(Arrays.copyOfRange(blob, prefixEnd, baseEnd)),
                    Keccak.hash(Arrays.copyOfRange(blob, baseEnd, blob.length))));
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("the transaction is truncated", e);
        }
    }

    private static List<Hash256> readInputs(ByteBuffer in) {
        VarInt.read(in); // version
        VarInt.read(in); // unlock time
        List<Hash256> images = new ArrayList<>();
        for (long inputs = VarInt.read(in); inputs > 0; inputs--) {
            require(in.get() == INPUT_TO_KEY, "input");
            VarInt.read(in);
            for (long offsets = VarInt.read(in); offsets > 0; offsets--) {
                VarInt.read(in);
            }
            byte[] image = new byte[KEY_BYTES];
            in.get(image);
            images.add(hash(image));
        }
        return images;
    }

    /** Skips the outputs and returns their number. */
    private static long skipOutputs(ByteBuffer in) {
        long outputs = VarInt.read(in);
        for (long i = 0; i < outputs; i++) {
            VarInt.read(in);
            byte tag = in.get();
            require(tag == OUTPUT_TO_KEY || tag == OUTPUT_TO_TAGGED_KEY, "output");
            skip(in, tag == OUTPUT_TO_KEY ? KEY_BYTES : KEY_BYTES + 1);
        }
        return outputs;
    }

    private static void skip(ByteBuffer in, long bytes) {
        if (bytes < 0 || bytes > in.remaining()) {
            throw new BufferUnderflowException();
        }
        in.position(in.position() + (int) bytes);
    }

    private static void require(boolean isKnown, String part) {
        if (!isKnown) {
            throw new IllegalArgumentException("the transaction has an unknown " + part + " type");
        }
    }

    /** Converts hash bytes so that they print in byte order, as Monero prints them. */
    private static Hash256 hash(byte[] bytes) {
        return Hash256.ofDisplay(HexFormat.of().formatHex(bytes));
    }
}
