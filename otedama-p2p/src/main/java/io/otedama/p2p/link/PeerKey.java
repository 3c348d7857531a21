package io.otedama.p2p.link;

import static io.otedama.operation.Operation.FEDERATION_KEY;

import io.otedama.chain.Hex;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * The public Ed25519 key by which a pool is known to others.
 *
 * @param text 64 hex digits, lower case
 */
public record PeerKey(String text) implements Comparable<PeerKey> {
    private static final int BYTES = 32;
    private static final Pattern TEXT = Pattern.compile("[0-9a-f]{64}");

    /** The X.509 encoding that precedes an Ed25519 key: the algorithm identifier and the length. */
    private static final byte[] X509_PREFIX = Hex.decode("302a300506032b6570032100");

    /** @throws IllegalArgumentException if the text is not a valid key */
    public PeerKey {
        text = text.trim().toLowerCase(Locale.ROOT);
        if (!TEXT.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    "a pool's key has 64 hex digits: " + FEDERATION_KEY.command() + " shows it");
        }
    }

    /**
     * Returns the key with which the other side of a TLS session has authenticated.
     *
     * @throws SSLPeerUnverifiedException if it presented no key, or one that is not Ed25519
     */
    static PeerKey of(SSLSession session) throws SSLPeerUnverifiedException {
        byte[] encoded = session.getPeerCertificates()[0].getPublicKey().getEncoded();
        if (encoded.length != X509_PREFIX.length + BYTES
                || !Arrays.equals(encoded, 0, X509_PREFIX.length, X509_PREFIX, 0, X509_PREFIX.length)) {
            throw new SSLPeerUnverifiedException("not an Ed25519 key");
        }
        return new PeerKey(Hex.encode(encoded, X509_PREFIX.length, encoded.length));
    }

    /** Returns the first 8 hex digits, which are enough for people to distinguish peers. */
    public String shortText() {
        return text.substring(0, 8);
    }

    @Override
    public int compareTo(PeerKey other) {
        return text.compareTo(other.text);
    }

    @Override
    public String toString() {
        return text;
    }
}
