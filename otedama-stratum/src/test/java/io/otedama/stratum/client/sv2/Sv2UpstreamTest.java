package io.otedama.stratum.client.sv2;

import static io.otedama.stratum.client.UpstreamRecorder.next;
import static io.otedama.stratum.client.sv2.Sv2FakePool.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.SeededRandom;
import io.otedama.chain.Target;
import io.otedama.internal.ByteArrays;
import io.otedama.spi.UpstreamJob;
import io.otedama.spi.UpstreamPool;
import io.otedama.spi.UpstreamVerdict;
import io.otedama.stratum.V2Peer;
import io.otedama.stratum.client.UpstreamRecorder;
import io.otedama.stratum.upstream.StratumUpstream;
import io.otedama.stratum.v2.frame.FrameWriter;
import io.otedama.stratum.v2.message.CommonMessages.Reconnect;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnection;
import io.otedama.stratum.v2.message.MiningMessages.NewExtendedMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenMiningChannelError;
import io.otedama.stratum.v2.message.MiningMessages.SetExtranoncePrefix;
import io.otedama.stratum.v2.message.MiningMessages.SetTarget;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesError;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesExtended;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesSuccess;
import io.otedama.stratum.v2.message.MiningMessages.UpdateChannel;
import io.otedama.stratum.v2.message.MiningMessages.UpdateChannelError;
import io.otedama.stratum.v2.noise.AuthorityKeyPair;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.math.BigInteger;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the Stratum V2 connection to an upstream pool, against a fake pool on a real socket. */
class Sv2UpstreamTest {

    private final AuthorityKeyPair authority = AuthorityKeyPair.generate(new SecureRandom());
    private final Sv2FakePool pool = new Sv2FakePool();
    private final UpstreamRecorder recorder = new UpstreamRecorder();
    private final UpstreamPool upstream = StratumUpstream.of(
                    "127.0.0.1:" + pool.address().getPort() + "/" + authority.publicKey(), "farm")
            .open();

    @AfterEach
    void close() {
        upstream.close();
        pool.close();
    }

    private V2Peer connect() throws Exception {
        upstream.start(new UpstreamPool.Request(4, 0x1fffe000, 1), recorder);
        return pool.acceptEncrypted(authority);
    }

    private UpstreamJob activate(V2Peer server, long job) throws IOException, InterruptedException {
        Sv2FakePool.prevHash(Sv2FakePool.futureExtendedJob(server, CHANNEL, job), CHANNEL, job);
        return next(recorder.jobs);
    }

    private UpstreamJob refresh(V2Peer server, long job) throws IOException, InterruptedException {
        Sv2FakePool.extendedJob(server, CHANNEL, job, Sv2FakePool.NTIME, true);
        return next(recorder.jobs);
    }

    @Test
    void announcesCoinbaseSizeAndHashrateAndTruncatesRejectionText() throws Exception {
        upstream.announceHashrate(BigInteger.TEN.pow(16));
        V2Peer server = connect();

        SetupConnection setup = Sv2FakePool.setUp(server, 0);
        OpenExtendedMiningChannel open = server.expect(OpenExtendedMiningChannel.class);
        server.send(new OpenMiningChannelError(open.requestId(), "n\u00f6" + "x".repeat(250)));

        assertThat(setup.vendor() + "/" + setup.hardwareVersion()).isEqualTo("otedama-upstream/750");
        assertThat(open.nominalHashRate()).isEqualTo(1e16f);
        assertThat(next(recorder.disconnects)).contains("n?x").hasSize(200);
    }

    @Test
    void minimumDifficultyBecomesMaximumTargetUnlessUpstreamRejectsIt() throws Exception {
        Target easiest = Difficulty.of(524_288).toTarget(1);
        V2Peer server = Sv2FakePool.grantExtendedChannel(connect());
        activate(server, 1);

        upstream.announceHashrate(BigInteger.TEN.pow(16), easiest);
        assertThat(server.expect(UpdateChannel.class)).isEqualTo(new UpdateChannel(CHANNEL, 1e16f, easiest));

        server.send(new UpdateChannelError(CHANNEL, "max-target-out-of-range"));
        assertThat(server.expect(UpdateChannel.class)).isEqualTo(new UpdateChannel(CHANNEL, 1e16f, Target.MAX));
    }

    @ParameterizedTest
    @CsvSource({"unknown-user, LOGIN", "min-extranonce-size-too-large, EXTRANONCE"})
    void rejectedChannelIsClassifiedByErrorCode(String code, UpstreamPool.Failure failure) throws Exception {
        V2Peer server = connect();
        Sv2FakePool.setUp(server, 0);
        server.send(new OpenMiningChannelError(
                server.expect(OpenExtendedMiningChannel.class).requestId(), code));

        assertThat(next(recorder.failures)).isEqualTo(failure);
    }

