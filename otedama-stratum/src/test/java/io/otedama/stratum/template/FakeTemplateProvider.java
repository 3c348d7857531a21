package io.otedama.stratum.template;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.CompactSize;
import io.otedama.chain.Hash256;
import io.otedama.chain.MerkleTree;
import io.otedama.chain.RawTransaction;
import io.otedama.chain.Sha256d;
import io.otedama.chain.TemplateTransaction;
import io.otedama.spi.PoolClock;
import io.otedama.stratum.V2Peer;
import io.otedama.stratum.V2Peer.Frame;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnection;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.message.Message;
import io.otedama.stratum.v2.message.TemplateMessages.CoinbaseOutputConstraints;
import io.otedama.stratum.v2.message.TemplateMessages.NewTemplate;
import io.otedama.stratum.v2.message.TemplateMessages.RequestTransactionDataError;
import io.otedama.stratum.v2.message.TemplateMessages.RequestTransactionDataSuccess;
import io.otedama.stratum.v2.message.TemplateMessages.SetNewPrevHash;
import io.otedama.stratum.v2.message.TemplateMessages.SubmitSolution;
import io.otedama.stratum.v2.message.TemplateMessages.TransactionDataRequest;
import io.otedama.stratum.v2.noise.AuthorityKeyPair;
import io.otedama.stratum.v2.noise.HandshakeException;
import io.otedama.stratum.v2.noise.NoiseResponder;
import io.otedama.stratum.v2.noise.ServerIdentity;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A minimal Template Provider on loopback. It announces the templates that a test publishes, serves their transactions,
 * and assembles submitted solutions into blocks. Serves one client at a time, on one thread.
 */
public final class FakeTemplateProvider implements AutoCloseable {
    private final ServerSocket listener;
    private final @Nullable NoiseResponder noise;
    private final Thread thread;
    private final Map<Long, BlockTemplate> templates = new HashMap<>();
    private final boolean responsive;
    private @Nullable V2Peer client;
    private @Nullable BlockTemplate tipTemplate;
    private long lastId;
    private int connections;
    private boolean ready;

    /** The blocks assembled from submitted solutions. */
    public final BlockingQueue<byte[]> blocks = new LinkedBlockingQueue<>();

    /** The coinbase output constraints that clients sent: bytes, then signature operations. */
    public final BlockingQueue<Long> constraints = new LinkedBlockingQueue<>();

    /** Called with each assembled block before it is queued. */
    public volatile Consumer<byte[]> onBlock = block -> {};

    /** If set, the error code returned for every transaction request. */
    public volatile @Nullable String transactionsError;

    /** If true, transaction requests get no response. */
    public volatile boolean silent;

    /** Transforms the correct merkle path before it is announced. */
    public volatile UnaryOperator<List<Hash256>> merklePath = path -> path;

    /** If set, the single output that is announced instead of the witness commitment. */
    public volatile byte @Nullable [] outputs;

