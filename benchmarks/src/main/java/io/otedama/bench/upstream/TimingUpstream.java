package io.otedama.bench.upstream;

import io.otedama.bench.run.LoopbackAddress;
import io.otedama.spi.PoolClock;
import io.otedama.stratum.transport.EventLoops;
import io.otedama.stratum.transport.StratumLimits;
import io.otedama.stratum.transport.TcpListener;
import io.otedama.stratum.v2.noise.AuthorityKey;
import io.otedama.stratum.v2.noise.AuthorityKeyPair;
import io.otedama.stratum.v2.noise.NoiseResponder;
import io.otedama.stratum.v2.noise.ServerIdentity;
import java.net.InetSocketAddress;
import java.security.SecureRandom;

/**
 * A minimal encrypted Stratum V2 pool on loopback that reports when each share arrives. It acknowledges shares without
 * validating them, so that it takes little CPU time from the proxy under test. Thread-safe.
 */
final class TimingUpstream implements AutoCloseable {
    private static final int BACKLOG = 16;

    /** Receives share arrivals, on the upstream's event loop. */
    interface Listener {
        /**
         * Called for each share.
         *
         * @param arrivalNs the {@link System#nanoTime} at which the share was read from the socket
         */
        void onShare(int nonce, long arrivalNs);
    }

    private final EventLoops loops = new EventLoops("upstream", 1, 1, true);
    private final TcpListener port =
            new TcpListener(loops, StratumLimits.defaults(), new TcpListener.SocketOptions("listen", BACKLOG, 0));
    private final AuthorityKey key;
    private final InetSocketAddress address;

    TimingUpstream(Listener listener) {
        SecureRandom random = new SecureRandom();
        AuthorityKeyPair authority = AuthorityKeyPair.generate(random);
        NoiseResponder responder = new NoiseResponder(
                new ServerIdentity(authority, ServerIdentity.DEFAULT_VALIDITY, PoolClock.system(), random), random);
        key = authority.publicKey();
        address = port.bind(
                LoopbackAddress.ANY_PORT,
                (channel, from) -> channel.pipeline().addLast(new TimingConnection(channel, responder, listener)));
    }

    int port() {
        return address.getPort();
    }

    /** Returns the URL by which an Otedama pool reaches it. */
    String url() {
        return "127.0.0.1:" + port() + "/" + key;
    }

    AuthorityKey key() {
        return key;
    }

    @Override
    public void close() {
        port.close();
        loops.close();
    }
}
