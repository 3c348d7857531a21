package io.otedama.pool.flood;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.chain.Address;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Network;
import io.otedama.pool.flood.FloodedPool.Setup;
import io.otedama.stratum.V2Peer;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.noise.HandshakeException;
import io.otedama.stratum.v2.noise.NoiseInitiator;
import io.otedama.stratum.v2.noise.NoiseKeys;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Random;
import javax.net.ssl.SSLSocketFactory;

/** Opens connections from random loopback addresses, and leaves them open for as long as it has file descriptors. Not thread-safe. */
final class Stranger implements AutoCloseable {
    private static final int MAX_SOCKETS = 1_500;
    private static final int TIMEOUT_MILLIS = 120_000;

    /** Holds the longest message, so that a write does not wait for a pool that has stopped reading. */
    private static final int SEND_BUFFER_BYTES = 1 << 20;

    private static final ObjectMapper JSON = new ObjectMapper();

    final Random random;
    private final FloodedPool pool;
    private final SSLSocketFactory tls;
    private final Deque<Socket> sockets = new ArrayDeque<>();

    Stranger(FloodedPool pool, long seed) {
        this.pool = pool;
        this.random = new Random(seed);
        this.tls = pool.certificate.clientContext().getSocketFactory();
    }

    static String payoutAddress(long number) {
        byte[] script = ByteBuffer.allocate(22)
                .put((byte) 0)
                .put((byte) 20)
                .putLong(number)
                .array();
        return Address.ofScript(script, Network.BITCOIN_REGTEST).orElseThrow().canonical();
    }

    String newPayoutAddress() {
        return payoutAddress(random.nextLong());
    }

    BlockTemplate template() {
        return pool.chain().template();
    }

    /** A third of the connections share one address, a third share a hundred, and the rest have one each. */
    private InetSocketAddress nextAddress() {
        int number = switch (random.nextInt(3)) {
            case 0 -> 0;
            case 1 -> 256 * random.nextInt(100);
            default -> random.nextInt(1 << 22);
        };
        return new InetSocketAddress(
                "127." + (64 + (number >> 16)) + "." + (number >> 8 & 0xff) + "." + (1 + (number & 0x7f)), 0);
    }

    private Socket connect(InetSocketAddress server, boolean reads) throws IOException {
        if (sockets.size() == MAX_SOCKETS) {
            sockets.remove().close();
        }
        Socket socket = new Socket();
        sockets.add(socket);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.setSoLinger(true, 0); // Leaves no port in TIME_WAIT.
        socket.setSendBufferSize(SEND_BUFFER_BYTES);
        if (!reads) {
            socket.setReceiveBufferSize(1_024);
        }
        socket.bind(nextAddress());
        socket.connect(server, TIMEOUT_MILLIS);
        return socket;
    }

    Socket stratum() throws IOException {
        return connect(pool.stratum, true);
    }

    /** Sends text to the HTTP port, on a socket with the smallest receive buffer. */
    Socket http(String request) throws IOException {
        Socket socket = connect(pool.http, false);
        socket.getOutputStream().write(request.getBytes(US_ASCII));
        return socket;
    }

    private boolean encrypts() {
        return pool.setup == Setup.ENCRYPTED && random.nextBoolean();
    }

    V1Peer v1(boolean reads) throws IOException {
        Socket socket = connect(pool.stratum, reads);
        return new V1Peer(encrypts() ? tls.createSocket(socket, "localhost", pool.stratum.getPort(), true) : socket);
    }

    /** Returns a Stratum V2 connection that has completed its setup. */
    V2Peer v2(int protocol, long flags) throws IOException {
        V2Peer peer = new V2Peer(stratum());
        if (encrypts()) {
            NoiseInitiator initiator = new NoiseInitiator(null, new SecureRandom());
            byte[] response = peer.sendRaw(initiator.act1()).readRaw(NoiseInitiator.ACT2_BYTES);
            if (response.length < NoiseInitiator.ACT2_BYTES) {
                throw new EOFException();
            }
            try {
                NoiseKeys keys = initiator.finish(response, System.currentTimeMillis() / 1_000);
                peer.encrypted(keys.sending(), keys.receiving());
            } catch (HandshakeException e) {
                throw new AssertionError(e);
            }
        }
        peer.setup(protocol, 2, 2, flags).expect(SetupConnectionSuccess.class);
        return peer;
    }

    @Override
    public void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    /** A Stratum V1 connection. */
    static final class V1Peer {
        private final Socket socket;
        private final BufferedReader in;

        V1Peer(Socket socket) throws IOException {
            this.socket = socket;
            this.in = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII), 1_024);
        }

        static String request(int id, String method, String... params) {
            return "{\"id\":" + id + ",\"method\":\"mining." + method + "\",\"params\":" + JSON.valueToTree(params)
                    + "}\n";
        }

        V1Peer send(String text) throws IOException {
            socket.getOutputStream().write(text.getBytes(US_ASCII));
            return this;
        }

        /** Skips lines up to the first that contains this text, and returns that one. */
        JsonNode await(String text) throws IOException {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                if (line.contains(text)) {
                    return JSON.readTree(line);
                }
            }
            throw new EOFException();
        }
    }
}
