package io.otedama.p2p.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.CorruptedFrameException;
import io.otedama.chain.Hash256;
import io.otedama.chain.SeededRandom;
import io.otedama.p2p.link.TlsIdentity;
import io.otedama.p2p.wire.GossipMessage.GossipRecord;
import io.otedama.p2p.wire.GossipMessage.Have;
import io.otedama.p2p.wire.GossipMessage.TipProof;
import io.otedama.p2p.wire.GossipMessage.Want;
import io.otedama.testkit.Tags;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class GossipCodecTest {
    private static final Hash256 HASH = Hash256.ofDisplay("0123456789abcdef".repeat(4));
    private static final ServiceOffer OFFER = new ServiceOffer(
            3,
            4,
            HASH,
            true,
            7,
            150,
            "pplns",
            List.of("stratum+tcp://pool.example:3333", "stratum2+tcp://[2001:db8::1]:3336/9bXiEd8boQVhq7WddEcERUL5"));

    static List<LinkMessage> messages() {
        return List.of(
                new GossipRecord(TlsIdentity.create().sign(SignedRecord.SERVICE, OFFER.toBody())),
                new Have(List.of(HASH, Hash256.ZERO)),
                new Want(List.of()),
                new TipProof(900_000, new byte[160]));
    }

    @ParameterizedTest
    @MethodSource("messages")
    void messagesRoundTrip(LinkMessage message) {
        ByteBuf bytes = Unpooled.buffer();
        MessageCodec.write(message, bytes);
        LinkMessage read = MessageCodec.read(bytes.duplicate());
        ByteBuf reencoded = Unpooled.buffer();
        MessageCodec.write(read, reencoded);
        assertThat(read).hasSameClassAs(message);
        assertThat(ByteBufUtil.getBytes(reencoded)).isEqualTo(ByteBufUtil.getBytes(bytes));
    }

    @Test
    void rejectsTooManyIdsAndPartialHeaders() {
        ByteBuf ids = Unpooled.buffer();
        MessageCodec.write(new Have(Collections.nCopies(GossipMessage.MAX_IDS + 1, HASH)), ids);
        assertThatThrownBy(() -> MessageCodec.read(ids)).isInstanceOf(CorruptedFrameException.class);
        ByteBuf headers = Unpooled.buffer();
        MessageCodec.write(new TipProof(1, new byte[81]), headers);
        assertThatThrownBy(() -> MessageCodec.read(headers)).isInstanceOf(CorruptedFrameException.class);
    }

    @Test
    void offerDecodingSkipsAddressesWithUnknownScheme() {
        byte[] body = OFFER.toBody();
        assertThat(ServiceOffer.of(body)).isEqualTo(OFFER);
        int first = new String(body, StandardCharsets.ISO_8859_1).indexOf("stratum+tcp");
        body[first + 7] = '9'; // The scheme is now stratum9tcp://.
        assertThat(ServiceOffer.of(body).addresses())
                .isEqualTo(OFFER.addresses().subList(1, 2));
    }

    @Test
    @Tag(Tags.SLOW)
    void randomBytesAreDecodedOrRejectedCleanly() {
        long seed = SeededRandom.seedFor(GossipCodecTest.class);
        Random random = new Random(seed);
        byte[] offer = OFFER.toBody();
        for (int i = 0; i < SeededRandom.rounds(20_000, 100_000); i++) {
            byte[] bytes = new byte[1 + random.nextInt(200)];
            random.nextBytes(bytes);
            bytes[0] = (byte) (32 + random.nextInt(5));
            byte[] changed = offer.clone();
            changed[random.nextInt(changed.length)] = (byte) random.nextInt();
            try {
                assertDecodesOrRejects(bytes, changed);
            } catch (RuntimeException e) {
                throw new AssertionError("seed " + seed + ", message " + i, e);
            }
        }
    }

    private static void assertDecodesOrRejects(byte[] frame, byte[] offer) {
        try {
            MessageCodec.read(Unpooled.wrappedBuffer(frame));
        } catch (CorruptedFrameException e) {
            assertThat(e.getMessage()).isNotEmpty();
        }
        try {
            assertThat(ServiceOffer.of(offer).addresses()).allMatch(ServiceOffer::isAddress);
        } catch (IllegalArgumentException e) {
            assertThat(e.getMessage()).isNotEmpty();
        }
    }
}
