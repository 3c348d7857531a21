package io.otedama.testkit;

import io.otedama.security.TlsFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;

/**
 * A freshly generated certificate for {@code localhost} with its key, which can be written to the files that a server
 * reads. Immutable.
 */
public final class TestCertificate {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+");

    private final KeyPair keys;
    private final X509Certificate certificate;
    private final @Nullable TestCertificate issuer;

    private TestCertificate(KeyPair keys, X509Certificate certificate, @Nullable TestCertificate issuer) {
        this.keys = keys;
        this.certificate = certificate;
        this.issuer = issuer;
    }

    /**
     * Creates a self-signed certificate that is valid from an hour ago until {@code validity} from now. It covers
     * localhost, and the name itself if that is an IP address.
     */
    public static TestCertificate of(String algorithm, String name, Duration validity) {
        return make(algorithm, name, validity, null);
    }

    /** Creates a certificate in the same way, but signed by this one. */
    public TestCertificate issue(String algorithm, String name, Duration validity) {
        return make(algorithm, name, validity, this);
    }

    private static TestCertificate make(
            String algorithm, String name, Duration validity, @Nullable TestCertificate issuer) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
            generator.initialize(algorithm.equals("EC") ? 256 : 2048);
            KeyPair keys = generator.generateKeyPair();
            Instant now = Instant.now();
            Instant start = now.isBefore(now.plus(validity))
                    ? now.minus(HOUR)
                    : now.plus(validity).minus(HOUR);
            X500Name subject = new X500Name("CN=" + name);
            X500Name signer = issuer == null
                    ? subject
                    : new X500Name(issuer.certificate.getSubjectX500Principal().getName());
            JcaX509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                    signer,
                    BigInteger.valueOf(System.nanoTime()),
                    Date.from(start),
                    Date.from(now.plus(validity)),
                    subject,
                    keys.getPublic());
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
            String address = ADDRESS.matcher(name).matches() ? name : "127.0.0.1";
            builder.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(new GeneralName[] {
                new GeneralName(GeneralName.dNSName, "localhost"), new GeneralName(GeneralName.iPAddress, address)
            }));
            KeyPair signing = issuer == null ? keys : issuer.keys;
            String signature = signing.getPrivate().getAlgorithm().equals("EC") ? "SHA256withECDSA" : "SHA256withRSA";
            byte[] encoded = builder.build(new JcaContentSignerBuilder(signature).build(signing.getPrivate()))
                    .getEncoded();
            X509Certificate certificate = (X509Certificate)
                    CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
            return new TestCertificate(keys, certificate, issuer);
        } catch (GeneralSecurityException | OperatorCreationException | IOException e) {
            throw new AssertionError(e);
        }
    }

    public X509Certificate certificate() {
        return certificate;
    }

    /** Returns the chain as PEM, starting with this certificate. */
    public String chainPem() {
        List<String> blocks = new ArrayList<>();
        for (TestCertificate c = this; c != null; c = c.issuer) {
            try {
                blocks.add(pem("CERTIFICATE", c.certificate.getEncoded()));
            } catch (GeneralSecurityException e) {
                throw new AssertionError(e);
            }
        }
        return String.join("", blocks);
    }

    /** Returns the key as PKCS#8 PEM. */
    public String keyPem() {
        return pem("PRIVATE KEY", keys.getPrivate().getEncoded());
    }

    public static String pem(String label, byte[] content) {
        return "-----BEGIN " + label + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content) + "\n-----END " + label
                + "-----\n";
    }

    /** Writes the certificate and key files, replacing existing ones. Only the owner can read the key. */
    public TlsFiles write(Path directory) throws IOException {
        TlsFiles files = new TlsFiles(directory.resolve("tls.crt"), directory.resolve("tls.key"));
        Files.writeString(files.certificates(), chainPem());
        writeKey(files.key(), keyPem(), "rw-------");
        return files;
    }

    /** Returns a client context that trusts only this certificate. */
    public SSLContext clientContext() {
        return clientContext(certificate);
    }

    /** Returns a client context that trusts only the given certificate. */
    public static SSLContext clientContext(X509Certificate trusted) {
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            store.setCertificateEntry("server", trusted);
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new AssertionError(e);
        }
    }

    /** Writes a key file with these permissions. */
    public static void writeKey(Path file, String pem, String permissions) throws IOException {
        Files.writeString(file, pem);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
    }

    /** Returns a server context that presents this certificate. It trusts only that, so it also serves both ends of mutual TLS. */
    public SSLContext serverContext() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        store.setKeyEntry("server", keys.getPrivate(), new char[0], new X509Certificate[] {certificate});
        KeyManagerFactory keyManagers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keyManagers.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        context.init(keyManagers.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }
}
