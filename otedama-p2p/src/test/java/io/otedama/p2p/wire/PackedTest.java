package io.otedama.p2p.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.CorruptedFrameException;
import io.otedama.chain.Hash256;
import io.otedama.chain.SeededRandom;
import io.otedama.p2p.wire.LinkMessage.AskForTransactions;
import io.otedama.p2p.wire.LinkMessage.CompactBlock;
import io.otedama.p2p.wire.LinkMessage.Merged;
import io.otedama.p2p.wire.LinkMessage.Transactions;
import io.otedama.p2p.wire.LinkMessage.WholeBlock;
import io.otedama.testkit.Tags;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PackedTest {
    private static final Hash256 HASH = Hash256.ofDisplay("0123456789abcdef".repeat(4));

    /** Returns block data that is partly random, as real transactions are. */
    private static byte[] block(int bytes, int randomBytesPer64) {
        Random content = new Random(1);
        byte[] block = new byte[bytes];
        for (int at = 0; at < bytes; at++) {
            block[at] = (byte) (at % 64 < randomBytesPer64 ? content.nextInt() : 7);
        }
        return block;
    }

    static List<LinkMessage> compressibleMessages() {
        return List.of(
                new WholeBlock(HASH, block(2_000_000, 50)),
                new WholeBlock(HASH, block(Packed.MIN_BYTES, 32)),
                new Merged(HASH, new WholeBlock(HASH, block(10_000, 32))),
                new AskForTransactions(HASH, IntStream.range(0, 4_000).toArray()),
                new AskForTransactions(
                        HASH, IntStream.range(0, MessageCodec.MAX_TRANSACTIONS).toArray()));
    }

    static List<LinkMessage> uncompressedMessages() {
        return List.of(
                new WholeBlock(HASH, new byte[0]),
                new WholeBlock(HASH, block(Packed.MIN_BYTES - 1, 32)),
                new WholeBlock(HASH, block(100_000, 64)),
                new WholeBlock(HASH, new byte[100_000]), // This one would expand by more than a factor of eight.
                new AskForTransactions(HASH, new int[] {1, 2, 3}),
                new Transactions(HASH, List.of(new Transactions.Raw(HASH, block(10_000, 32)))),
                new CompactBlock(1, new byte[80], true, block(10_000, 32), new byte[0], new byte[0]),
                new HeaderMessage.Headers(HASH, block(80 * HeaderMessage.MAX_HEADERS, 32)));
    }

    private static ByteBuf bytes(LinkMessage message) {
        ByteBuf bytes = Unpooled.buffer();
        MessageCodec.write(message, bytes);
        return bytes;
    }

    @ParameterizedTest
    @MethodSource("compressibleMessages")
    void compressedMessagesRoundTrip(LinkMessage message) {
        LinkMessage packed = Packed.of(message);
        assertThat(packed).isInstanceOf(Packed.class);
        ByteBuf frame = bytes(packed);
        assertThat(frame.readableBytes())
                .isLessThan(bytes(message).readableBytes() * (Packed.MIN_SAVING_DIVISOR - 1) / Packed.MIN_SAVING_DIVISOR
                        + 10);
        LinkMessage read = MessageCodec.read(Packed.unpack(frame));
        assertThat(read).hasSameClassAs(message);
        assertThat(content(read)).isEqualTo(content(message));
        assertThat(read.sizeBytes()).isEqualTo(message.sizeBytes());
    }

    /** A 32 MB block of minimum-size transactions, as eCash and Bitcoin Cash allow. */
    @Test
    void decodesCompactFormOfLargestBlock() {
        byte[] shortIds = new byte[492_000 * ShortIds.BYTES];
        LinkMessage block = new CompactBlock(1, new byte[80], false, block(100, 32), shortIds, new byte[0]);
        assertThat(MessageCodec.read(bytes(block)).sizeBytes()).isEqualTo(block.sizeBytes());
    }

    @ParameterizedTest
    @MethodSource("uncompressedMessages")
    void messagesNotWorthCompressingAreSentUnchanged(LinkMessage message) {
        assertThat(Packed.of(message)).isSameAs(message);
        ByteBuf frame = bytes(message);
        assertThat(Packed.unpack(frame)).isSameAs(frame);
    }

    /** Messages from pools that are not peers are never decompressed. */
    @Test
    void compressedMessageIsSkippedAsUnknownUnlessUnpacked() {
        assertThat(MessageCodec.read(bytes(Packed.of(compressibleMessages().get(0)))))
                .isNull();
    }

    private static void assertRejected(int type, int size, byte[] body, String reason) {
        ByteBuf frame = bytes(new Packed(type, size, body));
        assertThatThrownBy(() -> Packed.unpack(frame))
                .isInstanceOf(CorruptedFrameException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void checksDeclaredSizeBeforeAllocating() {
        byte[] large = new byte[4 * 1024 * 1024];
        int maxSize = MessageCodec.MAX_FRAME_BYTES - 1;
        assertRejected(MessageCodec.WHOLE_BLOCK, maxSize + 1, large, "limit is " + maxSize);
        assertRejected(MessageCodec.WHOLE_BLOCK, Integer.MAX_VALUE, large, "limit is " + maxSize);
        assertRejected(MessageCodec.WHOLE_BLOCK, -1, large, "-1 bytes");
        assertRejected(MessageCodec.WHOLE_BLOCK, 801, new byte[100], "limit is 800");
        assertRejected(MessageCodec.ASK_FOR_TRANSACTIONS, 262_177, large, "limit is 262176");
        assertRejected(Packed.TYPE, 100, large, "limit is 0");
        assertRejected(2, 100, large, "limit is 0");
    }

    @Test
    void rejectsMessageThatDoesNotExpandToDeclaredSize() {
        Packed good = (Packed) Packed.of(new WholeBlock(HASH, block(10_000, 32)));
        int size = good.size();
        byte[] body = good.body();
        assertThat(size).isEqualTo(10_032);
        for (int wrong : new int[] {0, size - 1, size + 1, 2 * size}) {
            assertRejected(good.type(), wrong, body, "declared " + wrong + " bytes");
        }
        assertRejected(good.type(), size, Arrays.copyOf(body, body.length - 1), "does not expand");
        assertRejected(good.type(), size, Arrays.copyOf(body, body.length + 1), "does not expand");
        assertRejected(good.type(), 0, new byte[0], "does not expand");
    }

    /** Corrupts, truncates or extends messages. */
    @Test
    @Tag(Tags.SLOW)
    void mutatedMessagesAreDecodedOrRejectedCleanly() {
        long seed = SeededRandom.seedFor(PackedTest.class);
        Random random = new Random(seed);
        List<byte[]> validFrames = List.of(
                content(Packed.of(new WholeBlock(HASH, block(3_000, 32)))),
                content(Packed.of(
                        new AskForTransactions(HASH, IntStream.range(0, 700).toArray()))));
        for (int i = 0; i < 50_000; i++) {
            byte[] bytes = validFrames.get(random.nextInt(validFrames.size())).clone();
            for (int change = random.nextInt(4); change > 0; change--) {
                bytes[1 + random.nextInt(random.nextBoolean() ? 10 : bytes.length - 1)] = (byte) random.nextInt();
            }
            int length = random.nextBoolean() ? bytes.length : 1 + random.nextInt(bytes.length);
            try {
                MessageCodec.read(Packed.unpack(Unpooled.wrappedBuffer(bytes, 0, length)));
            } catch (CorruptedFrameException e) {
                assertThat(e.getMessage()).isNotEmpty();
            } catch (RuntimeException e) {
                throw new AssertionError("seed " + seed + ", message " + i, e);
            }
        }
    }

    private static byte[] content(LinkMessage message) {
        ByteBuf bytes = bytes(message);
        return Arrays.copyOf(bytes.array(), bytes.readableBytes());
    }
}
