package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.pow.PowHasher;
import io.otedama.pow.ProofOfWork;
import io.otedama.stratum.V2Peer;
import io.otedama.stratum.v2.frame.FrameWriter;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.message.DeclarationMessages.AllocateMiningJobToken;
import io.otedama.stratum.v2.message.DeclarationMessages.AllocateMiningJobTokenSuccess;
import io.otedama.stratum.v2.message.ExtensionMessages.RequestExtensions;
import io.otedama.stratum.v2.message.ExtensionMessages.RequestExtensionsSuccess;
import io.otedama.stratum.v2.message.Message;
import io.otedama.stratum.v2.message.MessageType;
import io.otedama.stratum.v2.message.MiningMessages.NewExtendedMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.NewMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannelSuccess;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannelSuccess;
import io.otedama.stratum.v2.message.MiningMessages.SetCustomMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.SetCustomMiningJobSuccess;
import io.otedama.stratum.v2.message.MiningMessages.SetNewPrevHash;
import io.otedama.stratum.v2.message.MiningMessages.SetTarget;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesError;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesStandard;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesSuccess;
import io.otedama.stratum.v2.noise.AuthorityKey;
import io.otedama.stratum.v2.noise.NoiseInitiator;
import io.otedama.stratum.v2.noise.NoiseKeys;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Mines one block at a time over encrypted Stratum V2, on one channel of the requested kind. Every share must be
 * acknowledged. Blocking and single-threaded.
 */
public final class V2StepMiner implements AutoCloseable {
    /** How the miner receives its jobs. */
    public enum Kind {
        STANDARD,
        EXTENDED,
        /** A standard channel that, with another one on the connection, gets extended jobs for their group. */
        GROUP,
        /** A custom job that the miner builds itself, without transactions. */
        CUSTOM
    }

    private static final long SUBSIDY = 5_000_000_000L;
    private static final int HALVING = 150;
    private static final int BATCH = 10;

    /**
     * The hashrate that the miner claims, in hashes per second. It is low so that a share is found quickly on any host.
     */
    private static final float HASHRATE = 1_000;

    private static final int CUSTOM_EXTRANONCE = 16;
    private static final long GROUP = 1;

    private final PowHasher hasher;
    private final InetSocketAddress server;
    private final @Nullable AuthorityKey authority;
    private final V2Peer peer;
    private final Map<Long, V2Work> jobs = new HashMap<>();
    private final List<Hash256> found = new ArrayList<>();
    private final byte[] hash = new byte[Hash256.BYTES];
    private final byte[] prefix;
    private long channel;
    private Target target;
    private final int extranonceSize;
    private @Nullable V2Work active;
    private @Nullable V2StepMiner observer;
    private Hash256 lastSolved = Hash256.ZERO;
    private long sequence;
    private long rolled;
    private int nextShareNonce;
    private byte[] trailer = {};

    V2StepMiner(int port, AuthorityKey authority, ProofOfWork algorithm, Kind kind) throws Exception {
        this(port, authority, algorithm, kind, "step.miner");
    }

    /** @param authority the pool's authority key, or null for an unencrypted connection */
    public V2StepMiner(int port, @Nullable AuthorityKey authority, ProofOfWork algorithm, Kind kind, String user)
            throws Exception {
        this.hasher = algorithm.newHasher();
        this.authority = authority;
        this.server = new InetSocketAddress("127.0.0.1", port);
        long flags = kind == Kind.STANDARD ? 1 : kind == Kind.CUSTOM ? 6 : 4;
        this.peer = connect(0, flags);
        if (kind == Kind.GROUP) {
            openStandard(user + "2");
        }
        if (kind == Kind.STANDARD || kind == Kind.GROUP) {
            OpenStandardMiningChannelSuccess open = openStandard(user);
            channel = open.channelId();
            target = open.target();
            prefix = open.extranoncePrefix();
            extranonceSize = 0;
        } else {
            int size = kind == Kind.CUSTOM ? CUSTOM_EXTRANONCE : 10;
            peer.send(new OpenExtendedMiningChannel(1, user, HASHRATE, Target.MAX, size));
            OpenExtendedMiningChannelSuccess open = await(OpenExtendedMiningChannelSuccess.class);
            channel = open.channelId();
            target = open.target();
            prefix = open.extranoncePrefix();
            extranonceSize = open.extranonceSize();
        }
        if (kind == Kind.CUSTOM) {
            observer = new V2StepMiner(port, authority, algorithm, Kind.EXTENDED, user + "o");
        }
    }

