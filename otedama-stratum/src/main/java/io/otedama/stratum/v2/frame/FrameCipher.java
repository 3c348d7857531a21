package io.otedama.stratum.v2.frame;

/**
 * Encrypts or decrypts the header and payload chunks of frames, in order. One instance per direction. Not thread-safe.
 */
public interface FrameCipher {
    /** Returns how much longer a ciphertext is than its plaintext: 16 bytes for Noise, 0 without encryption. */
    int overheadBytes();

    /** Encrypts {@code length} bytes into {@code out} and returns the number of bytes written. */
    int seal(byte[] plain, int offset, int length, byte[] out, int outOffset);

    /** Decrypts {@code length} bytes into {@code out} and returns the number of plaintext bytes. */
    int open(byte[] sealed, int offset, int length, byte[] out, int outOffset) throws FrameException;
}
