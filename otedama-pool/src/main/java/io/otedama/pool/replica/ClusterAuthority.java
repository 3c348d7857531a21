package io.otedama.pool.replica;

import io.otedama.error.PoolException;
import io.otedama.pool.tls.KeyAuthority;
import io.otedama.security.SecretFile;
import io.otedama.security.TlsFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateEncodingException;
import java.util.Base64;

/** The certificate files for a cluster's mutual TLS, issued by the authority that the cluster key determines. */
final class ClusterAuthority {
    private final KeyAuthority authority;

    ClusterAuthority(byte[] seed) {
        authority = new KeyAuthority("otedama group", seed);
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
        KeyAuthority.Identity node = authority.issue(nodeName, host);
        try {
            Files.writeString(
                    certificate(directory), pem("CERTIFICATE", node.authority().getEncoded()));
            Files.writeString(
                    files.certificates(), pem("CERTIFICATE", node.certificate().getEncoded()));
            Files.deleteIfExists(files.key());
            SecretFile.create(
                    files.key(), pem("PRIVATE KEY", node.key().getEncoded()).getBytes(StandardCharsets.US_ASCII));
            return files;
        } catch (CertificateEncodingException | IOException e) {
            throw new PoolException("the certificates in " + directory + " cannot be written: " + e, e);
        }
    }

    private static String pem(String label, byte[] content) {
        return "-----BEGIN " + label + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content) + "\n-----END " + label
                + "-----\n";
    }
}
