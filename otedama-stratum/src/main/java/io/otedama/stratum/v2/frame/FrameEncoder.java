package io.otedama.stratum.v2.frame;

import io.netty.buffer.ByteBuf;

/**
 * Encrypts outbound frames: first the header, then the payload in chunks (none if it is empty). One instance per
 * connection, confined to the event loop. Does not allocate.
 *
 * <pre>
 *   plain   | header 6 |            payload, L bytes             |
 *   sealed  | 6 + tag  | chunk 65519 + tag | ... | rest + tag |
 * </pre>
 */
public final class FrameEncoder {
    private final FrameCipher cipher;
    private final byte[] sealed;

    /** @param buffers the buffers of the calling event loop */
    public FrameEncoder(FrameCipher cipher, FrameBuffers buffers) {
        this.cipher = FrameBuffers.checked(cipher);
        this.sealed = buffers.sealed;
    }

    /** Returns the size on the wire of a frame with the given plaintext payload size. */
    public int sealedBytes(int payloadBytes) {
        int chunks = (payloadBytes + FrameHeader.MAX_CHUNK_BYTES - 1) / FrameHeader.MAX_CHUNK_BYTES;
        return FrameHeader.BYTES + payloadBytes + (1 + chunks) * cipher.overheadBytes();
    }

    /** Encrypts all completed frames of {@code frames} and appends them to {@code out}. The writer is not modified. */
    public void encode(FrameWriter frames, ByteBuf out) {
        encode(frames.array(), 0, frames.length(), out);
    }

    /**
     * Encrypts consecutive plaintext frames and appends them to {@code out}, so that a message for many connections is
     * serialized only once.
     *
     * @throws IllegalArgumentException if the bytes are not complete frames
     */
    public void encode(byte[] frames, int offset, int length, ByteBuf out) {
        int position = offset;
        int end = offset + length;
        while (position < end) {
            int payload = end - position < FrameHeader.BYTES ? -1 : FrameHeader.payloadBytes(frames, position);
            if (payload < 0 || payload > end - position - FrameHeader.BYTES) {
                throw new IllegalArgumentException("incomplete frame: " + (end - position) + " bytes are left");
            }
            out.ensureWritable(sealedBytes(payload));
            seal(frames, position, FrameHeader.BYTES, out);
            position += FrameHeader.BYTES;
            for (int remaining = payload; remaining > 0; remaining -= FrameHeader.MAX_CHUNK_BYTES) {
                int chunk = Math.min(remaining, FrameHeader.MAX_CHUNK_BYTES);
                seal(frames, position, chunk, out);
                position += chunk;
            }
        }
    }

    private void seal(byte[] plain, int offset, int length, ByteBuf out) {
        out.writeBytes(sealed, 0, cipher.seal(plain, offset, length, sealed, 0));
    }
}
