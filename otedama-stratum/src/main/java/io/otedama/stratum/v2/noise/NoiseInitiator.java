package io.otedama.stratum.v2.noise;

import io.otedama.stratum.v2.frame.FrameException;
import java.security.SecureRandom;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The client side of one Noise handshake: send {@link #act1()}, then pass the response to {@link #finish}. Handshake
 * messages are not framed. Single-use and not thread-safe.
 */
public final class NoiseInitiator {
    private static final int STATIC_KEY_OFFSET = EllSwift.ENCODED_BYTES;
    private static final int CERTIFICATE_OFFSET =
            STATIC_KEY_OFFSET + EllSwift.ENCODED_BYTES + CipherState.OVERHEAD_BYTES;

    /** The size of act 2: the responder's ephemeral key, its encrypted static key and its encrypted certificate. */
    public static final int ACT2_BYTES = CERTIFICATE_OFFSET + Certificate.ENCODED_BYTES + CipherState.OVERHEAD_BYTES;

    private final @Nullable AuthorityKey authority;
    private final SecureRandom random;
    private final EllSwiftKeyPair ephemeral;
    private final HandshakeState state = new HandshakeState();

    private boolean used;

    /** @param authority the key that must have signed the server's certificate; null accepts any server */
    public NoiseInitiator(@Nullable AuthorityKey authority, SecureRandom random) {
        this(authority, random, EllSwiftKeyPair.generate(random));
    }

    NoiseInitiator(@Nullable AuthorityKey authority, SecureRandom random, EllSwiftKeyPair ephemeral) {
        this.authority = authority;
        this.random = random;
        this.ephemeral = ephemeral;
        state.mixHash(ephemeral.encoded());
        state.mixEmptyPayload();
    }

    /** Returns the first handshake message, {@link NoiseResponder#ACT1_BYTES} bytes long. */
    public byte[] act1() {
        return ephemeral.encoded().clone();
    }

    /**
     * Processes the server's response and authenticates the server.
     *
     * @param act2 {@link #ACT2_BYTES} bytes
     * @param epochSeconds the current time, for the certificate check
     * @throws HandshakeException if the response is invalid or the authority has not certified the server
     * @throws IllegalStateException if called twice
     */
    public NoiseKeys finish(byte[] act2, long epochSeconds) throws HandshakeException {
        if (used) {
            throw new IllegalStateException("this handshake is already finished; create a new NoiseInitiator");
        }
        used = true;
        try {
            if (act2.length != ACT2_BYTES) {
                throw new HandshakeException("act 2 has " + ACT2_BYTES + " bytes, not " + act2.length);
            }
            return deriveKeys(act2, epochSeconds);
        } finally {
            ephemeral.destroy();
            state.destroy();
        }
    }

    private NoiseKeys deriveKeys(byte[] act2, long epochSeconds) throws HandshakeException {
        byte[] responderEphemeral = Arrays.copyOf(act2, STATIC_KEY_OFFSET);
        state.mixHash(responderEphemeral);
        state.mixKey(ephemeral.sharedWithResponder(responderEphemeral, random));
        byte[] responderStatic = decrypt(act2, STATIC_KEY_OFFSET, CERTIFICATE_OFFSET, "the server's static key");
        state.mixKey(ephemeral.sharedWithResponder(responderStatic, random));
        Certificate received =
                Certificate.decode(decrypt(act2, CERTIFICATE_OFFSET, ACT2_BYTES, "the server's certificate"));
        if (authority != null) {
            received.verify(authority, EllSwift.decode(responderStatic), epochSeconds);
        }

        return state.split(true);
    }

    private byte[] decrypt(byte[] act2, int from, int to, String description) throws HandshakeException {
        try {
            return state.decryptAndHash(Arrays.copyOfRange(act2, from, to));
        } catch (FrameException e) {
            throw new HandshakeException("act 2, " + description + " (bytes " + from + " to " + (to - 1)
                    + ") cannot be decrypted: the bytes were altered in transit, or the peer is not a Stratum "
                    + "V2 server");
        }
    }
}
