package io.otedama.security;

import io.otedama.annotation.Internal;
import io.otedama.error.PoolException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A TLS certificate chain and its private key, verified to match. Immutable; never prints the key. */
@Internal
public final class TlsMaterial {
    /** The maximum size of the certificate file and of the key file. */
    public static final int MAX_FILE_BYTES = 65_536;

    private static final String CERTIFICATE = "CERTIFICATE";
    private static final String PRIVATE_KEY = "PRIVATE KEY";
    private static final String KEY_FILE = "TLS key file";
    private static final byte[] PROBE = {'o', 't', 'e', 'd', 'a', 'm', 'a'};

    private final List<X509Certificate> chain;
    private final PrivateKey key;
    private final Instant expiresAt;

    private TlsMaterial(List<X509Certificate> chain, PrivateKey key) {
        this.chain = List.copyOf(chain);
        this.key = key;
        this.expiresAt = chain.stream()
                .map(certificate -> certificate.getNotAfter().toInstant())
                .min(Instant::compareTo)
                .orElseThrow();
    }

    /**
     * Reads both files. Blocks on I/O.
     *
     * @throws PoolException if a file cannot be read, the key file is accessible to others, or the key does not match
     *     the certificate; the message gives the remedy
     */
    public static TlsMaterial read(TlsFiles files) {
        List<X509Certificate> chain = chain(files.certificates());
        PrivateKey key = key(files.key());
        if (!isKeyPair(chain.get(0).getPublicKey(), key)) {
            throw new PoolException(
                    "the key in " + files.key() + " does not match the first certificate in " + files.certificates()
                            + "; put the server's certificate first, and check that both files belong together");
        }
        return new TlsMaterial(chain, key);
    }

    // ---- certificates

    private static List<X509Certificate> chain(Path file) {
        List<X509Certificate> chain = new ArrayList<>();
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            for (PemReader.Block block : PemReader.blocks(readAll(file))) {
                if (block.label().equals(CERTIFICATE)) {
                    chain.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block.content())));
                }
            }
            verifyChain(chain);
        } catch (IOException e) {
            throw unreadable("certificate file", file, e);
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new PoolException("the certificate file " + file + " cannot be used: " + e.getMessage(), e);
        }
        if (chain.isEmpty()) {
            throw new PoolException("the certificate file " + file
                    + " holds no certificate; expected a PEM block starting with -----BEGIN CERTIFICATE-----");
        }
        return chain;
    }

    static PoolException unreadable(String description, Path file, IOException e) {
        if (e instanceof NoSuchFileException) {
            return new PoolException("there is no " + description + " " + file, e);
        }
        String reason = e instanceof AccessDeniedException // Certbot's default permissions cause this.
                ? " by this user; copy the certificate and key to a readable place at each renewal"
                : ": " + e;
        return new PoolException("the " + description + " " + file + " cannot be read" + reason, e);
    }

    private static byte[] readAll(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_FILE_BYTES + 1);
            if (bytes.length > MAX_FILE_BYTES) {
                throw new IOException("it has more than " + MAX_FILE_BYTES + " bytes");
            }
            return bytes;
        }
    }

    private static void verifyChain(List<X509Certificate> chain) throws GeneralSecurityException {
        for (int i = 0; i + 1 < chain.size(); i++) {
            try {
                chain.get(i).verify(chain.get(i + 1).getPublicKey());
            } catch (GeneralSecurityException e) {
                throw new CertificateException(
                        "certificate " + (i + 1) + " is not signed by the one that follows it", e);
            }
        }
    }

    // ---- private key

    private static PrivateKey key(Path file) {
        byte[] pem;
        try {
            pem = SecretFile.read(file, KEY_FILE, MAX_FILE_BYTES);
        } catch (IOException e) {
            throw unreadable(KEY_FILE, file, e);
        }
        try {
            return key(PemReader.blocks(pem));
        } catch (IllegalArgumentException e) {
            throw new PoolException("the " + KEY_FILE + " " + file + " " + e.getMessage(), e);
        } finally {
            Arrays.fill(pem, (byte) 0);
        }
    }

    private static PrivateKey key(List<PemReader.Block> blocks) {
        try {
            for (PemReader.Block block : blocks) {
                if (block.label().equals(PRIVATE_KEY)) {
                    return decode(new PKCS8EncodedKeySpec(block.content()));
                }
            }
        } finally {
            blocks.forEach(PemReader.Block::erase);
        }
        boolean hasUnsupportedKey =
                blocks.stream().anyMatch(block -> block.label().endsWith(PRIVATE_KEY));
        throw new IllegalArgumentException(
                hasUnsupportedKey
                        ? "has a key that is not unencrypted PKCS#8; run: openssl pkcs8 -topk8 -nocrypt -in FILE "
                                + "-out NEWFILE"
                        : "holds no key; expected a PEM block starting with -----BEGIN PRIVATE KEY-----");
    }

    private static PrivateKey decode(PKCS8EncodedKeySpec spec) {
        for (String algorithm : List.of("EC", "RSA")) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(spec);
            } catch (GeneralSecurityException e) {
                // Try the next algorithm.
            }
        }
        throw new IllegalArgumentException("holds a key that is neither RSA nor EC, or is damaged");
    }

    /** Returns whether the keys form a pair, by signing a probe with one and verifying it with the other. */
    private static boolean isKeyPair(PublicKey publicKey, PrivateKey privateKey) {
        if (!publicKey.getAlgorithm().equals(privateKey.getAlgorithm())) {
            return false;
        }
        try {
            Signature signature =
                    Signature.getInstance(privateKey.getAlgorithm().equals("EC") ? "SHA256withECDSA" : "SHA256withRSA");
            signature.initSign(privateKey);
            signature.update(PROBE);
            byte[] signed = signature.sign();
            signature.initVerify(publicKey);
            signature.update(PROBE);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    // ---- accessors

    /** Returns the certificate chain, with the server's certificate first. */
    public List<X509Certificate> chain() {
        return chain;
    }

    PrivateKey key() {
        return key;
    }

    /** Returns the earliest expiry time of any certificate in the chain. */
    public Instant expiresAt() {
        return expiresAt;
    }

    /** Returns whether every certificate in the chain is valid at the given time. */
    public boolean isValidAt(Instant time) {
        return chain.stream()
                .noneMatch(
                        certificate -> time.isBefore(certificate.getNotBefore().toInstant())
                                || time.isAfter(certificate.getNotAfter().toInstant()));
    }

    @Override
    public String toString() {
        return chain.get(0).getSubjectX500Principal() + " until " + expiresAt;
    }
}
