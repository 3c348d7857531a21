package io.otedama.stratum.v2.noise;

import io.otedama.chain.Base58;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.Libraries;
import java.util.Arrays;

/**
 * A Stratum V2 authority public key, which a pool publishes and miners configure. Its text form is the base58check of
 * the bytes 01 00 and the key's x coordinate, as in {@code stratum2+tcp://HOST:PORT/KEY}. Immutable.
 */
public final class AuthorityKey {
    /** The maximum length of text to parse; a key has about 51 characters. */
    static final int MAX_TEXT_CHARS = 64;

    private static final int VERSION_LOW = 1;
    private static final int VERSION_HIGH = 0;
    private static final int VERSION_BYTES = 2;

    private final byte[] x;

    private AuthorityKey(byte[] x) {
        this.x = x;
    }

    /**
     * Returns the key with this x coordinate.
     *
     * @param x 32 bytes, big-endian, copied
     * @throws IllegalArgumentException if it is not on the curve
     */
    public static AuthorityKey of(byte[] x) {
        Libraries.requireNoise(AuthorityKey.class);
        if (!Curve.isValidX(x)) {
            throw new IllegalArgumentException(
                    "these " + x.length + " bytes are not the 32-byte x coordinate of a secp256k1 public key");
        }
        return new AuthorityKey(x.clone());
    }

    /**
     * Parses the format of {@link #toString()}.
     *
     * @throws IllegalArgumentException if the text is not a valid key
     */
    public static AuthorityKey parse(String text) {
        Libraries.requireNoise(AuthorityKey.class);
        byte[] payload = decode(text);
        if (payload.length == Curve.KEY_BYTES) {
            throw new IllegalArgumentException(
                    "authority key: found 32 bytes without the version prefix 01 00; if this is a secret "
                            + "key, keep it only in the authority key file");
        }
        if (payload.length != VERSION_BYTES + Curve.KEY_BYTES) {
            throw invalidKey(text, "it holds " + payload.length + " bytes instead of 34");
        }
        if (payload[0] != VERSION_LOW || payload[1] != VERSION_HIGH) {
            throw invalidKey(text, "its version is not 1 (bytes 01 00)");
        }
        byte[] x = Arrays.copyOfRange(payload, VERSION_BYTES, payload.length);
        if (!Curve.isValidX(x)) {
            throw invalidKey(text, "no public key of secp256k1 has this x coordinate");
        }
        return new AuthorityKey(x);
    }

    private static byte[] decode(String text) {
        if (text.length() > MAX_TEXT_CHARS) {
            throw new IllegalArgumentException("authority key: a text of " + text.length()
                    + " characters is too long, at most " + MAX_TEXT_CHARS + " are read");
        }
        try {
            return Base58.decodeChecked(text);
        } catch (IllegalArgumentException e) {
            throw invalidKey(text, String.valueOf(e.getMessage()));
        }
    }

    private static IllegalArgumentException invalidKey(String text, String reason) {
        return new IllegalArgumentException("authority key '" + text + "': " + reason);
    }

    boolean verifies(byte[] signature, byte[] message) {
        return Curve.verify(signature, message, x);
    }

    /** Returns a copy of the key's x coordinate: 32 bytes, big-endian. */
    public byte[] toBytes() {
        return x.clone();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof AuthorityKey key && Arrays.equals(x, key.x);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(x);
    }

    /** Returns the text form, which {@link #parse} accepts. */
    @Override
    public String toString() {
        return Base58.encodeChecked(ByteArrays.concat(new byte[] {VERSION_LOW, VERSION_HIGH}, x));
    }
}
