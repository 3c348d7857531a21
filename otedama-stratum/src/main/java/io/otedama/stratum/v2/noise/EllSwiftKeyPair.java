package io.otedama.stratum.v2.noise;

import java.security.SecureRandom;
import java.util.Arrays;

/**
 * A private key and one encoding of its public key: an ephemeral key of one handshake, or the static key of a server.
 * The private key is wiped by {@link #destroy()} and never appears in {@link #toString()}. The arrays must not be
 * modified.
 *
 * @param secret owned by the pair
 * @param publicX the x of the public key, 32 bytes
 * @param encoded the public key as it is sent, 64 bytes
 */
@SuppressWarnings("ArrayRecordComponent") // The arrays are never compared.
record EllSwiftKeyPair(byte[] secret, byte[] publicX, byte[] encoded) {
    static EllSwiftKeyPair generate(SecureRandom random) {
        byte[] secret = Curve.newSecret(random);
        byte[] publicX = Curve.publicX(secret);
        return new EllSwiftKeyPair(secret, publicX, EllSwift.encode(publicX, random));
    }

    /** Returns the shared secret, with this side as the initiator. The caller must wipe it. */
    byte[] sharedWithResponder(byte[] responderEncoding, SecureRandom random) {
        return EllSwift.sharedSecret(secret, EllSwift.decode(responderEncoding), encoded, responderEncoding, random);
    }

    /**
     * Returns the shared secret, with this side as the responder. The caller must wipe it.
     *
     * @param initiatorX the decoded {@code initiatorEncoding}, passed in because a responder needs it twice and
     *     decoding is expensive
     */
    byte[] sharedWithInitiator(byte[] initiatorEncoding, byte[] initiatorX, SecureRandom random) {
        return EllSwift.sharedSecret(secret, initiatorX, initiatorEncoding, encoded, random);
    }

    /** Returns a copy whose secret is wiped independently. */
    EllSwiftKeyPair copy() {
        return new EllSwiftKeyPair(secret.clone(), publicX, encoded);
    }

    void destroy() {
        Arrays.fill(secret, (byte) 0);
    }

    @Override
    public String toString() {
        return "EllSwiftKeyPair[secret withheld]";
    }
}