    private OpenStandardMiningChannelSuccess openStandard(String user) throws IOException {
        peer.send(new OpenStandardMiningChannel(1, user, HASHRATE, Target.MAX));
        return await(OpenStandardMiningChannelSuccess.class);
    }

    private V2Peer connect(int protocol, long flags) throws Exception {
        V2Peer connection = new V2Peer(server);
        if (authority == null) {
            connection.setup(protocol, 2, 2, flags).expect(SetupConnectionSuccess.class);
            return connection;
        }
        NoiseInitiator initiator = new NoiseInitiator(authority, new SecureRandom());
        byte[] act2 = connection.sendRaw(initiator.act1()).readRaw(NoiseInitiator.ACT2_BYTES);
        NoiseKeys keys = initiator.finish(act2, System.currentTimeMillis() / 1000);
        connection.encrypted(keys.sending(), keys.receiving()).setup(protocol, 2, 2, flags);
        connection.expect(SetupConnectionSuccess.class);
        return connection;
    }

    /** Requests extensions, and returns those that the pool supports. */
    int[] negotiate(int... extensions) throws IOException {
        peer.send(new RequestExtensions(1, extensions));
        return await(RequestExtensionsSuccess.class).supportedExtensions();
    }

    /** Appends these bytes to all further extended shares. */
    V2StepMiner appending(String hex) {
        trailer = HexFormat.of().parseHex(hex);
        return this;
    }

    /** Returns the blocks found so far, in order. */
    List<Hash256> found() {
        return found;
    }

    /** Mines the given number of blocks, each on top of the previous one. */
    void mine(int blocks) throws Exception {
        for (int i = 0; i < blocks; i++) {
            mineOne();
        }
    }

    /** Submits a share that is no block, waits for its acknowledgement, and returns its header's hash. */
    Hash256 mineShare() throws Exception {
        V2Work work = nextWork();
        byte[] extranonce = new byte[extranonceSize];
        byte[] header = work.header(prefix, extranonce);
        int nonce;
        do {
            nonce = solve(header, target, nextShareNonce);
            nextShareNonce = nonce + 1;
        } while (Target.ofCompact(work.bits).isMetBy(hash, 0));
        send(work, extranonce, nonce);
        awaitAcknowledgement(sequence - 1);
        return BlockHeader.parse(header, 0).hash();
    }

    private void mineOne() throws Exception {
        V2Work work = observer == null ? nextWork() : customWork(observer);
        byte[] extranonce = new byte[extranonceSize];
        for (int i = 0; i < Math.min(8, extranonceSize); i++) {
            extranonce[extranonceSize - 1 - i] = (byte) (++rolled >>> (8 * i));
        }
        byte[] header = work.header(prefix, extranonce);
        int nonce = solve(header, Target.ofCompact(work.bits), 0);
        send(work, extranonce, nonce);
        awaitAcknowledgement(sequence - 1);
        found.add(BlockHeader.parse(header, 0).hash());
        lastSolved = work.previous;
    }

