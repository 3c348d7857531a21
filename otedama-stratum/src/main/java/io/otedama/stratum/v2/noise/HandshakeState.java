package io.otedama.stratum.v2.noise;

import io.otedama.internal.Sha256;
import io.otedama.stratum.v2.frame.FrameException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.params.HKDFParameters;
import org.jspecify.annotations.Nullable;

/**
 * The SymmetricState of the Noise specification, which both sides compute during a handshake: the transcript hash h,
 * the chaining key ck and, once there is a key, the cipher. Its HKDF is RFC 5869 with ck as the salt and no info. One
 * instance per handshake; not thread-safe.
 */
final class HandshakeState {
    private static final byte[] PROTOCOL_NAME =
            "Noise_NX_Secp256k1+EllSwift_ChaChaPoly_SHA256".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] EMPTY = new byte[0];

    private byte[] hash;
    private byte[] chainingKey;
    private @Nullable CipherState cipher;

    HandshakeState() {
        chainingKey = Sha256.of(PROTOCOL_NAME); // The name is hashed because it is longer than 32 bytes.
        hash = chainingKey.clone();
        mixHash(EMPTY); // The prologue is empty.
    }

    void mixHash(byte[] sent) {
        hash = Sha256.of(hash, sent);
    }

    /** @param shared the shared secret, which this method wipes */
    void mixKey(byte[] shared) {
        byte[][] keys = hkdf(shared);
        Arrays.fill(shared, (byte) 0);
        destroy();
        chainingKey = keys[0];
        cipher = cipherOf(keys[1]);
    }

    /** Mixes in the empty payload of act 1. There is no key yet, so it only enters the hash. */
    void mixEmptyPayload() {
        mixHash(EMPTY);
    }

    byte[] encryptAndHash(byte[] plain) {
        byte[] sealed = new byte[plain.length + CipherState.OVERHEAD_BYTES];
        requireCipher().seal(hash, plain, 0, plain.length, sealed, 0);
        mixHash(sealed);
        return sealed;
    }

    byte[] decryptAndHash(byte[] sealed) throws FrameException {
        byte[] plain = new byte[sealed.length - CipherState.OVERHEAD_BYTES];
        requireCipher().open(hash, sealed, 0, sealed.length, plain, 0);
        mixHash(sealed);
        return plain;
    }

    /**
     * Derives the transport keys and wipes the handshake state. The first key is for messages from the initiator to the
     * responder.
     */
    NoiseKeys split(boolean initiator) {
        byte[][] keys = hkdf(EMPTY);
        CipherState toResponder = cipherOf(keys[0]);
        CipherState toInitiator = cipherOf(keys[1]);
        destroy();
        return initiator ? new NoiseKeys(toResponder, toInitiator) : new NoiseKeys(toInitiator, toResponder);
    }

    void destroy() {
        Arrays.fill(chainingKey, (byte) 0);
        if (cipher != null) {
            cipher.destroy();
            cipher = null;
        }
    }

    byte[] hash() {
        return hash.clone();
    }

    byte[] chainingKey() {
        return chainingKey.clone();
    }

    private CipherState requireCipher() {
        return Objects.requireNonNull(cipher, "there is no key before the first MixKey");
    }

    /** @param key the key, which this method wipes */
    private static CipherState cipherOf(byte[] key) {
        CipherState created = new CipherState(key);
        Arrays.fill(key, (byte) 0);
        return created;
    }

    /** Returns the two HKDF outputs. */
    private byte[][] hkdf(byte[] input) {
        HKDFBytesGenerator hkdf = new HKDFBytesGenerator(new SHA256Digest());
        hkdf.init(new HKDFParameters(input, chainingKey, EMPTY));
        byte[][] keys = new byte[2][Sha256.HASH_BYTES];
        hkdf.generateBytes(keys[0], 0, Sha256.HASH_BYTES);
        hkdf.generateBytes(keys[1], 0, Sha256.HASH_BYTES);
        return keys;
    }
}
