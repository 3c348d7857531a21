package io.otedama.stratum.v2.message;

import io.otedama.stratum.v2.frame.FrameException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the worker name that extension 2 appends to SubmitSharesExtended, among any other type-length-value fields.
 * Allocates nothing; not thread-safe.
 *
 * <pre>
 *   extension U16 | field U8 | length U16 | value
 *   02 00         | 01       | 0A 00      | Worker_001
 * </pre>
 *
 * <p>The numbers are little-endian, as in the reference implementation and unlike the specification's example.
 */
public final class WorkerNameDecoder {
    /** The id of the extension, Worker-Specific Hashrate Tracking. */
    public static final int EXTENSION = 2;

    private static final int NAME_FIELD = 1;
    private static final int HEADER_BYTES = 5;
    private static final int MAX_NAME_BYTES = 32;

    private final byte[] bytes = new byte[MAX_NAME_BYTES];
    private final ByteBuffer name = ByteBuffer.wrap(bytes);

    public WorkerNameDecoder() {}

    /**
     * Reads the rest of a message. Malformed fields do not throw, because the share may still be a block.
     *
     * @return the name, valid until the next call; null if it is absent or empty; an empty buffer if a field is malformed
     */
    public @Nullable ByteBuffer read(MessageReader in) throws FrameException {
        int nameBytes = -1;
        while (in.remaining() >= HEADER_BYTES) {
            int extension = in.u16("extension_type");
            boolean isName = in.u8("field_type") == NAME_FIELD && extension == EXTENSION;
            int length = in.u16("length");
            if (length > in.remaining() || (isName && (length > MAX_NAME_BYTES || nameBytes >= 0))) {
                return name.limit(0);
            }
            if (isName) {
                in.copyRaw("user_identity", bytes, length);
                nameBytes = length;
            } else {
                in.consume("value", length);
            }
        }
        if (in.remaining() > 0) {
            return name.limit(0);
        }
        return nameBytes > 0 ? name.limit(nameBytes) : null;
    }
}
