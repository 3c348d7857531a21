package io.otedama.stratum.v2.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hex;
import io.otedama.stratum.v2.frame.FrameException;
import io.otedama.stratum.v2.frame.FrameHeader;
import io.otedama.stratum.v2.frame.FrameWriter;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the codec against externally produced test vectors. */
class MessageVectorsTest {
    static Iterable<Vectors.Frame> frames() {
        return Vectors.frames();
    }

    static Iterable<Vectors.Payload> payloads() {
        return Vectors.payloads();
    }

    @ParameterizedTest
    @MethodSource("frames")
    void frameVectorsRoundTrip(Vectors.Frame vector) throws FrameException {
        byte[] frame = vector.bytes();
        assertThat(FrameHeader.payloadBytes(frame, 0))
                .isEqualTo(vector.payloadBytes())
                .isEqualTo(frame.length - FrameHeader.BYTES);
        MessageType type = MessageType.require(FrameHeader.extensionType(frame, 0), FrameHeader.messageType(frame, 0));

        assertThat(MessageRoundTripTest.reencode(type, frame, FrameHeader.BYTES, vector.payloadBytes()))
                .isEqualTo(frame);
        assertThat(vector.name()).startsWith(type.title().replaceFirst("\\..*", ""));
    }

    @ParameterizedTest
    @MethodSource("frames")
    void fieldValuesEncodeToTheFrameVectors(Vectors.Frame vector) {
        Message message = VectorValues.BY_NAME.get(vector.key());
        assertThat(message).as("values of \"%s\"", vector.key()).isNotNull();
        FrameWriter out = new FrameWriter();
        message.encode(out);
        assertThat(Hex.encode(out.toBytes())).isEqualTo(Hex.encode(vector.bytes()));
    }

    @Test
    void everySampleMessageHasFrameVector() {
        assertThat(Vectors.frames().stream().map(Vectors.Frame::key))
                .containsExactlyInAnyOrderElementsOf(VectorValues.BY_NAME.keySet());
    }

    @ParameterizedTest
    @MethodSource("payloads")
    void payloadVectorsRoundTrip(Vectors.Payload vector) throws FrameException {
        MessageType type = MessageType.require(FrameHeader.CORE, vector.messageType());
        assertThat(type.title()).isEqualTo(vector.name());

        byte[] again = MessageRoundTripTest.reencode(type, vector.bytes(), 0, vector.bytes().length);

        assertThat(Arrays.copyOfRange(again, FrameHeader.BYTES, again.length)).isEqualTo(vector.bytes());
    }

    @ParameterizedTest
    @MethodSource("payloads")
    void fieldValuesEncodeToThePayloadVectors(Vectors.Payload vector) {
        FrameWriter out = new FrameWriter();
        VectorValues.payload(vector.name()).encode(out);
        assertThat(Hex.encode(Arrays.copyOfRange(out.array(), FrameHeader.BYTES, out.length())))
                .isEqualTo(Hex.encode(vector.bytes()));
    }
}
