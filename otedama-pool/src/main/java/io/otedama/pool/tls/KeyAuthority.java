package io.otedama.pool.tls;

import io.otedama.internal.Sha256;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECPrivateKeySpec;
import java.time.Instant;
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
 * A certificate authority whose key is derived from a shared secret, so each holder of the secret can issue its own
 * certificate and all trust the same authority. Certificates never expire, since anyone with the secret could issue new
 * ones. Immutable.
 */
public final class KeyAuthority {
    private static final String CURVE = "secp256r1";
    private static final AlgorithmIdentifier ALGORITHM = new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256);
    private static final Instant NOT_AFTER = Instant.parse("9999-12-31T23:59:59Z");
    private static final int SERIAL_BITS = 63;
    private static final Pattern IP_ADDRESS = Pattern.compile("[0-9.]+|.*:.*");

    private final X500Name name;
    private final BigInteger secret;

    /** A new private key, its certificate, and the certificate of the authority that issued it. */
    public record Identity(PrivateKey key, Certificate certificate, Certificate authority) {}

    /** @param purpose names the authority and enters its key, so that a secret is of no use for another purpose */
    public KeyAuthority(String purpose, byte[] seed) {
        name = new X500Name("CN=" + purpose);
        MessageDigest hash = Sha256.digest();
        hash.update((purpose + " authority").getBytes(StandardCharsets.US_ASCII));
        BigInteger number = new BigInteger(1, hash.digest(seed));
        BigInteger order = SECNamedCurves.getByName(CURVE).getN();
        secret = number.mod(order.subtract(BigInteger.ONE)).add(BigInteger.ONE);
    }

    /**
     * Issues a certificate with a new key.
     *
     * @param host the address at which the holder is reached; an IPv6 address may be in brackets
     */
    public Identity issue(String holder, String host) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec(CURVE));
            KeyPair keys = generator.generateKeyPair();
            PrivateKey signingKey = signingKey(keys);
            Extension caConstraint = Extension.create(Extension.basicConstraints, true, new BasicConstraints(true));
            int nameType = IP_ADDRESS.matcher(host).matches() ? GeneralName.iPAddress : GeneralName.dNSName;
            Extension subjectAltName = Extension.create(
                    Extension.subjectAlternativeName,
                    false,
                    new GeneralNames(new GeneralName(nameType, host.replaceAll("[\\[\\]]", ""))));
            SubjectPublicKeyInfo key =
                    SubjectPublicKeyInfo.getInstance(keys.getPublic().getEncoded());
            return new Identity(
                    keys.getPrivate(),
                    sign(new X500Name("CN=" + holder), key, subjectAltName, signingKey),
                    sign(name, publicKey(), caConstraint, signingKey));
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("This Java runtime does not support ECDSA with " + CURVE, e);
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

    private Certificate sign(X500Name subject, SubjectPublicKeyInfo key, Extension extension, PrivateKey signingKey)
            throws GeneralSecurityException, IOException {
        V3TBSCertificateGenerator body = new V3TBSCertificateGenerator();
        body.setSerialNumber(new ASN1Integer(new BigInteger(SERIAL_BITS, new SecureRandom())));
        body.setIssuer(name);
        body.setSubject(subject);
        body.setSignature(ALGORITHM);
        body.setStartDate(new Time(Date.from(Instant.EPOCH)));
        body.setEndDate(new Time(Date.from(NOT_AFTER)));
        body.setSubjectPublicKeyInfo(key);
        body.setExtensions(new Extensions(extension));
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(signingKey);
        signature.update(body.generateTBSCertificate().getEncoded());
        byte[] encoded = new DERSequence(new ASN1Encodable[] {
                    body.generateTBSCertificate(), ALGORITHM, new DERBitString(signature.sign())
                })
                .getEncoded();
        return CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
    }
}
