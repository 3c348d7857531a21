package io.otedama.pow;

import io.otedama.chain.BlockHeader;
import io.otedama.internal.LittleEndian;
import io.otedama.internal.Sha256;
import java.security.MessageDigest;

/**
 * The PBKDF2-HMAC-SHA256 steps of scrypt before and after the {@link ScryptMixer}, with one iteration and the
 * header as password and salt. The JDK's {@code Mac} would allocate per hash, so the HMAC messages are laid out in
 * reusable buffers and hashed with one digest.
 *
 * <p>The HMAC key is the SHA-256 of the header, because a header is longer than SHA-256's 64-byte block. Each message
 * starts with that key, padded to 64 bytes and XORed with a constant:
 *
 * <ul>
 *   <li>The inner message of the first step has the key XOR 0x36, the 80-byte header and a 4-byte big-endian block
 *       number. Blocks 1 to 4 expand the header to 128 bytes.
 *   <li>The inner message of the last step has the key XOR 0x36, the 128 mixed bytes and the block number 1. It reduces
 *       them to 32 bytes.
 *   <li>The outer message of both steps has the key XOR 0x5c and the 32-byte inner hash.
 * </ul>
 *
 * <p>Allocates only in its constructor. Not thread-safe.
 */
final class ScryptFrame {
    private static final int PAD_BYTES = 64;
    private static final int HASH_BYTES = 32;
    private static final int MIXED_BYTES = 4 * ScryptMixer.BLOCK_WORDS;

    private final MessageDigest sha = Sha256.digest();
    private final byte[] inner = new byte[PAD_BYTES + BlockHeader.BYTES + 4];
    private final byte[] finalInner = new byte[PAD_BYTES + MIXED_BYTES + 4];
    private final byte[] outer = new byte[PAD_BYTES + HASH_BYTES];
    private final byte[] key = new byte[HASH_BYTES];
    private final byte[] expanded = new byte[MIXED_BYTES];

    ScryptFrame() {
        finalInner[finalInner.length - 1] = 1;
    }

    /** Expands a header into the mixer's input and writes that to one lane of {@code words}. */
    void expand(byte[] header, int headerOffset, int[] words, int lane, int lanes) {
        prepareKey(header, headerOffset);
        System.arraycopy(header, headerOffset, inner, PAD_BYTES, BlockHeader.BYTES);
        for (int block = 0; block < MIXED_BYTES / HASH_BYTES; block++) {
            inner[inner.length - 1] = (byte) (block + 1);
            hmac(inner, expanded, block * HASH_BYTES);
        }
        for (int i = 0; i < ScryptMixer.BLOCK_WORDS; i++) {
            words[i * lanes + lane] = (int) LittleEndian.INTS.get(expanded, 4 * i);
        }
    }

    /** Computes the hash of the most recently expanded header from its mixed lane. */
    void reduce(int[] words, int lane, int lanes, byte[] out, int outOffset) {
        for (int i = 0; i < ScryptMixer.BLOCK_WORDS; i++) {
            LittleEndian.INTS.set(finalInner, PAD_BYTES + 4 * i, words[i * lanes + lane]);
        }
        hmac(finalInner, out, outOffset);
    }

    private void prepareKey(byte[] header, int headerOffset) {
        sha256(header, headerOffset, BlockHeader.BYTES, key, 0);
        for (int i = 0; i < PAD_BYTES; i++) {
            int keyByte = i < HASH_BYTES ? key[i] : 0;
            inner[i] = (byte) (keyByte ^ 0x36);
            finalInner[i] = inner[i];
            outer[i] = (byte) (keyByte ^ 0x5c);
        }
    }

    /** Computes the HMAC of {@code message}, whose first 64 bytes must already be the padded key. */
    private void hmac(byte[] message, byte[] out, int outOffset) {
        sha256(message, 0, message.length, outer, PAD_BYTES);
        sha256(outer, 0, outer.length, out, outOffset);
    }

    private void sha256(byte[] in, int offset, int length, byte[] out, int outOffset) {
        sha.update(in, offset, length);
        Sha256.finish(sha, out, outOffset);
    }
}
