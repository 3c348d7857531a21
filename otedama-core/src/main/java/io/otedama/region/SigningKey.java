package io.otedama.region;

import io.otedama.chain.Hex;
import io.otedama.error.PoolException;
import io.otedama.internal.Sha256;
import io.otedama.internal.WholeFile;
import io.otedama.security.SecretFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;

/**
 * The Ed25519 key with which a regional server or a main pool signs its messages. Its file has two lines of hexadecimal
 * digits: the public key, and the private key in PKCS #8. Immutable.
 */
public final class SigningKey {
    private static final int MAX_FILE_BYTES = 1_024;

    private final VerifyingKey publicKey;
    private final PrivateKey privateKey;

    private SigningKey(VerifyingKey publicKey, PrivateKey privateKey) {
        this.publicKey = publicKey;
        this.privateKey = privateKey;
    }

    public static SigningKey generate() {
        try {
            KeyPair pair = KeyPairGenerator.getInstance(VerifyingKey.ALGORITHM).generateKeyPair();
            return new SigningKey(VerifyingKey.of(pair.getPublic()), pair.getPrivate());
        } catch (GeneralSecurityException e) {
            throw new PoolException("this Java runtime cannot create Ed25519 keys; use a complete JDK", e);
        }
    }

    /** Like {@link #load}, but first creates the file and its directory if they are missing. */
    public static SigningKey loadOrCreate(Path file) {
        if (!Files.exists(file)) {
            SigningKey key = generate();
            String text = key.publicKey + "\n" + Hex.encode(key.privateKey.getEncoded()) + "\n";
            try {
                WholeFile.makeDirectory(file.toAbsolutePath().resolveSibling(""));
                SecretFile.create(file, text.getBytes(StandardCharsets.US_ASCII));
            } catch (FileAlreadyExistsException e) {
                // Another process has just created it, and its key counts.
            } catch (IOException e) {
                throw new PoolException("cannot create the region key file " + file + ": " + e, e);
            }
        }
        return load(file);
    }

    /** @throws PoolException if the file is missing, damaged or accessible to other users */
    public static SigningKey load(Path file) {
        try {
            String text =
                    new String(SecretFile.read(file, "region key file", MAX_FILE_BYTES), StandardCharsets.US_ASCII);
            return parse(text.strip().split("\\s+", -1));
        } catch (IOException e) {
            throw new PoolException("cannot read the region key file " + file + ": " + e, e);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            // The cause is left out, because it may quote the private key.
            throw new PoolException("the region key file " + file
                    + " is damaged. Restore it, or delete it and give the new public key to the other side");
        }
    }

    private static SigningKey parse(String[] lines) throws GeneralSecurityException {
        if (lines.length != 2) {
            throw new IllegalArgumentException("a key file has two lines");
        }
        PrivateKey secret = KeyFactory.getInstance(VerifyingKey.ALGORITHM)
                .generatePrivate(new PKCS8EncodedKeySpec(Hex.decode(lines[1])));
        SigningKey key = new SigningKey(new VerifyingKey(lines[0]), secret);
        byte[] sample = Sha256.of();
        if (!key.publicKey.verifies(sample, key.sign(sample))) {
            throw new IllegalArgumentException("the two keys are not a pair");
        }
        return key;
    }

    public VerifyingKey publicKey() {
        return publicKey;
    }

    byte[] sign(byte[] digest) {
        try {
            Signature signer = Signature.getInstance(VerifyingKey.ALGORITHM);
            signer.initSign(privateKey);
            signer.update(digest);
            return signer.sign();
        } catch (GeneralSecurityException e) {
            throw new PoolException("cannot sign with the region key", e);
        }
    }
}
