package io.otedama.internal;

import java.nio.ByteBuffer;

/** What {@link java.util.Arrays} lacks for bytes. */
public final class ByteArrays {
    private ByteArrays() {}

    /** A new array with all the parts, one after the other. */
    public static byte[] concat(byte[]... parts) {
        int length = 0;
        for (byte[] part : parts) {
            length += part.length;
        }
        ByteBuffer whole = ByteBuffer.allocate(length);
        for (byte[] part : parts) {
            whole.put(part);
        }
        return whole.array();
    }
}
