package io.otedama.p2p.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.CorruptedFrameException;
import io.otedama.chain.Hash256;
import io.otedama.chain.SeededRandom;
import io.otedama.p2p.link.TlsIdentity;
import io.otedama.p2p.wire.LookupMessage.Find;
import io.otedama.p2p.wire.LookupMessage.Found;
import io.otedama.p2p.wire.LookupMessage.Visit;
import io.otedama.testkit.Tags;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class LookupCodecTest {
    private static final Hash256 TARGET = Hash256.ofDisplay("0123456789abcdef".repeat(4));
    private static final SignedRecord RECORD = TlsIdentity.create().sign(SignedRecord.ADDRESS, new byte[] {1, 2, 3});

    static List<LinkMessage> messages() {
        return List.of(
                new Find(-5, TARGET, RECORD),
                new Find(5, TARGET, null),
                new Found(7, "2001:db8::1", List.of(RECORD, RECORD)),
                new Found(7, "", List.of()),
                new Visit(1, TARGET, "small pools"));
    }

    private static ByteBuf bytes(LinkMessage message) {
        ByteBuf bytes = Unpooled.buffer();
        MessageCodec.write(message, bytes);
        return bytes;
    }

    @ParameterizedTest
    @MethodSource("messages")
    void messagesRoundTrip(LinkMessage message) {
        ByteBuf bytes = bytes(message);
        assertThat(MessageCodec.read(bytes)).isEqualTo(message);
        assertThat(bytes.isReadable()).isFalse();
    }

    @Test
    void changingAnyByteInvalidatesRecordSignature() {
        assertThat(RECORD.hasValidSignature()).isTrue();
        byte[] bytes = RECORD.toBytes();
        assertThat(bytes).hasSize(32 + 1 + 2 + 3 + 64);
        for (int i = 0; i < bytes.length; i++) {
            byte[] changed = bytes.clone();
            changed[i] ^= 1;
            try {
                assertThat(SignedRecord.read(Unpooled.wrappedBuffer(changed)).hasValidSignature())
                        .as("byte %d", i)
                        .isFalse();
            } catch (CorruptedFrameException | IndexOutOfBoundsException e) {
                assertThat(i).as("of the length").isBetween(33, 34);
            }
        }
    }

    @Test
    void rejectsResponseWithTooManyRecords() {
        ByteBuf bytes = bytes(new Found(1, "", Collections.nCopies(LookupMessage.MAX_RECORDS + 1, RECORD)));
        assertThatThrownBy(() -> MessageCodec.read(bytes)).isInstanceOf(CorruptedFrameException.class);
    }

    /** Corrupts or truncates messages, and also verifies the signatures of the decoded records. */
    @Test
    @Tag(Tags.SLOW)
    void mutatedMessagesAreDecodedOrRejectedCleanly() {
        long seed = SeededRandom.seedFor(LookupCodecTest.class);
        Random random = new Random(seed);
        List<byte[]> validFrames = messages().stream()
                .map(message -> bytes(message))
                .map(bytes -> java.util.Arrays.copyOf(bytes.array(), bytes.readableBytes()))
                .toList();
        for (int i = 0; i < 50_000; i++) {
            byte[] bytes = validFrames.get(random.nextInt(validFrames.size())).clone();
            for (int change = random.nextInt(8); change > 0; change--) {
                bytes[1 + random.nextInt(bytes.length - 1)] = (byte) random.nextInt(256);
            }
            try {
                LinkMessage read =
                        MessageCodec.read(Unpooled.wrappedBuffer(bytes, 0, 1 + random.nextInt(bytes.length)));
                if (i % 500 == 0 && read instanceof Found found) {
                    found.records().forEach(SignedRecord::hasValidSignature);
                }
            } catch (CorruptedFrameException e) {
                assertThat(e.getMessage()).isNotEmpty();
            } catch (RuntimeException e) {
                throw new AssertionError("seed " + seed + ", message " + i, e);
            }
        }
    }
}
