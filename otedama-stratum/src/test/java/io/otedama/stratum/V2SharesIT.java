package io.otedama.stratum;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hex;
import io.otedama.share.ShareVerdict;
import io.otedama.stratum.v2.message.ExtensionMessages;
import io.otedama.stratum.v2.message.ExtensionMessages.RequestExtensions;
import io.otedama.stratum.v2.message.MessageType;
import io.otedama.stratum.v2.message.MiningMessages.CloseChannel;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesError;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesExtended;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesStandard;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesSuccess;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.util.Objects;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests shares over Stratum V2: what reaches the engine, which responses are sent and when, and how malformed messages
 * are handled.
 */
class V2SharesIT extends V2ServerTest {
    private static final long NTIME = 0x514f20acL;

    @Test
    void extendedSharesCarryTheirExtranonceAndVersion() throws IOException {
        engine.publish(FakeJob.newBlock(9));
        startV2();
        V2Peer peer = miner(0);
        long id = openExtended(peer, "addr.w").channelId();
        firstExtendedJob(peer);
        byte[] extranonce = {1, 2, 3, (byte) 0xff};
        peer.send(new SubmitSharesExtended(id, 0, 9, 0xdeadbeefL, NTIME, 0x20000020L, extranonce));
        SubmitSharesSuccess success = peer.expect(SubmitSharesSuccess.class);
        assertThat(success.lastSequenceNumber()).isZero();
        assertThat(success.newSubmitsAcceptedCount()).isEqualTo(1);
        assertThat(success.newSharesSum()).isEqualTo(1024);
        assertThat(engine.submitted).containsExactly("addr.w 9 10203ff/4 514f20ac deadbeef 20000020");
        peer.send(new SubmitSharesExtended(id, 1, 9, 1, NTIME, 2, new byte[5]));
        SubmitSharesError error = peer.expect(SubmitSharesError.class);
        assertThat(error.sequenceNumber()).isEqualTo(1);
        assertThat(error.errorCode()).isEqualTo("bad-extranonce-size");
        peer.send(new SubmitSharesStandard(id, 2, 9, 1, NTIME, 2)); // A standard share has no extranonce at all.
        assertThat(peer.expect(SubmitSharesError.class).errorCode()).isEqualTo("bad-extranonce-size");
        assertThat(engine.counter("stratum.shares.bad_extranonce2")).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({
        "JOB_NOT_FOUND, invalid-job-id",
        "STALE, stale-share",
        "DUPLICATE, duplicate-share",
        "LOW_DIFFICULTY, difficulty-too-low",
        "BAD_VERSION_BITS, invalid-non-rollable-version-bit",
        "TIME_TOO_OLD, invalid-share",
        "JOURNAL_UNAVAILABLE, journal-unavailable",
        "STOPPING, stopping",
    })
    void rejectionCodesMatchReferenceImplementation(ShareVerdict verdict, String code) throws IOException {
        engine.publish(FakeJob.newBlock(9));
        engine.verdict = share -> verdict;
        startV2();
        V2Peer peer = miner(0);
        long id = openStandard(peer, "addr.w").channelId();
        firstStandardJob(peer);
        peer.send(new SubmitSharesStandard(id, 3, 9, 1, NTIME, 2));
        SubmitSharesError error = peer.expect(SubmitSharesError.class);
        assertThat(error.channelId()).isEqualTo(id);
        assertThat(error.sequenceNumber()).isEqualTo(3);
        assertThat(error.errorCode()).isEqualTo(code);
    }

    @Test
    void firstSharesAreAcknowledgedAtOnceAndLaterOnesInBatches() throws IOException {
        engine.publish(FakeJob.newBlock(9));
        startV2();
        V2Peer peer = miner(0);
        long id = openStandard(peer, "addr.w").channelId();
        firstStandardJob(peer);
        for (int i = 0; i < 10; i++) {
            submit(peer, id, i);
            assertThat(peer.expect(SubmitSharesSuccess.class).newSubmitsAcceptedCount())
                    .isEqualTo(1);
        }
        for (int i = 10; i < 20; i++) {
            submit(peer, id, i);
        }
        SubmitSharesSuccess batch = peer.expect(SubmitSharesSuccess.class);
        assertThat(batch.newSubmitsAcceptedCount()).isEqualTo(10);
        assertThat(batch.lastSequenceNumber()).isEqualTo(19);
        assertThat(batch.newSharesSum()).isEqualTo(10_240);
    }

    private static void submit(V2Peer peer, long id, int sequence) throws IOException {
        peer.send(new SubmitSharesStandard(id, sequence, 9, sequence, NTIME, 2));
    }

    @Test
    void pendingAcknowledgementsAreSentOnServerClose() throws IOException {
        engine.publish(FakeJob.newBlock(9));
        StratumServer started = startV2();
        V2Peer peer = miner(0);
        long id = openStandard(peer, "addr.w").channelId();
        firstStandardJob(peer);
        for (int i = 0; i < 10; i++) {
            submit(peer, id, i);
            peer.expect(SubmitSharesSuccess.class);
        }
        submit(peer, id, 10);
        Awaitility.await().until(() -> engine.counter("stratum.shares.accepted") == 11);
        started.close();
        assertThat(peer.expect(SubmitSharesSuccess.class).lastSequenceNumber()).isEqualTo(10);
        assertThat(peer.read()).isNull();
    }

    @Test
    void pendingAcknowledgementsAreSentOnNewBlock() throws IOException {
        engine.publish(FakeJob.newBlock(9));
        startV2();
        V2Peer peer = miner(0);
        long id = openStandard(peer, "addr.w").channelId();
        firstStandardJob(peer);
        for (int i = 0; i < 10; i++) {
            submit(peer, id, i);
            peer.expect(SubmitSharesSuccess.class);
        }
        submit(peer, id, 10);
        Awaitility.await().until(() -> engine.counter("stratum.shares.accepted") == 11);
        engine.publish(FakeJob.newBlock(10));
        assertThat(peer.expect(SubmitSharesSuccess.class).lastSequenceNumber()).isEqualTo(10);
    }

    @Test
    @Tag(Tags.SLOW)
    void pendingAcknowledgementsAreSentAfterTimeout() throws IOException {
        engine.publish(FakeJob.newBlock(9));
        startV2(settings -> settings.withAcknowledgements(10, java.time.Duration.ofMillis(100)));
        V2Peer peer = miner(0);
        long id = openStandard(peer, "addr.w").channelId();
        firstStandardJob(peer);
        for (int i = 0; i < 12; i++) {
            submit(peer, id, i);
            assertThat(peer.expect(SubmitSharesSuccess.class).lastSequenceNumber())
                    .isEqualTo(i);
        }
    }

    @Test
    void closedChannelsReleaseTheirInFlightShareSlots() throws IOException {
        engine.publish(FakeJob.newBlock(9));
        engine.verdict = share -> ShareVerdict.PENDING;
        Sv2Config sv2 = Sv2Config.of(authority);
        start(limits -> limits.maxInFlightSubmits(2), config -> config.sv2(sv2));
        V2Peer peer = miner(0);
        for (int i = 0; i < 5; i++) {
            long id = openStandard(peer, "addr.w").channelId();
            firstStandardJob(peer);
            submit(peer, id, i);
            peer.send(new CloseChannel(id, "bye"));
        }
        long last = openStandard(peer, "addr.w").channelId();
        firstStandardJob(peer);
        submit(peer, last, 7);
        Awaitility.await().until(() -> engine.pendingShares.size() == 6);
        engine.completePendingShares(ShareVerdict.ACCEPTED);
        assertThat(peer.expect(SubmitSharesSuccess.class).lastSequenceNumber()).isEqualTo(7);
    }

    @Test
    void asynchronousVerdictsReachTheirChannel() throws IOException {
        engine.publish(FakeJob.newBlock(9));
        engine.verdict = share -> ShareVerdict.PENDING;
        startV2();
        V2Peer peer = miner(0);
        long one = openStandard(peer, "addr.w").channelId();
        firstStandardJob(peer);
        long other = openStandard(peer, "addr.w").channelId();
        firstStandardJob(peer);
        submit(peer, other, 0);
        submit(peer, one, 0);
        Awaitility.await().until(() -> engine.pendingShares.size() == 2);
        engine.completePendingShares(ShareVerdict.ACCEPTED);
        assertThat(peer.expect(SubmitSharesSuccess.class).channelId()).isEqualTo(other);
        assertThat(peer.expect(SubmitSharesSuccess.class).channelId()).isEqualTo(one);
    }

    // ---- unknown and malformed messages

    @Test
    void unknownExtensionsAreDiscarded() throws IOException {
        startV2();
        V2Peer peer = miner(0);
        peer.send(out -> out.begin(0x4001, 0x10, true).putU32(7).end());
        openStandard(peer, "addr.w");
        assertThat(engine.counter("stratum.requests.malformed")).isZero();
    }

    @Test
    void requestExtensionsErrorListsUnsupportedExtensions() throws IOException {
        startV2();
        V2Peer peer = miner(0);
        peer.send(new RequestExtensions(7, new int[] {3, 0x4001}));
        V2Peer.Frame frame = Objects.requireNonNull(peer.read());
        assertThat(frame.extensionType()).isEqualTo(ExtensionMessages.ID);
        assertThat(Hex.encode(frame.payload())).isEqualTo("0700" + "0200" + "0300" + "0140" + "0000");
        peer.send(new RequestExtensions(8, new int[0]));
        assertThat(Objects.requireNonNull(peer.read()).type()).isEqualTo(MessageType.REQUEST_EXTENSIONS_SUCCESS);
        openStandard(peer, "addr.w");
    }

    @Test
    void tooManyMalformedMessagesCloseConnection() throws IOException {
        startV2();
        V2Peer peer = miner(0);
        for (int i = 0; i < 10; i++) {
            peer.send(out ->
                    MessageType.SUBMIT_SHARES_STANDARD.begin(out).putU32(7).end());
        }
        assertThat(peer.read()).isNull();
    }

    @Test
    void oversizedFrameClosesConnection() throws IOException {
        startV2();
        V2Peer peer = miner(0);
        peer.sendRaw(Hex.decode("00001a" + "ffffff"));
        assertThat(peer.read()).isNull();
        assertThat(engine.counter("stratum.requests.malformed")).isEqualTo(1);
    }
}
