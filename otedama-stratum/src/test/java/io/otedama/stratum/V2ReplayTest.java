package io.otedama.stratum;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hex;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannelSuccess;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannelSuccess;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesSuccess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Replays, frame by frame, what clients of the reference implementation once sent to this server. */
class V2ReplayTest extends V2ServerTest {
    private static final int FRAME_HEADER_BYTES = 6;

    private static List<byte[]> transcript(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(V2ReplayTest.class.getResourceAsStream(name))) {
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(Hex::decode)
                    .toList();
        }
    }

    @Test
    void referenceMinerOpensStandardChannelAndSubmits() throws IOException {
        engine.publish(FakeJob.newBlock(1));
        startV2();
        List<byte[]> frames = transcript("reference-miner.txt");
        V2Peer peer = peer().sendRaw(frames.get(0));
        assertThat(peer.expect(SetupConnectionSuccess.class).flags()).isZero();
        peer.sendRaw(frames.get(1));
        var open = peer.expect(OpenStandardMiningChannelSuccess.class);
        assertThat(open.requestId()).isEqualTo(10);
        firstStandardJob(peer);
        submitRest(peer, frames, open.channelId());
    }

    @Test
    void referenceTranslatorOpensExtendedChannelAndSubmits() throws IOException {
        engine.publish(FakeJob.newBlock(1));
        engine.extranonce2Size = 8;
        startV2();
        List<byte[]> frames = transcript("reference-translator.txt");
        V2Peer peer = peer().sendRaw(frames.get(0));
        assertThat(peer.expect(SetupConnectionSuccess.class).flags()).isZero();
        peer.sendRaw(frames.get(1));
        var open = peer.expect(OpenExtendedMiningChannelSuccess.class);
        assertThat(open.extranonceSize()).isEqualTo(8);
        firstExtendedJob(peer);
        submitRest(peer, frames, open.channelId());
    }

    /**
     * Submits the remaining frames, which are shares. Each is acknowledged individually, because they are the first of
     * their channel.
     */
    private void submitRest(V2Peer peer, List<byte[]> frames, long channelId) throws IOException {
        assertThat(frames).hasSizeGreaterThan(3);
        for (byte[] frame : frames.subList(2, Math.min(frames.size(), 11))) {
            // The server assigns the channel ID, and it was different in the recording.
            frame[FRAME_HEADER_BYTES] = (byte) channelId;
            SubmitSharesSuccess success = peer.sendRaw(frame).expect(SubmitSharesSuccess.class);
            assertThat(success.channelId()).isEqualTo(channelId);
        }
        assertThat(engine.counter("stratum.requests.malformed")).isZero();
    }
}
