package io.otedama.pool.replica;

import io.otedama.error.PoolException;
import io.otedama.internal.Sha256;
import io.otedama.security.SecretFile;
import io.otedama.security.TlsFiles;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECPrivateKeySpec;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.sec.SECNamedCurves;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.bouncycastle.asn1.x9.X9ECParameters;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

/**
 * The certificate authority for a cluster's mutual TLS. Its key is derived from the shared cluster key, so each node
 * can issue its own certificate and all trust the same authority. Certificates never expire, since anyone with the
 * cluster key could issue new ones.
 */
final class ClusterAuthority {
    private static final String CURVE = "secp256r1";
    private static final X500Name NAME = new X500Name("CN=otedama group");
    private static final AlgorithmIdentifier ALGORITHM = new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);
    private static final Instant NOT_AFTER = Instant.parse("9999-12-31T23:59:59Z");
    private static final int SERIAL_BITS = 63;
    private static final Pattern IP_ADDRESS = Pattern.compile("[0-9.]+|.*:.*");

    private final BigInteger secret;

    ClusterAuthority(byte[] seed) {
        MessageDigest hash = Sha256.digest();
        hash.update("otedama group authority".getBytes(StandardCharsets.US_ASCII));
        BigInteger number = new BigInteger(1, hash.digest(seed));
        BigInteger order = SECNamedCurves.getByName(CURVE).getN();
        secret = number.mod(order.subtract(BigInteger.ONE)).add(BigInteger.ONE);
    }

    /** Returns the path of the cluster's CA certificate, against which a node verifies the others. */
    static Path certificate(Path directory) {
        return directory.resolve("group.crt");
    }

    /**
     * Writes the cluster's CA certificate, and a node certificate with a new key.
     *
     * @param host the address at which the other nodes reach this one; an IPv6 address may be in brackets
     * @throws PoolException if the files cannot be written
     */
    TlsFiles issue(Path directory, String nodeName, String host) {
        TlsFiles files = new TlsFiles(directory.resolve("member.crt"), directory.resolve("member.key"));
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec(CURVE));
            KeyPair nodeKeys = generator.generateKeyPair();
            PrivateKey signingKey = signingKey(nodeKeys);
            Extension caConstraint = Extension.create(Extension.basicConstraints, true, new BasicConstraints(true));
            int nameType = IP_ADDRESS.matcher(host).matches() ? GeneralName.iPAddress : GeneralName.dNSName;
            Extension subjectAltName = Extension.create(
                    Extension.subjectAlternativeName,
                    false,
                    new GeneralNames(new GeneralName(nameType, host.replaceAll("[\\[\\]]", ""))));
            X500Name name = new X500Name("CN=" + nodeName);
            SubjectPublicKeyInfo key =
                    SubjectPublicKeyInfo.getInstance(nodeKeys.getPublic().getEncoded());
            Files.writeString(
                    certificate(directory), pem("CERTIFICATE", sign(NAME, publicKey(), caConstraint, signingKey)));
            Files.writeString(files.certificates(), pem("CERTIFICATE", sign(name, key, subjectAltName, signingKey)));
            Files.deleteIfExists(files.key());
            SecretFile.create(
                    files.key(),
                    pem("PRIVATE KEY", nodeKeys.getPrivate().getEncoded()).getBytes(StandardCharsets.US_ASCII));
            return files;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("This Java runtime does not support ECDSA with " + CURVE, e);
        } catch (IOException e) {
            throw new PoolException("the certificates in " + directory + " cannot be written: " + e, e);
        }
    }

    /**
     * Returns the authority's private key.
     *
     * @param sameCurve any key pair on the same curve, which supplies the curve parameters
     */
    private PrivateKey signingKey(KeyPair sameCurve) throws GeneralSecurityException {
        return KeyFactory.getInstance("EC")
                .generatePrivate(new ECPrivateKeySpec(secret, ((ECPrivateKey) sameCurve.getPrivate()).getParams()));
    }

    private SubjectPublicKeyInfo publicKey() {
        X9ECParameters curve = SECNamedCurves.getByName(CURVE);
        return new SubjectPublicKeyInfo(
                new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, SECObjectIdentifiers.secp256r1),
                curve.getG().multiply(secret).normalize().getEncoded(false));
    }

    private static byte[] sign(X500Name subject, SubjectPublicKeyInfo key, Extension extension, PrivateKey signingKey)
            throws GeneralSecurityException, IOException {
        V3TBSCertificateGenerator body = new V3TBSCertificateGenerator();
        body.setSerialNumber(new ASN1Integer(new BigInteger(SERIAL_BITS, new SecureRandom())));
        body.setIssuer(NAME);
        body.setSubject(subject);
        body.setSignature(ALGORITHM);
        body.setStartDate(new Time(Date.from(Instant.EPOCH)));
        body.setEndDate(new Time(Date.from(NOT_AFTER)));
        body.setSubjectPublicKeyInfo(key);
        body.setExtensions(new Extensions(extension));
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(signingKey);
        signature.update(body.generateTBSCertificate().getEncoded());
        return new DERSequence(new ASN1Encodable[] {
                    body.generateTBSCertificate(), ALGORITHM, new DERBitString(signature.sign())
                })
                .getEncoded();
    }

    private static String pem(String label, byte[] content) {
        return "-----BEGIN " + label + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content) + "\n-----END " + label
                + "-----\n";
    }
}
