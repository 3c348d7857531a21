package io.otedama.internal;

import java.security.DigestException;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** SHA-256 and HMAC-SHA256 helpers without checked exceptions. */
public final class Sha256 {
    public static final int HASH_BYTES = 32;
    public static final String HMAC = "HmacSHA256";

    private Sha256() {}

    /** Returns the SHA-256 of the concatenated parts. */
    public static byte[] of(byte[]... parts) {
        MessageDigest digest = digest();
        for (byte[] part : parts) {
            digest.update(part);
        }
        return digest.digest();
    }

    /** Returns the HMAC-SHA256 of the concatenated parts. */
    public static byte[] hmac(SecretKeySpec key, byte[]... parts) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(key);
            return mac.doFinal(ByteArrays.concat(parts));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime lacks the required algorithm " + HMAC, e);
        }
    }

    public static MessageDigest digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java runtime lacks the required algorithm SHA-256", e);
        }
    }

    /** Completes a {@link #digest} and writes its hash without allocating. {@code out} must have room for it. */
    public static void finish(MessageDigest digest, byte[] out, int offset) {
        try {
            digest.digest(out, offset, HASH_BYTES);
        } catch (DigestException e) {
            throw new IllegalStateException("could not write the 32-byte SHA-256 digest", e);
        }
    }
}