    private int solve(byte[] header, Target network, int from) {
        ByteBuffer fields = ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN);
        for (int nonce = from; ; nonce++) {
            fields.putInt(BlockHeader.NONCE_OFFSET, nonce);
            hasher.hash(header, 0, hash, 0);
            if (network.isMetBy(hash, 0)) {
                return nonce;
            }
        }
    }

    private void send(V2Work work, byte[] extranonce, int nonce) throws IOException {
        long number = sequence++;
        long unsigned = Integer.toUnsignedLong(nonce);
        peer.send(out -> {
            if (extranonceSize == 0) {
                new SubmitSharesStandard(channel, number, work.id, unsigned, work.time, work.version).encode(out);
            } else {
                MessageType.SUBMIT_SHARES_EXTENDED
                        .begin(out)
                        .putU32(channel)
                        .putU32(number)
                        .putU32(work.id);
                out.putU32(unsigned).putU32(work.time).putU32(work.version);
                out.putBytes(extranonce, extranonce.length)
                        .putRaw(trailer, 0, trailer.length)
                        .end();
            }
        });
    }

    private void awaitAcknowledgement(long number) throws IOException {
        SubmitSharesSuccess success = await(SubmitSharesSuccess.class);
        assertThat(success.channelId()).isEqualTo(channel);
        assertThat(success.lastSequenceNumber()).isEqualTo(number);
    }

    /**
     * Mines shares until stopped or until the pool disconnects. Shares go in batches of ten, cut short when a message
     * arrives from the pool, since it may make them stale.
     *
     * @param acknowledged receives the hashes of the headers that the pool has acknowledged
     */
    public void mineShares(Set<Hash256> acknowledged, BooleanSupplier shouldStop) throws Exception {
        int nonce = 0;
        try {
            while (!shouldStop.getAsBoolean()) {
                Map<Long, Hash256> pending = new HashMap<>();
                V2Work work = nextWork();
                for (int i = 0; i < BATCH && (i == 0 || !peer.hasInput()); i++) {
                    byte[] header = work.header(prefix, new byte[extranonceSize]);
                    long startNs = System.nanoTime();
                    nonce = solve(header, target, nonce);
                    LockSupport.parkNanos(4 * (System.nanoTime() - startNs)); // Leaves CPU time for the pool.
                    pending.put(sequence, BlockHeader.parse(header, 0).hash());
                    send(work, new byte[extranonceSize], nonce++);
                }
                while (!pending.isEmpty()) {
                    handleResponse(peer.read(), pending, acknowledged);
                }
            }
        } catch (IOException e) {
            // The pool was killed, as expected.
        }
    }

    private void handleResponse(V2Peer.@Nullable Frame frame, Map<Long, Hash256> pending, Set<Hash256> acknowledged)
            throws IOException {
        if (frame == null) {
            throw new IOException("the pool is gone");
        }
        if (frame.type() == MessageType.SUBMIT_SHARES_SUCCESS) {
            long last = frame.as(SubmitSharesSuccess.class).lastSequenceNumber();
            List<Long> acknowledgedNumbers =
                    pending.keySet().stream().filter(number -> number <= last).toList();
            acknowledgedNumbers.forEach(number -> acknowledged.add(pending.remove(number)));
        } else if (frame.type() == MessageType.SUBMIT_SHARES_ERROR) {
            pending.remove(frame.as(SubmitSharesError.class).sequenceNumber());
        } else {
            handleFrame(frame);
        }
    }

    /** Waits for a job whose previous block differs from that of the last block found. */
    private V2Work nextWork() throws Exception {
        V2Work current = active;
        while (current == null || current.previous.equals(lastSolved)) {
            V2Peer.Frame frame = peer.read();
            if (frame == null) {
                throw new IOException("the pool is gone");
            }
            handleFrame(frame);
            current = active;
        }
        return current;
    }

    private <M extends Message> M await(Class<M> wanted) throws IOException {
        while (true) {
            V2Peer.Frame frame = peer.read();
            if (frame == null) {
                throw new EOFException("expected " + wanted.getSimpleName() + ", got the end");
            }
            if (frame.type().message() == wanted) {
                return frame.as(wanted);
            }
            handleFrame(frame);
        }
    }

    private void handleFrame(V2Peer.@Nullable Frame frame) {
        assertThat(frame).as("the connection goes on").isNotNull();
        switch (frame.type()) {
            case NEW_MINING_JOB -> onStandardJob(frame.as(NewMiningJob.class));
            case NEW_EXTENDED_MINING_JOB -> onExtendedJob(frame.as(NewExtendedMiningJob.class));
            case SET_NEW_PREV_HASH -> activate(frame.as(SetNewPrevHash.class));
            case SUBMIT_SHARES_ERROR ->
                throw new AssertionError(frame.as(SubmitSharesError.class).errorCode());
            case REQUEST_EXTENSIONS_ERROR -> throw new AssertionError("the pool rejected the extensions");
            case SET_TARGET -> {
                SetTarget wanted = frame.as(SetTarget.class);
                target = wanted.channelId() == channel ? wanted.maximumTarget() : target;
            }
            default -> {} // Other messages are irrelevant to the miner.
        }
    }

    private void onStandardJob(NewMiningJob job) {
        if (isOurs(job.channelId())) {
            V2Work work = new V2Work();
            work.root = job.merkleRoot();
            addJob(work, job.jobId(), job.version(), job.minNtime());
        }
    }

    private boolean isOurs(long id) {
        return id == channel || (channel != 0 && id == GROUP);
    }

    private void onExtendedJob(NewExtendedMiningJob job) {
        if (!isOurs(job.channelId())) {
            return;
        }
        V2Work work = new V2Work();
        work.coinbasePrefix = job.coinbaseTxPrefix();
        work.coinbaseSuffix = job.coinbaseTxSuffix();
        work.path = job.merklePath();
        addJob(work, job.jobId(), job.version(), job.minNtime());
    }

    private void addJob(V2Work work, long id, long version, long minNtime) {
        work.id = id;
        work.version = version;
        jobs.put(id, work);
        V2Work current = active;
        if (minNtime != FrameWriter.ABSENT && current != null) {
            work.previous = current.previous;
            work.bits = current.bits;
            work.time = minNtime;
            active = work;
        }
    }

    private void activate(SetNewPrevHash message) {
        if (!isOurs(message.channelId())) {
            return;
        }
        V2Work work = jobs.get(message.jobId());
        assertThat(work).as("a future job with the id of SetNewPrevHash").isNotNull();
        work.previous = message.prevHash();
        work.bits = (int) message.nbits();
        work.time = message.minNtime();
        active = work;
    }

    // ---- Custom jobs

    private V2Work customWork(V2StepMiner from) throws Exception {
        V2Work seen = from.nextWork();
        from.lastSolved = seen.previous;
        AllocateMiningJobTokenSuccess token = allocateToken();
        byte[] outputs = token.coinbaseTxOutputs();
        byte[] heightPush = V2CustomCoinbase.heightPush(seen.coinbasePrefix);
        ByteBuffer.wrap(outputs)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(1, SUBSIDY >> (V2CustomCoinbase.height(heightPush) / HALVING));
        peer.send(new SetCustomMiningJob(
                channel,
                5,
                token.miningJobToken(),
                seen.version,
                seen.previous,
                seen.time,
                Integer.toUnsignedLong(seen.bits),
                2,
                heightPush,
                0xffffffffL,
                outputs,
                0,
                List.of()));
        SetCustomMiningJobSuccess granted = await(SetCustomMiningJobSuccess.class);
        assertThat(granted.requestId()).isEqualTo(5);
        V2Work work = new V2Work();
        work.id = granted.jobId();
        work.version = seen.version;
        work.previous = seen.previous;
        work.time = seen.time;
        work.bits = seen.bits;
        work.coinbasePrefix = V2CustomCoinbase.prefix(heightPush, prefix.length + extranonceSize);
        work.coinbaseSuffix = V2CustomCoinbase.suffix(outputs);
        return work;
    }

    private AllocateMiningJobTokenSuccess allocateToken() throws Exception {
        try (V2Peer declaration = connect(1, 0)) {
            declaration.send(new AllocateMiningJobToken("step.miner", 9));
            return declaration.expect(AllocateMiningJobTokenSuccess.class);
        }
    }

    @Override
    public void close() throws IOException {
        peer.close();
        if (observer != null) {
            observer.close();
        }
    }
}
