package io.otedama.stratum.v2.noise;

/**
 * The result of a Noise handshake for one side: a cipher for sending and one for receiving. The connection owns them
 * and destroys them when it closes.
 */
public record NoiseKeys(CipherState sending, CipherState receiving) {
    /** Wipes both keys. */
    public void destroy() {
        sending.destroy();
        receiving.destroy();
    }
}
