package io.otedama.stratum.template;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.SeededRandom;
import io.otedama.spi.PoolClock;
import io.otedama.stratum.client.ProtocolException;
import io.otedama.stratum.v2.frame.FrameException;
import io.otedama.stratum.v2.frame.FrameHeader;
import io.otedama.stratum.v2.frame.FrameWriter;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.message.MessageReader;
import io.otedama.stratum.v2.message.MessageType;
import io.otedama.stratum.v2.message.TemplateMessages.NewTemplate;
import io.otedama.stratum.v2.message.TemplateMessages.RequestTransactionDataSuccess;
import io.otedama.stratum.v2.message.TemplateMessages.SetNewPrevHash;
import io.otedama.testkit.Tags;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whatever a provider sends, the connection either continues or closes, and never throws. */
class TemplateDialogFuzzTest {
    private static final int ROUNDS = 20_000;
    private static final EventLoop NEVER_RUNS = new DefaultEventLoop();

    private static final class CountingSink implements TemplateIntake.Sink {

        private int delivered;

        @Override
        public void deliver(BlockTemplate template, boolean reorg) {
            delivered++;
        }

        @Override
        public void onRejected(String why, boolean noWork) {}
    }

    private static byte[] validFrames() {
        FrameWriter out = new FrameWriter();
        BlockTemplate template = SampleTemplates.atHeight(100, 1, SampleTemplates.segwit(1));
        new SetupConnectionSuccess(2, 0).encode(out);
        for (long id = 1; id <= 2; id++) {
            new NewTemplate(
                            id,
                            id == 1,
                            2,
                            2,
                            new byte[] {1, 100},
                            -1,
                            5_000_000_000L,
                            1,
                            FakeTemplateProvider.output(SampleTemplates.commitment(template.transactions())),
                            0,
                            List.of(template.transactions().get(0).txid()))
                    .encode(out);
            if (id == 1) {
                new SetNewPrevHash(id, template.previousBlock(), template.curTime(), template.bits(), template.target())
                        .encode(out);
            }
            new RequestTransactionDataSuccess(
                            id,
                            new byte[0],
                            List.of(template.transactions().get(0).data()))
                    .encode(out);
        }
        return out.toBytes();
    }

    /**
     * Feeds plaintext frames up to the first incomplete one.
     *
     * @return the number of templates delivered
     */
    private static int run(byte[] frames) {
        CountingSink sink = new CountingSink();
        TemplateIntake intake = new TemplateIntake(new AnnouncedTable(), PoolClock.system(), sink);
        TemplateProviderConfig config = TemplateProviderConfig.plain("127.0.0.1", 8442);
        InetSocketAddress unresolved = InetSocketAddress.createUnresolved(config.host(), config.port());
        // The connection is never opened.
        ProviderConnection connection =
                new ProviderConnection(config, 1, unresolved, NEVER_RUNS, (why, words) -> {}, intake);
        connection.begin();
        int at = 0;
        while (connection.isReady() && frames.length - at >= FrameHeader.BYTES) {
            int length = FrameHeader.payloadBytes(frames, at);
            int payload = at + FrameHeader.BYTES;
            if (length > frames.length - payload) {
                return sink.delivered;
            }
            MessageType type =
                    MessageType.find(FrameHeader.extensionType(frames, at), FrameHeader.messageType(frames, at));
            try {
                if (type != null) {
                    connection.onMessage(new MessageReader().wrap(type, frames, payload, length));
                }
            } catch (FrameException e) {
                return sink.delivered;
            } catch (ProtocolException e) {
                break;
            }
            at = payload + length;
        }
        intake.redeliver();
        return sink.delivered;
    }

    @FuzzTest
    void arbitraryBytesNeverThrow(byte[] frames) {
        run(frames);
    }

    @Test
    @Tag(Tags.SLOW)
    void mutatedConversationNeverThrows() {
        long seed = SeededRandom.seedFor(TemplateDialogFuzzTest.class);
        SplittableRandom random = new SplittableRandom(seed);
        byte[] good = validFrames();
        assertThat(run(good)).as("two templates and the last again").isEqualTo(3);
        for (int round = 0; round < ROUNDS; round++) {
            byte[] bytes = good.clone();
            for (int i = random.nextInt(1, 4); i > 0; i--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            }
            try {
                run(bytes);
            } catch (RuntimeException e) {
                throw new AssertionError("seed " + seed + ", round " + round, e);
            }
        }
    }
}
