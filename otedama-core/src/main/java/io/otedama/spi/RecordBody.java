package io.otedama.spi;

import io.otedama.internal.ByteArrays;
import io.otedama.internal.LittleEndian;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/** Sequential access to the body of a record whose fields have no fixed offsets. Uses the encodings of {@link RecordView}. */
final class RecordBody {
    private RecordBody() {}

    /** Appends fields to a growing buffer. */
    static final class Writer {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        Writer putInt(int value) {
            return put(LittleEndian.bytes(Integer.BYTES).putInt(value));
        }

        Writer putLong(long value) {
            return put(LittleEndian.bytes(Long.BYTES).putLong(value));
        }

        Writer putText(String text) {
            byte[] ascii = text.getBytes(StandardCharsets.US_ASCII);
            return put(LittleEndian.bytes(Short.BYTES + ascii.length)
                    .putShort((short) ascii.length)
                    .put(ascii));
        }

        private Writer put(ByteBuffer field) {
            bytes.writeBytes(ByteArrays.take(field.flip(), field.limit()));
            return this;
        }

        byte[] toBytes() {
            return bytes.toByteArray();
        }
    }

    /** Reads fields in the order in which they were written, and leaves the buffer's position unchanged. */
    static final class Reader {
        private final ByteBuffer buffer;

        Reader(ByteBuffer bytes, int start) {
            buffer = bytes.duplicate().order(ByteOrder.LITTLE_ENDIAN).position(start);
        }

        int position() {
            return buffer.position();
        }

        int getInt() {
            return buffer.getInt();
        }

        long getLong() {
            return buffer.getLong();
        }

        String getText() {
            byte[] ascii = new byte[buffer.getShort()];
            buffer.get(ascii);
            return new String(ascii, StandardCharsets.US_ASCII);
        }
    }
}
