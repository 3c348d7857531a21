package io.otedama.stratum.v2.frame;

/**
 * Scratch buffers for encrypting and decrypting frames, shared by all encoders and decoders of one event loop. Not
 * thread-safe.
 *
 * <p>The ciphertext buffer, {@code sealed}, can be reused as soon as a chunk has been decrypted or written. The
 * plaintext buffer, {@code plain}, is reserved for the {@link FrameSink} during its {@code onFrame} call. A sink may
 * therefore encode a response while it is still reading a frame.
 */
public final class FrameBuffers {
    /** The largest cipher overhead that the buffers can hold. */
    static final int MAX_OVERHEAD_BYTES = 16;

    final byte[] sealed = new byte[FrameHeader.MAX_CHUNK_BYTES + MAX_OVERHEAD_BYTES];
    final byte[] plain = new byte[FrameHeader.MAX_CHUNK_BYTES];
    final byte[] header = new byte[FrameHeader.BYTES];

    static FrameCipher checked(FrameCipher cipher) {
        if (cipher.overheadBytes() < 0 || cipher.overheadBytes() > MAX_OVERHEAD_BYTES) {
            throw new IllegalArgumentException("cipher overhead must be 0 to " + MAX_OVERHEAD_BYTES
                    + " bytes per chunk, found " + cipher.overheadBytes());
        }
        return cipher;
    }
}
