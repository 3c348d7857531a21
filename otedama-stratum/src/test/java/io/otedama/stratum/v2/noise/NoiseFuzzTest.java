package io.otedama.stratum.v2.noise;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.otedama.spi.PoolClock;
import io.otedama.stratum.v2.frame.FrameException;
import java.security.SecureRandom;

/** Arbitrary untrusted bytes cause only the declared exceptions, and never decrypt. */
class NoiseFuzzTest {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final AuthorityKeyPair AUTHORITY = AuthorityKeyPair.generate(RANDOM);
    private static final NoiseResponder RESPONDER = new NoiseResponder(
            new ServerIdentity(AUTHORITY, ServerIdentity.DEFAULT_VALIDITY, PoolClock.system(), RANDOM), RANDOM);
    private static final EllSwiftKeyPair EPHEMERAL = EllSwiftKeyPair.generate(RANDOM);

    @FuzzTest
    void respondsToAnyActOneOfTheCorrectLength(byte[] act1) {
        try {
            assertThat(RESPONDER.respond(act1).act2()).hasSize(NoiseInitiator.ACT2_BYTES);
            assertThat(act1).hasSize(NoiseResponder.ACT1_BYTES);
        } catch (HandshakeException e) {
            assertThat(act1.length).isNotEqualTo(NoiseResponder.ACT1_BYTES);
        }
    }

    @FuzzTest
    void rejectsForgedActTwo(byte[] act2) {
        try {
            new NoiseInitiator(AUTHORITY.publicKey(), RANDOM, EPHEMERAL.copy()).finish(act2, 0);
            fail("believed");
        } catch (HandshakeException e) {
            assertThat(e.getMessage()).containsAnyOf("bytes, not", "cannot be decrypted");
        }
    }

    @FuzzTest
    void rejectsForgedCiphertext(byte[] sealed) {
        CipherState cipher = new CipherState(EPHEMERAL.publicX());
        byte[] out = new byte[sealed.length];
        try {
            cipher.open(sealed, 0, sealed.length, out, 0);
            fail("opened");
        } catch (FrameException e) {
            assertThat(cipher.nonce()).isZero();
            assertThat(out).isEqualTo(new byte[sealed.length]);
        }
    }

    @FuzzTest
    void forgedCertificateRoundTripsButFailsVerification(byte[] bytes) {
        try {
            Certificate read = Certificate.decode(bytes);
            assertThat(read.encode()).isEqualTo(bytes);
            read.verify(AUTHORITY.publicKey(), EPHEMERAL.publicX(), 0);
            fail("believed");
        } catch (HandshakeException e) {
            assertThat(e.getMessage()).containsAnyOf("bytes, not", "has version", "not signed by the authority");
        }
    }
}
