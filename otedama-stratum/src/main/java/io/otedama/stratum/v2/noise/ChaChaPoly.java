package io.otedama.stratum.v2.noise;

import io.otedama.internal.LittleEndian;
import java.security.MessageDigest;
import java.util.Arrays;
import org.bouncycastle.crypto.engines.ChaCha7539Engine;
import org.bouncycastle.crypto.macs.Poly1305;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.crypto.params.ParametersWithIV;

/**
 * ChaCha20-Poly1305 (RFC 8439, section 2.8) under one key, with the nonce as Noise writes it: four zero bytes and a
 * 64-bit counter, little-endian. ChaCha20 and Poly1305 are BouncyCastle's engines; only their composition is here,
 * because the ready-made ciphers allocate for each message:
 *
 * <pre>
 *   JDK 17.0.15, time and bytes allocated   seal 6 bytes    open 6         seal 24         open 24
 *   JDK Cipher "ChaCha20-Poly1305"          464 ns 1,240 B  663 ns 2,360 B  474 ns 1,256 B  566 ns 2,360 B
 *   BouncyCastle 1.86 ChaCha20Poly1305      333 ns   216 B  600 ns   344 B  374 ns   216 B  655 ns   344 B
 *   this composition                        361 ns     0 B  367 ns     0 B  445 ns     0 B  399 ns     0 B
 * </pre>
 *
 * <p>Beyond some 200 bytes the JDK's is faster (3.0 against 4.0 us to encrypt and decrypt 400 bytes), but share
 * messages are shorter.
 *
 * <p>Plaintext and ciphertext may be the same array at the same offset; other overlaps are not allowed. The tag is
 * checked before anything is decrypted, in constant time. Not thread-safe.
 */
final class ChaChaPoly {
    static final int KEY_BYTES = 32;
    static final int TAG_BYTES = 16;

    private static final int NONCE_BYTES = 12;
    private static final int COUNTER_OFFSET = 4;
    private static final int CHACHA_BLOCK_BYTES = 64;
    private static final int POLY_BLOCK_BYTES = 16;
    private static final byte[] ZEROS = new byte[CHACHA_BLOCK_BYTES];

    private final ChaCha7539Engine chacha = new ChaCha7539Engine();
    private final Poly1305 poly = new Poly1305();
    // Both are refilled for each message; their getters return the backing arrays.
    private final ParametersWithIV nonce = new ParametersWithIV(null, new byte[NONCE_BYTES]);
    private final KeyParameter polyKey = new KeyParameter(new byte[KEY_BYTES]);
    private final byte[] firstBlock = new byte[CHACHA_BLOCK_BYTES];
    private final byte[] lengths = new byte[POLY_BLOCK_BYTES];
    private final byte[] tag = new byte[TAG_BYTES];
    private final byte[] claimedTag = new byte[TAG_BYTES];

    /** @param key 32 bytes, copied */
    ChaChaPoly(byte[] key) {
        chacha.init(true, new ParametersWithIV(new KeyParameter(key), nonce.getIV()));
    }

    /** Encrypts and writes {@code length} + 16 bytes: the ciphertext, then the tag over it and {@code ad}. */
    void seal(long counter, byte[] ad, byte[] plain, int offset, int length, byte[] out, int outOffset) {
        initMessage(counter);
        chacha.processBytes(plain, offset, length, out, outOffset);
        authenticate(ad, out, outOffset, length);
        System.arraycopy(tag, 0, out, outOffset + length, TAG_BYTES);
    }

    /** Verifies and decrypts {@code length} bytes, including the tag. If it returns false, nothing was written. */
    boolean open(long counter, byte[] ad, byte[] sealed, int offset, int length, byte[] out, int outOffset) {
        int size = length - TAG_BYTES;
        initMessage(counter);
        authenticate(ad, sealed, offset, size);
        System.arraycopy(sealed, offset + size, claimedTag, 0, TAG_BYTES);
        if (!MessageDigest.isEqual(tag, claimedTag)) {
            return false;
        }
        chacha.processBytes(sealed, offset, size, out, outOffset);
        return true;
    }

    /** Wipes the key as far as the engines allow. The object is unusable afterwards. */
    void destroy() {
        chacha.init(true, new ParametersWithIV(new KeyParameter(new byte[KEY_BYTES]), nonce.getIV()));
        Arrays.fill(polyKey.getKey(), (byte) 0);
        Arrays.fill(firstBlock, (byte) 0);
        poly.init(polyKey);
    }

    /**
     * Initializes both engines for a message. The first block of the key stream is the one-time Poly1305 key;
     * encryption starts with the second.
     */
    private void initMessage(long counter) {
        LittleEndian.LONGS.set(nonce.getIV(), COUNTER_OFFSET, counter);
        chacha.init(true, nonce);
        chacha.processBytes(ZEROS, 0, CHACHA_BLOCK_BYTES, firstBlock, 0);
        System.arraycopy(firstBlock, 0, polyKey.getKey(), 0, KEY_BYTES);
        poly.init(polyKey);
    }

    /** Computes the tag over the associated data and the ciphertext, each padded, followed by both lengths. */
    private void authenticate(byte[] ad, byte[] sealed, int offset, int length) {
        poly.update(ad, 0, ad.length);
        poly.update(ZEROS, 0, padding(ad.length));
        poly.update(sealed, offset, length);
        poly.update(ZEROS, 0, padding(length));
        LittleEndian.LONGS.set(lengths, 0, (long) ad.length);
        LittleEndian.LONGS.set(lengths, Long.BYTES, (long) length);
        poly.update(lengths, 0, POLY_BLOCK_BYTES);
        poly.doFinal(tag, 0);
    }

    private static int padding(int length) {
        return -length & (POLY_BLOCK_BYTES - 1);
    }
}
