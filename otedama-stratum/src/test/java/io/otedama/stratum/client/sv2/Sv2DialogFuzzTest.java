package io.otedama.stratum.client.sv2;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import io.otedama.chain.Hash256;
import io.otedama.stratum.client.ProtocolException;
import io.otedama.stratum.v2.frame.FrameException;
import io.otedama.stratum.v2.frame.FrameHeader;
import io.otedama.stratum.v2.frame.FrameWriter;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.message.MessageReader;
import io.otedama.stratum.v2.message.MessageType;
import io.otedama.stratum.v2.message.MiningMessages.NewExtendedMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannelSuccess;
import io.otedama.stratum.v2.message.MiningMessages.SetExtranoncePrefix;
import io.otedama.stratum.v2.message.MiningMessages.SetGroupChannel;
import io.otedama.stratum.v2.message.MiningMessages.SetNewPrevHash;
import io.otedama.stratum.v2.message.MiningMessages.SetTarget;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesError;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesSuccess;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Whatever a server says after the opening is taken or refused; nothing else is thrown, and what is kept is bounded. */
class Sv2DialogFuzzTest {
    private static final long CHANNEL = Sv2FakePool.CHANNEL;
    private static final InetSocketAddress NOWHERE = InetSocketAddress.createUnresolved("localhost", 1);
    private static final EventLoop NEVER_RUNS = new DefaultEventLoop();

    private final List<Sv2Job> heard = new ArrayList<>();
    private int jobs;

    @FuzzTest
    void anyBytesAreTakenOrRefused(byte[] input) {
        play(opened(), input);
    }

    @Test
    void damagedMessagesAreTakenOrRefused() {
        long seed = Long.getLong("otedama.seed", System.nanoTime());
        System.err.println("Sv2DialogFuzzTest: -Dotedama.seed=" + seed);
        SplittableRandom random = new SplittableRandom(seed);
        byte[] good = usual();
        Sv2Connection dialog = opened();
        for (int round = 0; round < 20_000; round++) {
            byte[] input = good.clone();
            int damages = random.nextInt(4);
            for (int i = 0; i < damages; i++) {
                input[random.nextInt(input.length)] = (byte) random.nextInt(256);
            }
            dialog = play(dialog, input) ? dialog : opened();
        }
        assertThat(jobs).isGreaterThan(1_000);
    }

    /** A future job, its block, an active job, and what goes with them. */
    private static byte[] usual() {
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

    /** False when a message was refused. */
    private boolean play(Sv2Connection dialog, byte[] frames) {
        int at = 0;
        while (frames.length - at >= FrameHeader.BYTES) {
            int body = at + FrameHeader.BYTES;
            int length = Math.min(FrameHeader.payloadBytes(frames, at), frames.length - body);
            try {
                MessageType type =
                        MessageType.find(FrameHeader.extensionType(frames, at), FrameHeader.messageType(frames, at));
                if (type != null) {
                    dialog.onMessage(new MessageReader().wrap(type, frames, body, length));
                }
            } catch (FrameException | ProtocolException e) {
                assertThat(e.getMessage()).isNotEmpty();
                return false;
            }
            // here, because what a listener throws is only logged
            heard.forEach(job -> assertThat(job.coinbaseFrame().length).isLessThan(1_000));
            jobs += heard.size();
            heard.clear();
            at = body + length;
        }
        return true;
    }

    private Sv2Connection opened() {
        Sv2Client client = Sv2Client.builder()
                .server(NOWHERE)
                .group(NEVER_RUNS)
                .plaintext()
                .user("u")
                .extended(4)
                .maxOutstanding(4)
                .build();
        client.addListener(new Sv2Listener() {
            @Override
            public void onJob(Sv2Job job) {
                heard.add(job);
            }
        });
        Sv2Connection dialog = client.connect(1, NOWHERE, NEVER_RUNS); // never opened
        FrameWriter out = new FrameWriter();
        new SetupConnectionSuccess(2, 0).encode(out);
        new OpenExtendedMiningChannelSuccess(1, CHANNEL, Sv2FakePool.TARGET, 4, Sv2FakePool.PREFIX, Sv2FakePool.GROUP)
                .encode(out);
        assertThat(play(dialog, out.toBytes())).isTrue();
        return dialog;
    }
}
