package io.otedama.stratum.v2.noise;

import io.otedama.internal.Sha256;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import org.bouncycastle.math.ec.ECFieldElement;
import org.bouncycastle.math.ec.custom.sec.SecP256K1FieldElement;
import org.jspecify.annotations.Nullable;

/**
 * The ElligatorSwift encoding for secp256k1. It represents the x coordinate of a public key as 64 bytes that are
 * indistinguishable from random data, and derives the shared secret of two such keys. It follows BIP 324 and uses the
 * names of its reference code. An encoding consists of the field elements u and t, each 32 bytes, big-endian and taken
 * modulo the field's prime. All 2^512 encodings are valid, and each x coordinate has about 2^256 of them.
 *
 * <p>This class handles only public values, because BouncyCastle's field arithmetic is not constant-time.
 * {@link Curve} handles private keys. Thread-safe.
 */
final class EllSwift {
    static final int ENCODED_BYTES = 64;
    static final int CASES = 8;

    private static final int ELEMENT_BYTES = 32;
    private static final ECFieldElement ONE = element(BigInteger.ONE);
    private static final ECFieldElement TWO = element(BigInteger.TWO);
    private static final ECFieldElement THREE = element(BigInteger.valueOf(3));
    private static final ECFieldElement FOUR = element(BigInteger.valueOf(4));
    private static final ECFieldElement SEVEN = element(BigInteger.valueOf(7));
    private static final ECFieldElement HALF = TWO.invert();

    /** The square root of -3, of the two that exist, with which the encoding is defined. */
    private static final ECFieldElement MINUS_3_SQRT =
            element(new BigInteger("0a2d2ba93507f1df233770c2a797962cc61f6d15da14ecd47d8d27ae1cd5f852", 16));

    private static final byte[] TAG_HASH = Sha256.of("bip324_ellswift_xonly_ecdh".getBytes(StandardCharsets.US_ASCII));

    private EllSwift() {}

    /** Decodes 64 bytes to an x coordinate. Every 64-byte value is valid. */
    static byte[] decode(byte[] encoded) {
        if (encoded.length != ENCODED_BYTES) {
            throw new IllegalArgumentException(
                    "an ElligatorSwift key has " + ENCODED_BYTES + " bytes, not " + encoded.length);
        }
        ECFieldElement u = notZero(reduced(encoded, 0));
        ECFieldElement t = notZero(reduced(encoded, ELEMENT_BYTES));
        ECFieldElement g = curve(u); // u^3 + 7
        if (g.add(t.square()).isZero()) {
            t = t.add(t);
        }
        ECFieldElement x = g.subtract(t.square()).divide(t.add(t));
        ECFieldElement y = x.add(t).divide(MINUS_3_SQRT.multiply(u));
        ECFieldElement first = u.add(FOUR.multiply(y.square()));
        if (isOnCurve(first)) {
            return first.getEncoded();
        }
        ECFieldElement quotient = x.divide(y); // y is never zero, because u^3 + 7 + t^2 would then be zero too.
        ECFieldElement second = quotient.negate().subtract(u).multiply(HALF);
        return (isOnCurve(second) ? second : quotient.subtract(u).multiply(HALF)).getEncoded();
    }

    /** Returns a uniformly random encoding of {@code x}. This takes about four attempts. */
    static byte[] encode(byte[] x, SecureRandom random) {
        ECFieldElement target = element(new BigInteger(1, x));
        byte[] encoded = new byte[ENCODED_BYTES];
        byte[] draw = new byte[ELEMENT_BYTES + 1];
        while (true) {
            random.nextBytes(draw);
            BigInteger candidate = new BigInteger(1, draw, 0, ELEMENT_BYTES);
            if (candidate.signum() == 0 || candidate.compareTo(SecP256K1FieldElement.Q) >= 0) {
                continue; // This has probability 2^-223.
            }
            ECFieldElement t = inverse(target, element(candidate), draw[ELEMENT_BYTES] & (CASES - 1));
            if (t != null) {
                System.arraycopy(draw, 0, encoded, 0, ELEMENT_BYTES);
                System.arraycopy(t.getEncoded(), 0, encoded, ELEMENT_BYTES, ELEMENT_BYTES);
                return encoded;
            }
        }
    }

    /** Implements XSwiftECInv: returns the t for which (u, t) decodes to x, or null if this case has none. */
    static byte @Nullable [] inverse(byte[] x, byte[] u, int inverseCase) {
        ECFieldElement t = inverse(element(new BigInteger(1, x)), element(new BigInteger(1, u)), inverseCase);
        return t == null ? null : t.getEncoded();
    }

    private static @Nullable ECFieldElement inverse(ECFieldElement x, ECFieldElement u, int inverseCase) {
        ECFieldElement v;
        ECFieldElement s;
        if ((inverseCase & 2) == 0) {
            if (isOnCurve(x.negate().subtract(u))) {
                return null;
            }
            v = x;
            // The divisor is zero only if the check above has already returned.
            s = curve(u).negate().divide(u.square().add(u.multiply(v)).add(v.square()));
        } else {
            s = x.subtract(u);
            if (s.isZero()) {
                return null;
            }
            ECFieldElement square =
                    FOUR.multiply(curve(u)).add(THREE.multiply(s).multiply(u.square()));
            ECFieldElement r = s.negate().multiply(square).sqrt();
            if (r == null || ((inverseCase & 1) != 0 && r.isZero())) {
                return null;
            }
            v = r.divide(s).subtract(u).multiply(HALF);
        }
        ECFieldElement w = s.sqrt();
        return w == null ? null : t(w, u, v, inverseCase);
    }

    /**
     * Computes t for one of the eight cases: bit 0 selects the root of -3, and bits 0 and 2 together select the sign.
     */
    private static ECFieldElement t(ECFieldElement w, ECFieldElement u, ECFieldElement v, int inverseCase) {
        boolean plusRoot = (inverseCase & 1) != 0;
        boolean upper = (inverseCase & 4) != 0;
        ECFieldElement root = plusRoot ? ONE.add(MINUS_3_SQRT) : ONE.subtract(MINUS_3_SQRT);
        ECFieldElement t = w.multiply(u.multiply(root).multiply(HALF).add(v));
        return plusRoot == upper ? t.negate() : t;
    }

    /**
     * Returns the 32-byte BIP 324 shared secret: a tagged hash of both encodings (always the initiator's first) and the
     * x coordinate of the product. The caller must wipe the result.
     *
     * @param secret this side's private key
     * @param theirX the other side's public key, decoded
     * @param random blinds the multiplication
     */
    static byte[] sharedSecret(
            byte[] secret, byte[] theirX, byte[] initiatorEncoding, byte[] responderEncoding, SecureRandom random) {
        byte[] x = Curve.sharedX(secret, theirX, random);
        byte[] shared = Sha256.of(TAG_HASH, TAG_HASH, initiatorEncoding, responderEncoding, x);
        Arrays.fill(x, (byte) 0);
        return shared;
    }

    private static boolean isOnCurve(ECFieldElement x) {
        return curve(x).sqrt() != null;
    }

    private static ECFieldElement curve(ECFieldElement x) {
        return x.square().multiply(x).add(SEVEN);
    }

    private static ECFieldElement notZero(ECFieldElement value) {
        return value.isZero() ? ONE : value;
    }

    private static ECFieldElement reduced(byte[] bytes, int offset) {
        return element(new BigInteger(1, bytes, offset, ELEMENT_BYTES).mod(SecP256K1FieldElement.Q));
    }

    private static ECFieldElement element(BigInteger value) {
        return new SecP256K1FieldElement(value);
    }
}
