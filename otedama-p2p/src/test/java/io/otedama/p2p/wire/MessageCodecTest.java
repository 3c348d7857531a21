package io.otedama.p2p.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.CorruptedFrameException;
import io.otedama.chain.Hash256;
import io.otedama.chain.SeededRandom;
import io.otedama.p2p.wire.LinkMessage.AskForBlock;
import io.otedama.p2p.wire.LinkMessage.AskForTransactions;
import io.otedama.p2p.wire.LinkMessage.CompactBlock;
import io.otedama.p2p.wire.LinkMessage.Hello;
import io.otedama.p2p.wire.LinkMessage.Merged;
import io.otedama.p2p.wire.LinkMessage.Ping;
import io.otedama.p2p.wire.LinkMessage.Pong;
import io.otedama.p2p.wire.LinkMessage.Tip;
import io.otedama.p2p.wire.LinkMessage.Transactions;
import io.otedama.p2p.wire.LinkMessage.Verdict;
import io.otedama.p2p.wire.LinkMessage.WholeBlock;
import io.otedama.spi.SubmitResult;
import io.otedama.testkit.Tags;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class MessageCodecTest {
    private static final Hash256 HASH = Hash256.ofDisplay("0123456789abcdef".repeat(4));

    static List<LinkMessage> messages() {
        return List.of(
                new Hello(1, HASH, -5, "small pools", "Otedama Ü"),
                new Tip(900_000, HASH),
                new CompactBlock(7, new byte[80], true, new byte[] {1, 2, 3}, new byte[12], new byte[0]),
                new CompactBlock(7, new byte[80], false, new byte[] {1, 2, 3}, new byte[0], new byte[] {9}),
                new AskForTransactions(HASH, new int[] {0, 5, 70_000}),
                new Transactions(
                        HASH,
                        List.of(
                                new Transactions.Raw(HASH, new byte[] {4}),
                                new Transactions.Raw(Hash256.ZERO, new byte[300]))),
                new AskForBlock(HASH),
                new WholeBlock(HASH, new byte[] {1, 2}),
                new Verdict(HASH, new SubmitResult(SubmitResult.Outcome.REJECTED, "high-hash")),
                new HeaderMessage.AskForHeaders(HASH),
                new HeaderMessage.Headers(HASH, new byte[160]),
                new Merged(HASH, new Tip(900_000, HASH)),
                new Merged(HASH, new CompactBlock(7, new byte[300], false, new byte[] {1}, new byte[6], new byte[0])),
                new Ping(77),
                new Pong(78));
    }

    @ParameterizedTest
    @MethodSource("messages")
    void messagesRoundTrip(LinkMessage message) {
        ByteBuf bytes = Unpooled.buffer();
        MessageCodec.write(message, bytes);
        assertThat(MessageCodec.read(bytes)).usingRecursiveComparison().isEqualTo(message);
        assertThat(bytes.isReadable()).isFalse();
    }

    @ParameterizedTest
    @MethodSource("messages")
    void truncatedMessageIsRejectedOrDecodesAsShorterOne(LinkMessage message) {
        ByteBuf bytes = Unpooled.buffer();
        MessageCodec.write(message, bytes);
        for (int length = 0; length < bytes.readableBytes(); length++) {
            assertDecodesOrRejects(bytes.slice(0, length));
        }
    }

    private static void assertDecodesOrRejects(ByteBuf bytes) {
        try {
            MessageCodec.read(bytes);
        } catch (CorruptedFrameException e) {
            assertThat(e.getMessage()).isNotEmpty();
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void randomBytesAreDecodedOrRejectedCleanly() {
        long seed = SeededRandom.seedFor(MessageCodecTest.class);
        Random random = new Random(seed);
        for (int i = 0; i < 200_000; i++) {
            byte[] bytes = new byte[random.nextInt(200)];
            random.nextBytes(bytes);
            if (bytes.length > 0) {
                int type = random.nextInt(14);
                bytes[0] = (byte) (type == 13 ? MessageCodec.MERGED : type < 11 ? type : 37 + type);
                if (type == 13 && bytes.length > 33) {
                    bytes[33] = (byte) random.nextInt(13);
                }
            }
            try {
                assertDecodesOrRejects(Unpooled.wrappedBuffer(bytes));
            } catch (RuntimeException e) {
                throw new AssertionError("seed " + seed + ", message " + i, e);
            }
        }
    }

    @Test
    void skipsUnknownMessageType() {
        assertThat(MessageCodec.read(Unpooled.wrappedBuffer(new byte[] {99, 1, 2, 3})))
                .isNull();
    }

    @Test
    void skipsNestedMergedMessage() {
        ByteBuf bytes = Unpooled.buffer();
        MessageCodec.write(new Merged(HASH, new Merged(HASH, new Ping(1))), bytes);
        assertThat(MessageCodec.read(bytes)).isNull();
    }

    @Test
    void checksLengthBeforeAllocating() {
        ByteBuf bytes = Unpooled.buffer();
        bytes.writeByte(2).writeInt(1).writeZero(80).writeBoolean(true).writeInt(MessageCodec.MAX_COINBASE_BYTES + 1);
        assertThatThrownBy(() -> MessageCodec.read(bytes))
                .isInstanceOf(CorruptedFrameException.class)
                .hasMessageContaining("100001 bytes");
    }
}
