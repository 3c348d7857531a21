package io.otedama.ledger;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.internal.Sha256;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.function.Consumer;

/** Measures, hashes and compares serialised state while it is written, because a large ledger's may not fit into the heap twice. */
@Internal
public final class StateBytes {
    private StateBytes() {}

    /** Returns the number of bytes that the state has. */
    public static int length(Consumer<StateWriter> state) {
        return StateWriter.stream(state, part -> {});
    }

    /** Serialises the state twice, so that nothing but the result needs memory. */
    public static byte[] of(Consumer<StateWriter> state) {
        ByteBuffer bytes = ByteBuffer.allocate(length(state));
        if (StateWriter.stream(state, bytes::put) != bytes.capacity()) {
            throw new IllegalStateException("equal state was serialised to different lengths");
        }
        return bytes.array();
    }

    /** Returns the SHA-256 of the state, not byte-reversed. */
    public static Hash256 digest(Consumer<StateWriter> state) {
        MessageDigest digest = Sha256.digest();
        var unused = StateWriter.stream(state, digest::update);
        return Hash256.ofInternal(digest.digest());
    }

    /** Returns the index of the first byte in which the state differs from the expected one; -1 if they are equal. */
    public static int mismatch(Consumer<StateWriter> state, byte[] expected) {
        Comparison comparison = new Comparison(expected);
        int length = StateWriter.stream(state, comparison);
        return comparison.equalBytes == length && length == expected.length ? -1 : comparison.equalBytes;
    }

    private static final class Comparison implements Consumer<ByteBuffer> {
        private final byte[] expected;
        private int equalBytes;
        private boolean differs;

        Comparison(byte[] expected) {
            this.expected = expected;
        }

        @Override
        public void accept(ByteBuffer part) {
            if (!differs) {
                int length = Math.min(part.remaining(), expected.length - equalBytes);
                int mismatch = part.mismatch(ByteBuffer.wrap(expected, equalBytes, length));
                differs = mismatch >= 0;
                equalBytes += differs ? mismatch : length;
            }
        }
    }
}
