package io.otedama.stratum.v2.noise;

import io.otedama.stratum.v2.frame.FrameCipher;
import io.otedama.stratum.v2.frame.FrameException;
import java.util.Objects;

/**
 * One direction of an encrypted connection: a key and a nonce counter. Messages decrypt only in the order in which
 * they were encrypted; a replayed, lost, reordered or modified one fails, and the connection must then be closed. Does
 * not allocate. Input and output may be the same array at the same offset, but must not overlap otherwise. Not
 * thread-safe.
 */
public final class CipherState implements FrameCipher {
    /** The maximum ciphertext size, including the tag, which is the limit of a Noise message. */
    public static final int MAX_SEALED_BYTES = 65_535;

    public static final int OVERHEAD_BYTES = ChaChaPoly.TAG_BYTES;

    /** The maximum plaintext size of one chunk. */
    public static final int MAX_PLAIN_BYTES = MAX_SEALED_BYTES - OVERHEAD_BYTES;

    private static final long LAST_NONCE = -1; // Noise reserves the nonce 2^64 - 1.
    private static final byte[] NO_AD = new byte[0];
    private static final String NONCES_EXHAUSTED =
            "this direction has used all 2^64 - 1 nonces of its key; close the connection, a new handshake makes new"
                    + " keys";

    private final ChaChaPoly cipher;
    private long nonce;

    /** @param key 32 bytes, copied */
    CipherState(byte[] key) {
        this(key, 0);
    }

    CipherState(byte[] key, long nonce) {
        this.cipher = new ChaChaPoly(key);
        this.nonce = nonce;
    }

    @Override
    public int overheadBytes() {
        return OVERHEAD_BYTES;
    }

    /**
     * Encrypts one chunk of at most {@link #MAX_PLAIN_BYTES} bytes.
     *
     * @throws IllegalArgumentException if the chunk is longer
     * @throws IllegalStateException if the nonces are exhausted
     */
    @Override
    public int seal(byte[] plain, int offset, int length, byte[] out, int outOffset) {
        return seal(NO_AD, plain, offset, length, out, outOffset);
    }

    @Override
    public int open(byte[] sealed, int offset, int length, byte[] out, int outOffset) throws FrameException {
        return open(NO_AD, sealed, offset, length, out, outOffset);
    }

    int seal(byte[] ad, byte[] plain, int offset, int length, byte[] out, int outOffset) {
        if (length > MAX_PLAIN_BYTES) {
            throw new IllegalArgumentException("cannot encrypt a chunk of " + length
                    + " bytes; split it into chunks of at most " + MAX_PLAIN_BYTES + " bytes");
        }
        Objects.checkFromIndexSize(offset, length, plain.length);
        Objects.checkFromIndexSize(outOffset, length + OVERHEAD_BYTES, out.length);
        if (nonce == LAST_NONCE) {
            throw new IllegalStateException(NONCES_EXHAUSTED);
        }
        cipher.seal(nonce, ad, plain, offset, length, out, outOffset);
        nonce++;
        return length + OVERHEAD_BYTES;
    }

    int open(byte[] ad, byte[] sealed, int offset, int length, byte[] out, int outOffset) throws FrameException {
        if (length < OVERHEAD_BYTES || length > MAX_SEALED_BYTES) {
            throw new FrameException("an encrypted chunk must have " + OVERHEAD_BYTES + " to " + MAX_SEALED_BYTES
                    + " bytes, found " + length);
        }
        Objects.checkFromIndexSize(offset, length, sealed.length);
        Objects.checkFromIndexSize(outOffset, length - OVERHEAD_BYTES, out.length);
        if (nonce == LAST_NONCE) {
            throw new FrameException(NONCES_EXHAUSTED);
        }
        if (!cipher.open(nonce, ad, sealed, offset, length, out, outOffset)) {
            throw new FrameException("sealed piece " + Long.toUnsignedString(nonce) + ", " + length
                    + " bytes, failed to decrypt: it was modified, replayed, reordered or encrypted with another key");
        }
        nonce++;
        return length - OVERHEAD_BYTES;
    }

    /** Returns the number of chunks encrypted or decrypted so far, unsigned. */
    long nonce() {
        return nonce;
    }

    /** Wipes the key. The object is unusable afterwards. */
    public void destroy() {
        cipher.destroy();
        nonce = LAST_NONCE;
    }

    /** Shows the nonce, never the key. */
    @Override
    public String toString() {
        return "CipherState[nonce=" + Long.toUnsignedString(nonce) + ']';
    }
}
