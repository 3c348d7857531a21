package io.otedama.region;

import io.otedama.chain.Hex;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Locale;

/**
 * The public half of a {@link SigningKey}.
 *
 * @param hex the 32 bytes of an Ed25519 public key, as settings show them
 */
public record VerifyingKey(String hex) {
    static final String ALGORITHM = "Ed25519";
    static final int SIGNATURE_BYTES = 64;

    /** What precedes the key in its X.509 encoding (RFC 8410). */
    private static final String X509_PREFIX = "302a300506032b6570032100";

    /** @throws IllegalArgumentException if the text is not a key */
    public VerifyingKey {
        hex = hex.strip().toLowerCase(Locale.ROOT);
        if (!hex.matches("[0-9a-f]{64}")) {
            throw new IllegalArgumentException("a public key has 64 hexadecimal digits");
        }
    }

    static VerifyingKey of(PublicKey key) {
        return new VerifyingKey(Hex.encode(key.getEncoded()).substring(X509_PREFIX.length()));
    }

    boolean verifies(byte[] digest, byte[] signature) {
        try {
            Signature verifier = Signature.getInstance(ALGORITHM);
            verifier.initVerify(KeyFactory.getInstance(ALGORITHM)
                    .generatePublic(new X509EncodedKeySpec(Hex.decode(X509_PREFIX + hex))));
            verifier.update(digest);
            return verifier.verify(signature);
        } catch (GeneralSecurityException e) {
            return false; // The key or the signature is not a point of the curve.
        }
    }

    @Override
    public String toString() {
        return hex;
    }
}
