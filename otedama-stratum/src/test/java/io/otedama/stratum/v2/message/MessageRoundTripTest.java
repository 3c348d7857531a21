package io.otedama.stratum.v2.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.otedama.chain.SeededRandom;
import io.otedama.stratum.v2.frame.FrameException;
import io.otedama.stratum.v2.frame.FrameHeader;
import io.otedama.stratum.v2.frame.FrameWriter;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesSuccess;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Encoding and decoding properties that hold for every message type. */
class MessageRoundTripTest {
    private static final int SEEDS = SeededRandom.rounds(18, 60);

    /** Decodes a payload and encodes the message again as a frame. */
    static byte[] reencode(MessageType type, byte[] bytes, int offset, int length) throws FrameException {
        FrameWriter out = new FrameWriter();
        new MessageReader()
                .wrap(type, bytes, offset, length)
                .read(type.message())
                .encode(out);
        return out.toBytes();
    }

    @Test
    void fieldsMatchTheSpecification() {
        List<String> actualFields = Arrays.stream(MessageType.values())
                .map(type -> {
                    byte[] header = type.begin(new FrameWriter()).array();
                    int extension = FrameHeader.extensionType(header, 0);
                    return String.format(
                            "%d | %02x | %s | %s | %s",
                            FrameHeader.extensionId(extension),
                            FrameHeader.messageType(header, 0),
                            (extension & FrameHeader.CHANNEL_BIT) != 0,
                            type.title(),
                            Layout.of(type.message()).toString().replace("U256_TARGET", "U256"));
                })
                .toList();
        assertThat(actualFields).isEqualTo(Vectors.fields());
    }

    @ParameterizedTest
    @EnumSource
    void everyMessageRoundTrips(MessageType type) throws Exception {
        for (int seed = 0; seed < SEEDS; seed++) {
            byte[] frame = new RandomFields(seed).frame(type);
            byte[] shifted = new byte[frame.length + 3];
            System.arraycopy(frame, 0, shifted, 3, frame.length);

            byte[] again = reencode(type, shifted, 3 + FrameHeader.BYTES, frame.length - FrameHeader.BYTES);

            assertThat(again).as("seed %d", seed).isEqualTo(frame);
            assertThat(MessageType.require(FrameHeader.extensionType(frame, 0), FrameHeader.messageType(frame, 0)))
                    .isEqualTo(type);
            assertThat(FrameHeader.payloadBytes(frame, 0)).isEqualTo(frame.length - FrameHeader.BYTES);
        }
    }

    /** Some messages have a hand-written encoder in addition to the layout-based one. */
    @ParameterizedTest
    @EnumSource
    void handWrittenAndLayoutEncodersProduceTheSameBytes(MessageType type) throws Exception {
        for (int seed = 0; seed < SEEDS; seed++) {
            FrameWriter byLayout = new FrameWriter();
            Layout.of(type.message()).write(new RandomFields(seed).message(type), byLayout);
            assertThat(new RandomFields(seed).frame(type)).as("seed %d", seed).isEqualTo(byLayout.toBytes());
        }
    }

    @ParameterizedTest
    @EnumSource
    void payloadTruncatedAtAnyByteIsMalformed(MessageType type) throws Exception {
        for (int seed = 0; seed < SEEDS / 6; seed++) {
            byte[] payload = new RandomFields(seed).payload(type);
            for (int cut = 0; cut < payload.length; cut++) {
                // An exact-size copy, so that reading past the end finds no valid bytes.
                byte[] exact = Arrays.copyOf(payload, cut);
                assertThatExceptionOfType(FrameException.class)
                        .as("seed %d cut at %d", seed, cut)
                        .isThrownBy(() -> reencode(type, exact, 0, exact.length))
                        .withMessageStartingWith(type.title() + ".");
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void trailingBytesAreIgnored(MessageType type) throws Exception {
        byte[] frame = new RandomFields(7).frame(type);
        byte[] longer = Arrays.copyOf(frame, frame.length + 5);

        assertThat(reencode(type, longer, FrameHeader.BYTES, longer.length - FrameHeader.BYTES))
                .isEqualTo(frame);
    }

    /** Corrupted payloads either decode or are rejected as malformed. */
    @ParameterizedTest
    @EnumSource
    void corruptedPayloadDecodesOrIsRejectedAsMalformed(MessageType type) throws Exception {
        Random random = new Random(type.ordinal());
        for (int i = 0; i < SeededRandom.rounds(400, 2_000); i++) {
            byte[] payload = new RandomFields(i % 50).payload(type);
            for (int changed = 0; changed < 3 && payload.length > 0; changed++) {
                payload[random.nextInt(payload.length)] = (byte) random.nextInt(256);
            }
            MessageFuzzTest.read(type, payload);
        }
    }

    @Test
    void inPlaceShareCodecMatchesTheRecordCodec() throws Exception {
        SubmittedShare share = new SubmittedShare();
        for (int seed = 0; seed < SEEDS; seed++) {
            for (MessageType type : List.of(MessageType.SUBMIT_SHARES_STANDARD, MessageType.SUBMIT_SHARES_EXTENDED)) {
                byte[] frame = new RandomFields(seed).frame(type);
                share.read(new MessageReader().wrap(type, frame, FrameHeader.BYTES, frame.length - FrameHeader.BYTES));
                assertThat(frameOf(share)).as("%s, seed %d", type, seed).isEqualTo(frame);
            }
        }
    }

    private static byte[] frameOf(SubmittedShare s) {
        FrameWriter out = new FrameWriter();
        byte[] extranonce = s.isExtended ? Arrays.copyOf(s.extranonce, s.extranonceSize) : null;
        SubmittedShare.write(out, s.channelId, s.sequenceNumber, s.jobId, s.nonce, s.ntime, s.version, extranonce);
        return out.toBytes();
    }

    @Test
    void inPlaceAcknowledgementEncoderMatchesTheRecordEncoder() {
        FrameWriter whole = new FrameWriter();
        FrameWriter inPlace = new FrameWriter();
        new SubmitSharesSuccess(7, 0xfffffffeL, 3, -2).encode(whole);
        SubmitSharesSuccess.encode(inPlace, 7, 0xfffffffeL, 3, -2);
        assertThat(inPlace.toBytes()).isEqualTo(whole.toBytes());
    }
}
