package io.otedama.stratum.client.sv2;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import io.otedama.chain.Hash256;
import io.otedama.chain.SeededRandom;
import io.otedama.stratum.client.ProtocolException;
import io.otedama.stratum.v2.frame.FrameException;
import io.otedama.stratum.v2.frame.FrameHeader;
import io.otedama.stratum.v2.frame.FrameWriter;
import io.otedama.stratum.v2.message.CommonMessages.Reconnect;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionError;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.message.Message;
import io.otedama.stratum.v2.message.MessageReader;
import io.otedama.stratum.v2.message.MessageType;
import io.otedama.stratum.v2.message.MiningMessages.CloseChannel;
import io.otedama.stratum.v2.message.MiningMessages.NewExtendedMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.NewMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannelSuccess;
import io.otedama.stratum.v2.message.MiningMessages.OpenMiningChannelError;
import io.otedama.stratum.v2.message.MiningMessages.SetExtranoncePrefix;
import io.otedama.stratum.v2.message.MiningMessages.SetGroupChannel;
import io.otedama.stratum.v2.message.MiningMessages.SetNewPrevHash;
import io.otedama.stratum.v2.message.MiningMessages.SetTarget;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesError;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesSuccess;
import io.otedama.stratum.v2.message.MiningMessages.UpdateChannelError;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Any server message is either accepted or rejected. No other exception is thrown, and the retained state is bounded.
 */
class Sv2DialogFuzzTest {
    private static final long CHANNEL = Sv2FakePool.CHANNEL;
    private static final InetSocketAddress UNRESOLVED = InetSocketAddress.createUnresolved("localhost", 1);
    private static final EventLoop NEVER_RUNS = new DefaultEventLoop();

    private final List<Sv2Job> receivedJobs = new ArrayList<>();
    private int jobs;

    @FuzzTest
    void arbitraryBytesAreAcceptedOrRejected(byte[] input) {
        feed(openedConnection(), input);
    }

    @FuzzTest
    void arbitraryBytesBeforeChannelOpensAreAcceptedOrRejected(byte[] input) {
        feed(newConnection(), input);
    }

    @Test
    void mutatedMessagesAreAcceptedOrRejected() {
        SeededRandom random = SeededRandom.forTest(Sv2DialogFuzzTest.class);
        byte[] good = typicalFrames();
        Sv2Connection connection = openedConnection();
        for (int round = 0; round < SeededRandom.rounds(10_000, 1_000_000); round++) {
            connection = feed(connection, mutate(good, random)) ? connection : openedConnection();
        }
        assertThat(jobs).isGreaterThan(1_000);
    }

    @Test
    void mutatedOpeningAndClosingMessagesAreAcceptedOrRejected() {
        SeededRandom random = SeededRandom.forTest(Sv2DialogFuzzTest.class);
        List<Message> closingMessages = List.of(
                new SetupConnectionError(1, "unsupported-feature-flags"),
                new OpenMiningChannelError(1, "unknown-user"),
                new UpdateChannelError(CHANNEL, "max-target-out-of-range"),
                new CloseChannel(CHANNEL, "shutting-down"),
                new Reconnect("pool.example", 3336),
                new NewMiningJob(CHANNEL, 3, 10, 2, Sv2FakePool.PREVIOUS));
        for (int round = 0; round < SeededRandom.rounds(1_000, 300_000); round++) {
            FrameWriter closingMessage = new FrameWriter();
            closingMessages.get(round % closingMessages.size()).encode(closingMessage);
            Sv2Connection connection = newConnection();
            for (byte[] part : List.of(openingFrames(), typicalFrames(), closingMessage.toBytes())) {
                if (!feed(connection, random.nextBoolean() ? part : mutate(part, random))) {
                    break;
                }
            }
        }
        assertThat(jobs).isPositive();
    }

    private static byte[] mutate(byte[] good, SeededRandom random) {
        byte[] input = good.clone();
        for (int mutations = random.nextInt(4); mutations > 0; mutations--) {
            input[random.nextInt(input.length)] = (byte) random.nextInt(256);
        }
        return input;
    }

    private static byte[] openingFrames() {
        FrameWriter out = new FrameWriter();
        new SetupConnectionSuccess(2, 0).encode(out);
        new OpenExtendedMiningChannelSuccess(1, CHANNEL, Sv2FakePool.TARGET, 4, Sv2FakePool.PREFIX, Sv2FakePool.GROUP)
                .encode(out);
        return out.toBytes();
    }

    /** Returns a typical exchange: a future job, its previous block, an active job, and related messages. */
    private static byte[] typicalFrames() {
        FrameWriter out = new FrameWriter();
        List<Hash256> path = List.of(Sv2FakePool.hash(1));
        new NewExtendedMiningJob(CHANNEL, 1, FrameWriter.ABSENT, 2, true, path, new byte[3], new byte[3]).encode(out);
        new SetTarget(CHANNEL, Sv2FakePool.TARGET).encode(out);
        new SetNewPrevHash(CHANNEL, 1, Sv2FakePool.PREVIOUS, 9, Sv2FakePool.NBITS).encode(out);
        new SetExtranoncePrefix(CHANNEL, new byte[4]).encode(out);
        new NewExtendedMiningJob(Sv2FakePool.GROUP, 2, 10, 2, true, path, new byte[3], new byte[3]).encode(out);
        new SetGroupChannel(Sv2FakePool.GROUP, new long[] {CHANNEL}).encode(out);
        new SubmitSharesSuccess(CHANNEL, 1, 1, 1).encode(out);
        new SubmitSharesError(CHANNEL, 1, "stale-share").encode(out);
        return out.toBytes();
    }

    /** Feeds the frames to the connection, and returns false if a message was rejected. */
    private boolean feed(Sv2Connection connection, byte[] frames) {
        int at = 0;
        while (frames.length - at >= FrameHeader.BYTES) {
            int body = at + FrameHeader.BYTES;
            int length = Math.min(FrameHeader.payloadBytes(frames, at), frames.length - body);
            try {
                MessageType type =
                        MessageType.find(FrameHeader.extensionType(frames, at), FrameHeader.messageType(frames, at));
                if (type != null) {
                    connection.onMessage(new MessageReader().wrap(type, frames, body, length));
                }
            } catch (FrameException | ProtocolException e) {
                assertThat(e.getMessage()).isNotEmpty();
                return false;
            }
            // Asserted here, because an exception in a listener is only logged.
            receivedJobs.forEach(job -> assertThat(job.coinbaseFrame().length).isLessThan(1_000));
            jobs += receivedJobs.size();
            receivedJobs.clear();
            at = body + length;
        }
        return true;
    }

    private Sv2Connection openedConnection() {
        Sv2Connection connection = newConnection();
        assertThat(feed(connection, openingFrames())).isTrue();
        return connection;
    }

    private Sv2Connection newConnection() {
        Sv2Client client = Sv2Client.builder()
                .server(UNRESOLVED)
                .group(NEVER_RUNS)
                .plaintext()
                .user("u")
                .extended(4)
                .maxOutstanding(4)
                .build();
        client.addListener(new Sv2Listener() {
            @Override
            public void onJob(Sv2Job job) {
                receivedJobs.add(job);
            }
        });
        return client.connect(1, UNRESOLVED, NEVER_RUNS); // The connection is never opened.
    }
}