    @Test
    void newPrevHashOrExtranonceInvalidatesEarlierJobsEvenOnSameTip() throws Exception {
        V2Peer server = Sv2FakePool.grantExtendedChannel(connect());
        activate(server, 1);
        assertThat(refresh(server, 2).clean()).isFalse();

        assertThat(activate(server, 3).clean()).isTrue();
        assertThat(refresh(server, 4).clean()).isFalse();

        server.send(new SetExtranoncePrefix(CHANNEL, new byte[] {9, 9}));
        assertThat(refresh(server, 5).clean()).isTrue();
    }

    @Test
    @Tag(Tags.SLOW)
    void acknowledgementCoversBatchAndNothingIsResentAfterDisconnect() throws Exception {
        V2Peer server = Sv2FakePool.grantExtendedChannel(connect());
        UpstreamJob job = activate(server, 1);
        BlockingQueue<UpstreamVerdict> verdicts = new LinkedBlockingQueue<>();
        for (int nonce = 1; nonce <= 5; nonce++) {
            job.submitter().submit(new byte[4], 0x20002000, 0, nonce, verdicts::add);
            assertThat(server.expect(SubmitSharesExtended.class).version()).isEqualTo(0x20002000);
        }

        server.send(new SubmitSharesError(CHANNEL, 2, "stale-share")).send(new SubmitSharesSuccess(CHANNEL, 4, 3, 48));
        assertThat(next(verdicts)).isEqualTo(UpstreamVerdict.STALE);
        assertThat(next(recorder.rejections)).contains("stale-share");
        for (int i = 0; i < 3; i++) {
            assertThat(next(verdicts)).isEqualTo(UpstreamVerdict.ACCEPTED);
        }
        server.close();
        assertThat(next(verdicts)).isEqualTo(UpstreamVerdict.UNCONFIRMED);

        V2Peer reconnected = Sv2FakePool.grantExtendedChannel(pool.acceptEncrypted(authority));
        UpstreamJob fresh = activate(reconnected, 1);
        job.submitter().submit(new byte[4], 0x20000000, 0, 6, verdicts::add);
        fresh.submitter().submit(new byte[4], 0x20000000, 0, 7, verdicts::add);
        assertThat(next(verdicts)).isEqualTo(UpstreamVerdict.DROPPED);
        assertThat(reconnected.expect(SubmitSharesExtended.class).nonce()).isEqualTo(7);
    }

    @Test
    @Tag(Tags.SLOW)
    void followsRedirectToAnotherPortButNotAnotherHostName() throws Exception {
        try (Sv2FakePool other = new Sv2FakePool()) {
            int port = other.address().getPort();
            Sv2FakePool.grantExtendedChannel(connect()).send(new Reconnect("localhost", port));
            Sv2FakePool.grantExtendedChannel(pool.acceptEncrypted(authority)).send(new Reconnect("127.0.0.1", port));

            assertThat(Sv2FakePool.setUp(other.acceptEncrypted(authority), 0).endpointHost())
                    .isEqualTo("127.0.0.1");
        }
    }

    @Test
    void randomWellFormedJobsAreTranslatedExactly() throws Exception {
        SeededRandom random = SeededRandom.forTest(Sv2UpstreamTest.class);
        V2Peer server = Sv2FakePool.grantExtendedChannel(connect());
        for (int round = 0; round < SeededRandom.rounds(100, 10_000); round++) {
            byte[] extranonce1 = random.bytes(random.nextInt(29));
            byte[] prefix = random.bytes(random.nextInt(1 << random.nextInt(17)));
            byte[] suffix = random.bytes(random.nextInt(1 << random.nextInt(17)));
            Target target = Target.of(new BigInteger(random.nextInt(256), random).add(BigInteger.ONE));
            long id = Integer.toUnsignedLong(random.nextInt());
            int version = random.nextInt();
            server.send(new SetExtranoncePrefix(CHANNEL, extranonce1))
                    .send(new SetTarget(CHANNEL, target))
                    .send(new NewExtendedMiningJob(
                            CHANNEL,
                            id,
                            FrameWriter.ABSENT,
                            Integer.toUnsignedLong(version),
                            random.nextBoolean(),
                            Collections.nCopies(random.nextInt(33), Hash256.ZERO),
                            prefix,
                            suffix));
            Sv2FakePool.prevHash(server, CHANNEL, id);

            UpstreamJob job = next(recorder.jobs);
            assertThat(job.coinbasePrefix()).isEqualTo(ByteArrays.concat(prefix, extranonce1));
            assertThat(job.coinbaseSuffix()).isEqualTo(suffix);
            assertThat(job.target()).isEqualTo(target);
            assertThat(job.header().version()).isEqualTo(version);
        }
    }
}
