package io.otedama.p2p.link;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.CorruptedFrameException;
import io.otedama.p2p.wire.LinkMessage;
import io.otedama.p2p.wire.LinkMessage.Hello;
import io.otedama.p2p.wire.MessageCodec;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;

/**
 * Tests once whether a link to a peer pool could be established, without establishing it, since the pool itself may be
 * running.
 */
public final class PeerProbe {
    private static final int TIMEOUT_MS = (int) TimeUnit.SECONDS.toMillis(5);

    private PeerProbe() {}

    /**
     * Probes a peer, blocking for a few seconds at most.
     *
     * @return {@code linked}, or a description of the problem
     */
    public static String probe(TlsIdentity identity, Member member, Greeting greeting) {
        InetSocketAddress address = member.resolve();
        if (address.isUnresolved()) {
            return "wrong host: the name " + member.host() + " cannot be resolved";
        }
        try (Socket plain = new Socket()) {
            plain.connect(address, TIMEOUT_MS);
            plain.setSoTimeout(TIMEOUT_MS);
            return probe(identity, member, greeting, plain);
        } catch (IOException e) {
            return "not reached: " + LinkFailures.reason(e);
        }
    }

    private static String probe(TlsIdentity identity, Member member, Greeting greeting, Socket plain)
            throws IOException {
        SSLSocket socket = identity.socket(plain);
        PeerKey key;
        try {
            socket.startHandshake();
            key = PeerKey.of(socket.getSession());
        } catch (IOException e) {
            return "wrong port: " + LinkHandler.NOT_A_POOL;
        }
        if (!key.equals(member.key())) {
            return "wrong key: the pool there has the key " + key;
        }
        LinkMessage first;
        try {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            byte[] frame = new byte[Math.max(0, Math.min(in.readInt(), DhtLinks.MAX_FRAME_BYTES))];
            in.readFully(frame);
            first = MessageCodec.read(Unpooled.wrappedBuffer(frame));
        } catch (IOException | CorruptedFrameException e) { // The other pool only greets its members.
            first = null;
        }
        if (!(first instanceof Hello hello)) {
            return "not listed: its federation.members lacks this pool's key " + identity.key();
        }
        String incompatibility = greeting.incompatibility(hello);
        return incompatibility == null ? "linked" : "another federation: " + incompatibility;
    }
}
