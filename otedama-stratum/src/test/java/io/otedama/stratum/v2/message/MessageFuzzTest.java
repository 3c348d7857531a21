package io.otedama.stratum.v2.message;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.otedama.stratum.v2.frame.FrameException;
import java.util.Arrays;

/** Any bytes as any message: malformed or readable, nothing else. The first byte chooses the message. */
class MessageFuzzTest {
    private static final MessageType[] TYPES = MessageType.values();

    /** Reads bytes that nobody vouches for. */
    static void read(MessageType type, byte[] payload) {
        MessageReader reader = new MessageReader();
        try {
            reader.wrap(type, payload, 0, payload.length).read(type.message());
            if (type == MessageType.SUBMIT_SHARES_STANDARD || type == MessageType.SUBMIT_SHARES_EXTENDED) {
                new SubmittedShare().read(reader.wrap(type, payload, 0, payload.length));
            }
        } catch (FrameException expected) {
            // the other of the two
        }
    }

    @FuzzTest
    void malformedOrReadable(byte[] input) {
        if (input.length > 0) {
            read(TYPES[(input[0] & 0xff) % TYPES.length], Arrays.copyOfRange(input, 1, input.length));
        }
    }
}
