package io.otedama.stratum.v2.noise;

import io.otedama.internal.ByteArrays;
import java.security.SecureRandom;

/**
 * The server side of the Noise handshake: {@link #respond} turns the client's first message into the response and the
 * session keys. Keeps no per-handshake state and is thread-safe. A handshake costs about 0.2 ms of CPU time, so
 * callers must limit the rate.
 */
public final class NoiseResponder {
    /** The size of act 1, which is the client's ephemeral key. */
    public static final int ACT1_BYTES = EllSwift.ENCODED_BYTES;

    private final ServerIdentity identity;
    private final SecureRandom random;

    public NoiseResponder(ServerIdentity identity, SecureRandom random) {
        this.identity = identity;
        this.random = random;
    }

    /**
     * Responds to act 1 with the current static key and certificate.
     *
     * @param act1 {@link #ACT1_BYTES} bytes; any value is a valid key
     * @throws HandshakeException if the length is wrong
     */
    public Response respond(byte[] act1) throws HandshakeException {
        if (act1.length != ACT1_BYTES) {
            throw new HandshakeException("act 1 has " + ACT1_BYTES + " bytes, not " + act1.length);
        }
        return buildResponse(act1, identity.current(), EllSwiftKeyPair.generate(random), random);
    }

    /** @param ephemeral the ephemeral key pair, which this method wipes */
    static Response buildResponse(
            byte[] act1, ServerIdentity.CertifiedKey identity, EllSwiftKeyPair ephemeral, SecureRandom random) {
        byte[] clientX = EllSwift.decode(act1);
        HandshakeState state = new HandshakeState();
        state.mixHash(act1);
        state.mixEmptyPayload();
        state.mixHash(ephemeral.encoded());
        state.mixKey(ephemeral.sharedWithInitiator(act1, clientX, random));
        ephemeral.destroy();
        byte[] sealedStatic = state.encryptAndHash(identity.keys().encoded());
        state.mixKey(identity.keys().sharedWithInitiator(act1, clientX, random));
        byte[] sealedCertificate = state.encryptAndHash(identity.certificate().encode());
        return new Response(
                ByteArrays.concat(ephemeral.encoded(), sealedStatic, sealedCertificate), state.split(false));
    }

    /**
     * The response for the client, and the transport keys for all later messages.
     *
     * @param act2 {@link NoiseInitiator#ACT2_BYTES} bytes, owned by the caller
     */
    @SuppressWarnings("ArrayRecordComponent") // The array is sent once and never compared.
    public record Response(byte[] act2, NoiseKeys keys) {}
}
