package io.otedama.chain;

import io.otedama.internal.Sha256;
import java.security.MessageDigest;

/**
 * Double SHA-256 on the JDK's digest, which the JIT compiles to the processor's SHA instructions. Allocates only in its
 * constructor. Not thread-safe: one per thread.
 */
public final class Sha256d {
    /** Size of a hash in bytes. */
    public static final int HASH_BYTES = 32;

    private final MessageDigest digest;

    /** Creates a hasher with the JDK's SHA-256 digest. */
    public Sha256d() {
        digest = Sha256.digest();
    }

    /** Appends bytes to the message that the next {@link #finish} hashes. */
    public void update(byte[] bytes, int offset, int length) {
        digest.update(bytes, offset, length);
    }

    /**
     * Ends the message; writes SHA-256(SHA-256(message)), 32 bytes in internal order; starts a new message.
     *
     * @throws IllegalArgumentException when {@code out} has no room; the message is then discarded
     */
    public void finish(byte[] out, int outOffset) {
        if (outOffset < 0 || out.length - outOffset < HASH_BYTES) {
            digest.reset();
            throw new IllegalArgumentException("the output array has no room for 32 bytes at offset " + outOffset);
        }
        Sha256.finish(digest, out, outOffset);
        digest.update(out, outOffset, HASH_BYTES);
        Sha256.finish(digest, out, outOffset);
    }

    /** Like {@link #finish(byte[], int)}; allocates its result. */
    Hash256 finish() {
        byte[] hash = new byte[HASH_BYTES];
        finish(hash, 0);
        return Hash256.ofInternal(hash);
    }

    /** Hashes one range in one call; {@code out} may be {@code bytes}. */
    public void hash(byte[] bytes, int offset, int length, byte[] out, int outOffset) {
        digest.update(bytes, offset, length);
        finish(out, outOffset);
    }

    /** Convenience for cold paths: allocates its digest and its result. */
    public static Hash256 of(byte[] bytes) {
        byte[] out = new byte[HASH_BYTES];
        new Sha256d().hash(bytes, 0, bytes.length, out, 0);
        return Hash256.ofInternal(out);
    }
}
