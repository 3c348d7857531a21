package io.otedama.stratum.v2.message;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.otedama.stratum.v2.frame.FrameException;
import java.util.Arrays;

/** Arbitrary bytes must either decode or be rejected as malformed. The first byte selects the message type. */
class MessageFuzzTest {
    private static final MessageType[] TYPES = MessageType.values();

    /** Decodes an untrusted payload. */
    static void read(MessageType type, byte[] payload) {
        MessageReader reader = new MessageReader();
        try {
            reader.wrap(type, payload, 0, payload.length).read(type.message());
            if (type == MessageType.SUBMIT_SHARES_STANDARD || type == MessageType.SUBMIT_SHARES_EXTENDED) {
                new SubmittedShare().read(reader.wrap(type, payload, 0, payload.length));
            }
        } catch (FrameException expected) {
            // Rejecting the payload as malformed is a valid outcome.
        }
    }

    @FuzzTest
    void arbitraryPayloadDecodesOrIsRejectedAsMalformed(byte[] input) {
        if (input.length > 0) {
            read(TYPES[(input[0] & 0xff) % TYPES.length], Arrays.copyOfRange(input, 1, input.length));
        }
    }
}
