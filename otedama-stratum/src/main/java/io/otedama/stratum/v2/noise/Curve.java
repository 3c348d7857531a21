package io.otedama.stratum.v2.noise;

import fr.acinq.secp256k1.Secp256k1;
import fr.acinq.secp256k1.Secp256k1Exception;
import io.otedama.error.PoolException;
import io.otedama.internal.ByteArrays;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.function.Supplier;

/**
 * Operations on secp256k1, backed by libsecp256k1. All private-key operations run there in constant time, apart from
 * one exception described at {@link #sharedX}. Private keys and x-only public keys are 32 bytes, big-endian.
 * Thread-safe.
 */
final class Curve {
    static final int KEY_BYTES = 32;
    static final int SIGNATURE_BYTES = 64;

    private static final byte EVEN_Y = 2; // The first byte of a compressed public key.
    private static final int COMPRESSED_BYTES = 1 + KEY_BYTES;

    private Curve() {}

    /**
     * Loads the native library on first use.
     *
     * @throws PoolException if it cannot be loaded; the message gives the remedy
     */
    static Secp256k1 library() {
        return load(() -> Holder.LIBRARY);
    }

    static Secp256k1 load(Supplier<Secp256k1> loader) {
        try {
            return loader.get();
        } catch (RuntimeException | LinkageError e) {
            throw new PoolException(
                    "the native library of secp256k1, which Stratum V2 needs, cannot be loaded on "
                            + System.getProperty("os.name") + ' ' + System.getProperty("os.arch")
                            + ". It is bundled for Linux with glibc (amd64, aarch64) and Windows (amd64), and is unpacked"
                            + " into java.io.tmpdir, which must allow executable files"
                            + " (-Dfr.acinq.secp256k1.tmpdir=DIRECTORY selects another directory). On other systems, add"
                            + " fr.acinq.secp256k1:secp256k1-kmp-jni-jvm-SYSTEM to the class path",
                    e);
        }
    }

    /** Generates a private key, which the caller must wipe. */
    static byte[] newSecret(SecureRandom random) {
        byte[] secret = new byte[KEY_BYTES];
        do {
            random.nextBytes(secret);
            // Retry if the value is zero or not below the group order, which has probability 2^-128.
        } while (!library().secKeyVerify(secret));
        return secret;
    }

    static boolean isValidSecret(byte[] secret) {
        return secret.length == KEY_BYTES && library().secKeyVerify(secret);
    }

    /** Returns the x coordinate of the public key. */
    static byte[] publicX(byte[] secret) {
        return xOf(library().pubkeyCreate(secret));
    }

    /** Returns whether a point on the curve has this x coordinate. */
    static boolean isValidX(byte[] x) {
        if (x.length != KEY_BYTES) {
            return false;
        }
        try {
            library().pubkeyParse(compressed(x));
            return true;
        } catch (Secp256k1Exception e) {
            return false;
        }
    }

    /**
     * Returns the x coordinate of {@code secret} times the point at {@code x}. The caller must wipe the result.
     *
     * <p>The library's constant-time multiplication, {@code ecdh}, returns only a hash of the product; {@code tweakMul}
     * returns the product, but its timing depends on the scalar. The secret is therefore blinded: with a fresh random
     * r, the product is (secret - r) * P + r * P, and neither scalar reveals anything about the secret. The library
     * does both the splitting and the combining, and the splitting, which sees the secret, runs in constant time.
     * (Multiplicative blinding would need the inverse of r, for which no available library has a constant-time
     * function.)
     */
    static byte[] sharedX(byte[] secret, byte[] x, SecureRandom random) {
        Secp256k1 library = library();
        byte[] r = newSecret(random);
        byte[] minusR = library.privKeyNegate(r.clone());
        byte[] rest = library.privKeyTweakAdd(secret.clone(), minusR);
        byte[] point = compressed(x);
        byte[] firstProduct = library.pubKeyTweakMul(point, r);
        byte[] secondProduct = library.pubKeyTweakMul(point, rest);
        byte[] product = library.pubKeyCombine(new byte[][] {firstProduct, secondProduct});
        byte[] shared = xOf(product);
        for (byte[] intermediate : new byte[][] {r, minusR, rest, firstProduct, secondProduct, product}) {
            Arrays.fill(intermediate, (byte) 0);
        }
        return shared;
    }

    /** Creates a BIP 340 signature of a 32-byte hash. */
    static byte[] sign(byte[] hash, byte[] secret, byte[] auxiliary) {
        return library().signSchnorr(hash, secret, auxiliary);
    }

    /** Verifies a BIP 340 signature. Also returns false if {@code x} is not a valid public key. */
    static boolean verify(byte[] signature, byte[] hash, byte[] x) {
        try {
            return library().verifySchnorr(signature, hash, x);
        } catch (Secp256k1Exception e) {
            return false;
        }
    }

    private static byte[] compressed(byte[] x) {
        return ByteArrays.concat(new byte[] {EVEN_Y}, x);
    }

    private static byte[] xOf(byte[] point) {
        return Arrays.copyOfRange(point, 1, COMPRESSED_BYTES);
    }

    private static final class Holder {
        private static final Secp256k1 LIBRARY = Secp256k1.get();
    }
}
