package io.otedama.p2p.link;

import io.otedama.chain.Hex;
import io.otedama.chain.SavedText;
import io.otedama.error.PoolException;
import io.otedama.internal.WholeFile;
import io.otedama.p2p.wire.SignedRecord;
import io.otedama.security.SecretFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.EdECPrivateKeySpec;
import java.security.spec.NamedParameterSpec;
import java.time.Instant;
import java.util.Date;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.jspecify.annotations.Nullable;

/**
 * This pool's Ed25519 key and its mutual TLS setup. Each side presents a self-signed certificate, and the other side
 * authenticates it by comparing the key with its member list.
 */
public final class TlsIdentity implements Signer {
    private static final String ED25519 = "Ed25519";
    private static final AlgorithmIdentifier ALGORITHM =
            new AlgorithmIdentifier(new ASN1ObjectIdentifier("1.3.101.112"));

    /** The maximum size of a key file. */
    private static final int MAX_FILE_BYTES = 256;

    private static final Instant NOT_AFTER = Instant.parse("9999-12-31T23:59:59Z");

    private final PeerKey key;
    private final SSLContext context;
    private final Ed25519PrivateKeyParameters secret;
    private final @Nullable Path file;

    private TlsIdentity(Ed25519PrivateKeyParameters secret, @Nullable Path file) {
        this.secret = secret;
        this.file = file;
        byte[] publicKey = secret.generatePublicKey().getEncoded();
        key = new PeerKey(Hex.encode(publicKey));
        try {
            PrivateKey privateKey = KeyFactory.getInstance(ED25519)
                    .generatePrivate(new EdECPrivateKeySpec(NamedParameterSpec.ED25519, secret.getEncoded()));
            context = context(privateKey, certificate(publicKey, privateKey));
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("this JVM does not support Ed25519 keys for TLS", e);
        }
    }

    /** Creates an identity with a new key that is not persisted. */
    public static TlsIdentity create() {
        return new TlsIdentity(newSecret(), null);
    }

    /**
     * Loads the key from a file of 64 hex digits. A missing file is created with owner-only permissions.
     *
     * @throws IOException if the file cannot be read or written, is accessible to other users, or does not contain a
     *     key
     */
    public static TlsIdentity of(Path file) throws IOException {
        if (!Files.exists(file)) {
            write(file, Hex.encode(newSecret().getEncoded()) + "\n");
        }
        String text = SavedText.decode(read(file)).trim();
        if (!text.matches("[0-9a-fA-F]{64}")) {
            throw new IOException(
                    file + " is not a key file, which has 64 hex digits. Restore it from a backup, or move it away; the"
                            + " pool then creates a new key, which all peer pools must add to their lists");
        }
        return new TlsIdentity(new Ed25519PrivateKeyParameters(Hex.decode(text)), file);
    }

    private static void write(Path file, String text) throws IOException {
        WholeFile.makeDirectory(file.toAbsolutePath().resolveSibling(""));
        try {
            SecretFile.create(file, text.getBytes(StandardCharsets.US_ASCII));
        } catch (FileAlreadyExistsException e) {
            // Another process created the file first, so its key is used.
        }
    }

    private static byte[] read(Path file) throws IOException {
        try {
            return SecretFile.read(file, "key file", MAX_FILE_BYTES);
        } catch (PoolException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static Ed25519PrivateKeyParameters newSecret() {
        return new Ed25519PrivateKeyParameters(new SecureRandom());
    }

    private static Certificate certificate(byte[] publicKey, PrivateKey privateKey)
            throws GeneralSecurityException, IOException {
        X500Name name = new X500Name("CN=otedama");
        V3TBSCertificateGenerator generator = new V3TBSCertificateGenerator();
        generator.setSerialNumber(new ASN1Integer(BigInteger.ONE));
        generator.setIssuer(name);
        generator.setSubject(name);
        generator.setSignature(ALGORITHM);
        generator.setStartDate(new Time(Date.from(Instant.EPOCH)));
        generator.setEndDate(new Time(Date.from(NOT_AFTER)));
        generator.setSubjectPublicKeyInfo(new SubjectPublicKeyInfo(ALGORITHM, publicKey));
        TBSCertificate body = generator.generateTBSCertificate();
        Signature signature = Signature.getInstance(ED25519);
        signature.initSign(privateKey);
        signature.update(body.getEncoded());
        byte[] encoded =
                new DERSequence(new ASN1Encodable[] {body, ALGORITHM, new DERBitString(signature.sign())}).getEncoded();
        return CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
    }

    private static SSLContext context(PrivateKey privateKey, Certificate certificate)
            throws GeneralSecurityException, IOException {
        char[] emptyPassword = new char[0];
        // JKS, because PKCS12 hashes the password thousands of times even for an in-memory store.
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("pool", privateKey, emptyPassword, new Certificate[] {certificate});
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, emptyPassword);
        SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(keys.getKeyManagers(), new TrustManager[] {new TrustAnyKey()}, null);
        return context;
    }

    /** Returns the public key, which other pools add to their member lists. */
    @Override
    public PeerKey key() {
        return key;
    }

    /** Returns the key file, or empty if the key is not persisted. */
    public Optional<Path> file() {
        return Optional.ofNullable(file);
    }

    @Override
    public SignedRecord sign(int kind, byte[] body) {
        return SignedRecord.of(kind, body, secret);
    }

    /** Wraps a connected socket as a TLS client. */
    SSLSocket socket(Socket connected) throws IOException {
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(connected, null, true);
        socket.setUseClientMode(true);
        socket.setEnabledProtocols(new String[] {"TLSv1.3"});
        return socket;
    }

    /** Creates the TLS engine for one connection, with mutual authentication. */
    SSLEngine engine(boolean client) {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(client);
        engine.setEnabledProtocols(new String[] {"TLSv1.3"});
        engine.setNeedClientAuth(!client);
        return engine;
    }

    /**
     * Accepts any Ed25519 key; {@link LinkHandler} checks it against the member list once the handshake has proved it.
     */
    private static final class TrustAnyKey implements X509TrustManager {
        private static final Set<String> NAMES = Set.of("EdDSA", ED25519);

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            if (chain.length != 1 || !NAMES.contains(chain[0].getPublicKey().getAlgorithm())) {
                throw new CertificateException("a pool must present exactly one certificate, with an Ed25519 key");
            }
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            checkClientTrusted(chain, type);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
