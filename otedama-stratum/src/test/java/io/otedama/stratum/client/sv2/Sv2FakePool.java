package io.otedama.stratum.client.sv2;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.spi.PoolClock;
import io.otedama.stratum.V2Peer;
import io.otedama.stratum.client.ReconnectPolicy;
import io.otedama.stratum.v2.frame.FrameWriter;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnection;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.message.MiningMessages.NewExtendedMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.NewMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannelSuccess;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannelSuccess;
import io.otedama.stratum.v2.message.MiningMessages.SetNewPrevHash;
import io.otedama.stratum.v2.noise.AuthorityKeyPair;
import io.otedama.stratum.v2.noise.NoiseResponder;
import io.otedama.stratum.v2.noise.ServerIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A Stratum V2 pool without a thread: the test accepts and drives each connection itself. */
final class Sv2FakePool implements AutoCloseable {
    static final long CHANNEL = 7;
    static final long GROUP = 3;
    static final byte[] PREFIX = {1, 2, 3, 4};
    static final byte[] COINBASE_PREFIX = {10, 11, 12};
    static final byte[] COINBASE_SUFFIX = {20, 21};
    static final Target TARGET = Difficulty.of(16).toTarget(1);
    static final Hash256 PREVIOUS = hash(1);
    static final long NTIME = 1_700_000_000L;
    static final long NBITS = 0x1d00ffffL;
    static final long VERSION = 0x20000000L;

    private static final int WAIT_MS = 60_000;

    private static final PoolClock CLOCK = new PoolClock() {
        @Override
        public long nanoTime() {
            return System.nanoTime();
        }

        @Override
        public long epochMillis() {
            return System.currentTimeMillis();
        }
    };

    private final ServerSocket server;
    private final List<V2Peer> peers = new ArrayList<>();

    Sv2FakePool() {
        try {
            server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
            server.setSoTimeout(WAIT_MS);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Hash256 hash(int first) {
        byte[] bytes = new byte[Hash256.BYTES];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (first + i);
        }
        return Hash256.ofInternal(bytes);
    }

    InetSocketAddress address() {
        return new InetSocketAddress(server.getInetAddress(), server.getLocalPort());
    }

    /** Returns a plaintext client builder for this pool with fast, deterministic reconnects. */
    Sv2ClientBuilder client() {
        return Sv2Client.builder()
                .server(address())
                .plaintext()
                .user("addr.rig")
                .reconnect(new ReconnectPolicy(Duration.ofMillis(1), Duration.ofMillis(5), 0, Integer.MAX_VALUE, 1L));
    }

    V2Peer accept() throws IOException {
        V2Peer peer = new V2Peer(server.accept());
        peers.add(peer);
        return peer;
    }

    /** Accepts a connection and completes the Noise handshake. */
    V2Peer acceptEncrypted(AuthorityKeyPair authority) throws Exception {
        V2Peer peer = accept();
        SecureRandom random = new SecureRandom();
        ServerIdentity identity = new ServerIdentity(authority, Duration.ofHours(1), CLOCK, random);
        byte[] act1 = peer.readRaw(NoiseResponder.ACT1_BYTES);
        NoiseResponder.Response response = new NoiseResponder(identity, random).respond(act1);
        peer.sendRaw(response.act2());
        return peer.encrypted(response.keys().sending(), response.keys().receiving());
    }

    static SetupConnection setUp(V2Peer peer, long flags) throws IOException {
        SetupConnection setup = peer.expect(SetupConnection.class);
        peer.send(new SetupConnectionSuccess(2, flags));
        return setup;
    }

    /** Accepts the client's setup and grants a standard channel. */
    static V2Peer grantStandardChannel(V2Peer peer) throws IOException {
        setUp(peer, 0);
        OpenStandardMiningChannel request = peer.expect(OpenStandardMiningChannel.class);
        return peer.send(new OpenStandardMiningChannelSuccess(request.requestId(), CHANNEL, TARGET, PREFIX, GROUP));
    }

    /** Accepts the client's setup and grants an extended channel with 4 extranonce bytes for the miner. */
    static V2Peer grantExtendedChannel(V2Peer peer) throws IOException {
        setUp(peer, 0);
        OpenExtendedMiningChannel request = peer.expect(OpenExtendedMiningChannel.class);
        return peer.send(new OpenExtendedMiningChannelSuccess(request.requestId(), CHANNEL, TARGET, 4, PREFIX, GROUP));
    }

    static V2Peer futureStandardJob(V2Peer peer, long id) throws IOException {
        return peer.send(new NewMiningJob(CHANNEL, id, FrameWriter.ABSENT, VERSION, hash((int) id)));
    }

    static V2Peer futureExtendedJob(V2Peer peer, long channel, long id) throws IOException {
        return extendedJob(peer, channel, id, FrameWriter.ABSENT, true);
    }

    static V2Peer extendedJob(V2Peer peer, long channel, long id, long minNtime, boolean rolling) throws IOException {
        return peer.send(new NewExtendedMiningJob(
                channel, id, minNtime, VERSION, rolling, List.of(hash(50)), COINBASE_PREFIX, COINBASE_SUFFIX));
    }

    static V2Peer prevHash(V2Peer peer, long channel, long job) throws IOException {
        return prevHash(peer, channel, job, PREVIOUS, NBITS);
    }

    static V2Peer prevHash(V2Peer peer, long channel, long job, Hash256 previous, long nbits) throws IOException {
        return peer.send(new SetNewPrevHash(channel, job, previous, NTIME, nbits));
    }

    @Override
    public void close() {
        try {
            for (V2Peer peer : peers) {
                peer.close();
            }
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
