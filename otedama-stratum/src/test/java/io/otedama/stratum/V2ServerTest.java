package io.otedama.stratum;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Target;
import io.otedama.stratum.v2.Sv2Settings;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.message.MiningMessages.NewExtendedMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.NewMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannelSuccess;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannelSuccess;
import io.otedama.stratum.v2.message.MiningMessages.SetNewPrevHash;
import io.otedama.stratum.v2.noise.AuthorityKeyPair;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;

/** A server that speaks both protocols, on a {@link FakeEngine}; peers speak Stratum V2 in the clear. */
public abstract class V2ServerTest extends ServerTest {
    protected static final Target DIFFICULTY_1024_TARGET = Difficulty.of(1024).toTarget(1);

    protected final AuthorityKeyPair authority = AuthorityKeyPair.generate(new SecureRandom());
    private final List<V2Peer> peers = new ArrayList<>();

    @AfterEach
    void closePeers() throws IOException {
        for (V2Peer peer : peers) {
            peer.close();
        }
    }

    protected StratumServer startV2() {
        return startV2(settings -> settings);
    }

    protected StratumServer startV2(UnaryOperator<Sv2Settings> settings) {
        Sv2Config sv2 = Sv2Config.of(authority).withSettings(settings.apply(Sv2Settings.defaults()));
        return start(limits -> limits, config -> config.sv2(sv2));
    }

    protected V2Peer peer() throws IOException {
        return peer("127.0.0.1");
    }

    protected V2Peer peer(String sourceAddress) throws IOException {
        V2Peer peer = new V2Peer(Objects.requireNonNull(server).localAddress(), sourceAddress);
        peers.add(peer);
        return peer;
    }

    /** Connects a peer and completes its setup with these flags. */
    protected V2Peer miner(long flags) throws IOException {
        return miner(flags, "127.0.0.1");
    }

    protected V2Peer miner(long flags, String sourceAddress) throws IOException {
        V2Peer peer = peer(sourceAddress).setup(flags);
        peer.expect(SetupConnectionSuccess.class);
        return peer;
    }

    protected static OpenStandardMiningChannelSuccess openStandard(V2Peer peer, String user) throws IOException {
        peer.send(new OpenStandardMiningChannel(1, user, 1e12f, Target.MAX));
        return peer.expect(OpenStandardMiningChannelSuccess.class);
    }

    protected static OpenExtendedMiningChannelSuccess openExtended(V2Peer peer, String user) throws IOException {
        peer.send(new OpenExtendedMiningChannel(1, user, 1e12f, Target.MAX, 4));
        return peer.expect(OpenExtendedMiningChannelSuccess.class);
    }

    /** Reads the first job of a channel: a future job, followed by the message that activates it. */
    protected static NewMiningJob firstStandardJob(V2Peer peer) throws IOException {
        NewMiningJob job = peer.expect(NewMiningJob.class);
        SetNewPrevHash active = peer.expect(SetNewPrevHash.class);
        assertThat(active.jobId()).isEqualTo(job.jobId());
        assertThat(active.channelId()).isEqualTo(job.channelId());
        return job;
    }

    protected static NewExtendedMiningJob firstExtendedJob(V2Peer peer) throws IOException {
        NewExtendedMiningJob job = peer.expect(NewExtendedMiningJob.class);
        SetNewPrevHash active = peer.expect(SetNewPrevHash.class);
        assertThat(active.jobId()).isEqualTo(job.jobId());
        assertThat(active.channelId()).isEqualTo(job.channelId());
        return job;
    }
}
