package io.otedama.stratum.v2.frame;

/**
 * The six bytes before each payload, little endian (Stratum V2 specification, 3.2).
 *
 * <pre>
 *    0        2        3                 6
 *    +--------+--------+--------+--------+
 *    | ext|ch |  type  | payload length  |    ch = bit 15: the payload starts with a U32 channel_id
 *    +--------+--------+--------+--------+    length counts plain bytes, without this header
 * </pre>
 */
public final class FrameHeader {
    /** Size of a header. */
    public static final int BYTES = 6;

    /** The largest payload length that a header can express. */
    public static final int MAX_PAYLOAD_BYTES = 0xffffff;

    /**
     * The maximum plaintext size of one encrypted chunk: a ciphertext has at most 65535 bytes, 16 of which are the tag.
     */
    public static final int MAX_CHUNK_BYTES = 65_519;

    /** The bit of the extension type that indicates that the payload starts with a channel_id. */
    public static final int CHANNEL_BIT = 0x8000;

    /** The extension type of core messages, without the channel bit. */
    public static final int CORE = 0;

    private FrameHeader() {}

    /** Returns the extension type: the extension id and the channel bit. */
    public static int extensionType(byte[] header, int offset) {
        return (header[offset] & 0xff) | (header[offset + 1] & 0xff) << 8;
    }

    /** Returns the message type, 0 to 255. */
    public static int messageType(byte[] header, int offset) {
        return header[offset + 2] & 0xff;
    }

    /** Returns the plaintext length of the payload. */
    public static int payloadBytes(byte[] header, int offset) {
        return (header[offset + 3] & 0xff) | (header[offset + 4] & 0xff) << 8 | (header[offset + 5] & 0xff) << 16;
    }

    /** Returns the extension type without the channel bit. */
    public static int extensionId(int extensionType) {
        return extensionType & ~CHANNEL_BIT;
    }
}