    private FakeTemplateProvider(@Nullable NoiseResponder noise, int port, boolean responsive) {
        this.noise = noise;
        this.responsive = responsive;
        try {
            listener = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        thread = new Thread(this::serve, "fake-template-provider");
        thread.setDaemon(true);
        thread.start();
    }

    public static FakeTemplateProvider plain() {
        return new FakeTemplateProvider(null, 0, true);
    }

    /** Starts a plaintext provider on the given port, such as that of a closed provider. */
    static FakeTemplateProvider plainAt(int port) {
        return new FakeTemplateProvider(null, port, true);
    }

    /** Starts a provider that accepts connections but never responds; the test sends data with {@link #sendRaw}. */
    static FakeTemplateProvider mute() {
        return new FakeTemplateProvider(null, 0, false);
    }

    public static FakeTemplateProvider encrypted(AuthorityKeyPair authority) {
        SecureRandom random = new SecureRandom();
        ServerIdentity identity =
                new ServerIdentity(authority, ServerIdentity.DEFAULT_VALIDITY, PoolClock.system(), random);
        return new FakeTemplateProvider(new NoiseResponder(identity, random), 0, true);
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** Announces a template for the current tip or for a new one. */
    public synchronized void publish(BlockTemplate template, boolean newBlock) {
        lastId++;
        templates.put(lastId, template);
        if (newBlock) {
            tipTemplate = template;
        }
        if (ready) {
            announce(lastId, template, newBlock);
        }
    }

    /** Announces a future template, which {@link #announceTip} activates later. */
    synchronized long publishFuture(BlockTemplate template) {
        lastId++;
        templates.put(lastId, template);
        announceTemplate(lastId, template, true);
        return lastId;
    }

    private void announce(long id, BlockTemplate template, boolean newBlock) {
        announceTemplate(id, template, newBlock);
        if (newBlock) {
            announceTip(id, template);
        }
    }

    private void announceTemplate(long id, BlockTemplate template, boolean future) {
        List<Hash256> path = merklePath.apply(MerkleTree.coinbaseBranch(
                template.transactions().stream().map(TemplateTransaction::txid).toList()));
        byte[] overrideOutputs = outputs;
        byte[] commitment = template.witnessCommitment();
        byte[] requiredOutputs =
                overrideOutputs != null ? overrideOutputs : commitment == null ? new byte[0] : output(commitment);
        send(new NewTemplate(
                id,
                future,
                template.version(),
                2,
                prefix(template),
                0xfffffffeL,
                template.coinbaseValue(),
                requiredOutputs.length == 0 ? 0 : 1,
                requiredOutputs,
                template.height() - 1L,
                path));
    }

    void announceTip(long id, BlockTemplate template) {
        send(new SetNewPrevHash(id, template.previousBlock(), template.curTime(), template.bits(), template.target()));
    }

    static byte[] output(byte[] script) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(new byte[8]);
        CompactSize.write(out, script.length);
        out.writeBytes(script);
        return out.toByteArray();
    }

    /** Builds the coinbase prefix as Bitcoin Core does, with a zero after one-byte heights. */
    private static byte[] prefix(BlockTemplate template) {
        int height = template.height();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        if (height <= 16) {
            out.write(0x50 + height);
            out.write(0);
        } else {
            int bytes = (Integer.SIZE - Integer.numberOfLeadingZeros(height)) / 8 + 1;
            out.write(bytes);
            for (int i = 0; i < bytes; i++) {
                out.write((int) ((long) height >>> (8 * i)));
            }
        }
        out.writeBytes(template.coinbaseAux());
        return out.toByteArray();
    }

    /** Sends a message to the client, if there is one. */
    synchronized void send(Message message) {
        V2Peer peer = client;
        if (peer != null) {
            try {
                peer.send(message);
            } catch (IOException e) {
                ready = false; // The serving thread will notice the failure too.
            }
        }
    }

    /** Sends bytes as they are to the client, if there is one. */
    synchronized void sendRaw(byte[] bytes) {
        V2Peer peer = client;
        if (peer != null) {
            try {
                peer.sendRaw(bytes);
            } catch (IOException e) {
                ready = false; // The serving thread will notice the failure too.
            }
        }
    }

    /** Returns whether a client is connected and has sent its coinbase output constraints. */
    public synchronized boolean isServing() {
        return ready;
    }

    /** Returns the number of connections accepted so far. */
    synchronized int connections() {
        return connections;
    }

    /** Closes the current connection. The provider keeps accepting new ones. */
    public synchronized void drop() {
        V2Peer peer = client;
        if (peer != null) {
            try {
                peer.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void serve() {
        while (!listener.isClosed()) {
            try (Socket socket = listener.accept();
                    V2Peer peer = new V2Peer(socket)) {
                socket.setSoTimeout(0); // No read timeout: a client has nothing to send until it finds a block.
                serveClient(peer);
            } catch (IOException | HandshakeException | AssertionError e) {
                // This client has disconnected; wait for the next one.
            } finally {
                onClientClosed();
            }
        }
    }

    private synchronized void onClientClosed() {
        client = null;
        ready = false;
    }

    private void serveClient(V2Peer peer) throws IOException, HandshakeException {
        if (noise != null) {
            NoiseResponder.Response response = noise.respond(peer.readRaw(NoiseResponder.ACT1_BYTES));
            peer.sendRaw(response.act2());
            peer.encrypted(response.keys().sending(), response.keys().receiving());
        }
        synchronized (this) {
            client = peer;
            connections++;
        }
        for (Frame frame = peer.read(); frame != null; frame = peer.read()) {
            if (responsive) {
                handle(frame);
            }
        }
    }

    private void handle(Frame frame) {
        switch (frame.type()) {
            case SETUP_CONNECTION -> {
                int protocol = frame.as(SetupConnection.class).protocol();
                if (protocol != 2) {
                    throw new AssertionError("protocol " + protocol);
                }
                send(new SetupConnectionSuccess(2, 0));
            }
            case COINBASE_OUTPUT_CONSTRAINTS -> onConstraints(frame.as(CoinbaseOutputConstraints.class));
            case REQUEST_TRANSACTION_DATA ->
                onRequest(frame.as(TransactionDataRequest.class).templateId());
            case SUBMIT_SOLUTION -> onSolution(frame.as(SubmitSolution.class));
            default -> throw new AssertionError("type " + frame.type());
        }
    }

    private synchronized void onConstraints(CoinbaseOutputConstraints message) {
        constraints.add(message.coinbaseOutputMaxAdditionalSize());
        constraints.add((long) message.coinbaseOutputMaxAdditionalSigops());
        ready = true;
        if (tipTemplate != null) {
            lastId++;
            templates.put(lastId, tipTemplate);
            announce(lastId, tipTemplate, true);
        }
    }

    private synchronized void onRequest(long id) {
        String error = transactionsError;
        BlockTemplate template = templates.get(id);
        if (silent) {
            return;
        }
        if (error != null || template == null) {
            send(new RequestTransactionDataError(id, error != null ? error : "template-id-not-found"));
            return;
        }
        List<byte[]> transactions =
                template.transactions().stream().map(TemplateTransaction::data).toList();
        send(new RequestTransactionDataSuccess(id, new byte[0], transactions));
    }

    private synchronized void onSolution(SubmitSolution solution) {
        BlockTemplate template = templates.get(solution.templateId());
        if (template == null) {
            return;
        }
        byte[] coinbase = solution.coinbaseTx();
        Hash256 root = MerkleTree.fold(
                RawTransaction.parse(coinbase, 0).txid(new Sha256d()),
                MerkleTree.coinbaseBranch(template.transactions().stream()
                        .map(TemplateTransaction::txid)
                        .toList()));
        BlockHeader header = new BlockHeader(
                (int) solution.version(),
                template.previousBlock(),
                root,
                (int) solution.headerTimestamp(),
                template.bits(),
                (int) solution.headerNonce());
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(header.toBytes());
        CompactSize.write(out, template.transactions().size() + 1L);
        out.writeBytes(coinbase);
        template.transactions().forEach(tx -> out.writeBytes(tx.data()));
        onBlock.accept(out.toByteArray());
        blocks.add(out.toByteArray());
    }

    @Override
    public void close() {
        try {
            listener.close();
            drop();
            thread.join(10_000);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
