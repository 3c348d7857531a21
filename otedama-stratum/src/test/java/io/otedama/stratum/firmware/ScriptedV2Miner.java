package io.otedama.stratum.firmware;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.MerkleTree;
import io.otedama.chain.Sha256d;
import io.otedama.chain.Target;
import io.otedama.stratum.V2Peer;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnection;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.message.DeclarationMessages.AllocateMiningJobToken;
import io.otedama.stratum.v2.message.DeclarationMessages.AllocateMiningJobTokenSuccess;
import io.otedama.stratum.v2.message.ExtensionMessages.RequestExtensions;
import io.otedama.stratum.v2.message.ExtensionMessages.RequestExtensionsSuccess;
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
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesExtended;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesStandard;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesSuccess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A Stratum V2 miner or proxy with the quirks that its script configures. */
final class ScriptedV2Miner implements AutoCloseable {
    private static final int MINING = 0;
    private static final int DECLARATION = 1;
    private static final long SUBSIDY = 5_000_000_000L;

    private final FirmwarePool pool;
    private final String sourceAddress;
    private final String user;
    private final V2Peer peer;
    private int maxFrameBytes = Integer.MAX_VALUE;
    private Target maxTarget = Target.MAX;

    private long channel;
    private byte[] prefix = {};
    private int extranonceBytes;
    private Target target = Target.MAX;
    private long job;
    private int version;
    private @Nullable Hash256 root;
    private @Nullable SetNewPrevHash tip;
    private int nonce;
    private int sequence;
    private int jobs;

    ScriptedV2Miner(FirmwarePool pool, String sourceAddress) throws IOException {
        this.pool = pool;
        this.sourceAddress = sourceAddress;
        // Each miner needs its own name, because the pool remembers workers.
        this.user = "addr." + sourceAddress.substring(sourceAddress.lastIndexOf('.') + 1);
        this.peer = new V2Peer(pool.address(), sourceAddress);
    }

    // ---- quirks

    ScriptedV2Miner readsFramesUpTo(int bytes) {
        maxFrameBytes = bytes;
        return this;
    }

    /** Sets the easiest target that the miner accepts; it disconnects from a pool that sends an easier one. */
    ScriptedV2Miner acceptsTargetsUpTo(Target max) {
        maxTarget = max;
        return this;
    }

    // ---- requests

    ScriptedV2Miner setsUp(String vendor, String hardware, long flags) throws IOException {
        setUp(peer, MINING, vendor, hardware, flags);
        return this;
    }

    private static void setUp(V2Peer peer, int protocol, String vendor, String hardware, long flags)
            throws IOException {
        peer.send(new SetupConnection(protocol, 2, 2, flags, "pool.test", 34254, vendor, hardware, "", ""));
        peer.expect(SetupConnectionSuccess.class);
    }

    /** Requests an extension and waits for the response before doing anything else. */
    ScriptedV2Miner requestsExtension(int id) throws IOException {
        peer.send(new RequestExtensions(1, new int[] {id}));
        RequestExtensionsSuccess response = peer.expect(RequestExtensionsSuccess.class);
        assertThat(response.supportedExtensions()).containsExactly(id);
        return this;
    }

    ScriptedV2Miner opensStandardChannel(float hashesPerSecond) throws IOException {
        peer.send(new OpenStandardMiningChannel(1, user, hashesPerSecond, maxTarget));
        OpenStandardMiningChannelSuccess open = readFrame().as(OpenStandardMiningChannelSuccess.class);
        channel = open.channelId();
        accept(open.target());
        return this;
    }

    ScriptedV2Miner opensExtendedChannel(float hashesPerSecond, int minExtranonceBytes) throws IOException {
        peer.send(new OpenExtendedMiningChannel(1, user, hashesPerSecond, maxTarget, minExtranonceBytes));
        OpenExtendedMiningChannelSuccess open = readFrame().as(OpenExtendedMiningChannelSuccess.class);
        channel = open.channelId();
        prefix = open.extranoncePrefix();
        extranonceBytes = open.extranonceSize();
        assertThat(extranonceBytes).isGreaterThanOrEqualTo(minExtranonceBytes);
        accept(open.target());
        return this;
    }

    // ---- work

    /** Finds and submits the given number of shares, asserting that each is accepted. */
    ScriptedV2Miner mines(int shares) throws IOException {
        while (root == null || tip == null) {
            handle(readFrame());
        }
        for (int i = 0; i < shares; i++) {
            assertThat(submit(true).as(SubmitSharesSuccess.class).lastSequenceNumber())
                    .isEqualTo(sequence - 1);
        }
        return this;
    }

    /**
     * Submits the given number of invalid shares, then restarts its nonce on the job that the pool sends in response.
     */
    ScriptedV2Miner sendsInvalidShares(int shares) throws IOException {
        int before = jobs;
        for (int i = 0; i < shares; i++) {
            assertThat(submit(false).as(SubmitSharesError.class).errorCode()).isEqualTo("difficulty-too-low");
        }
        while (jobs == before) {
            handle(readFrame());
        }
        nonce = 0;
        return this;
    }

    private V2Peer.Frame submit(boolean valid) throws IOException {
        SetNewPrevHash currentTip = Objects.requireNonNull(tip);
        nonce = new NonceSearch(
                        version, currentTip.prevHash(), Objects.requireNonNull(root), currentTip.minNtime(), (int)
                                currentTip.nbits())
                .search(nonce + 1, target, valid);
        peer.send(
                extranonceBytes == 0
                        ? new SubmitSharesStandard(channel, sequence, job, nonce, currentTip.minNtime(), version)
                        : new SubmitSharesExtended(
                                channel,
                                sequence,
                                job,
                                nonce,
                                currentTip.minNtime(),
                                version,
                                new byte[extranonceBytes]));
        sequence++;
        V2Peer.Frame response = readFrame();
        while (response.type() != MessageType.SUBMIT_SHARES_SUCCESS
                && response.type() != MessageType.SUBMIT_SHARES_ERROR) {
            handle(response);
            response = readFrame();
        }
        return response;
    }

    /**
     * Selects its own work, as the reference job declarator does: the height, the names and the extranonce push all go
     * into a field that the specification limits to 8 bytes.
     *
     * @param observer another miner, which has received the chain tip from the pool
     */
    ScriptedV2Miner selectsItsWork(ScriptedV2Miner observer) throws IOException {
        while (observer.tip == null) {
            observer.handle(observer.readFrame());
        }
        SetNewPrevHash seen = Objects.requireNonNull(observer.tip);
        sendsWork(seen, seen.prevHash(), 2);
        return awaitsWorkAccepted();
    }

    /** Selects work on a block that its own node has but the pool has not seen yet. */
    ScriptedV2Miner selectsWorkOn(Hash256 block, int height) throws IOException {
        sendsWork(Objects.requireNonNull(tip), block, height);
        return this;
    }

    private void sendsWork(SetNewPrevHash seen, Hash256 block, int height) throws IOException {
        AllocateMiningJobTokenSuccess token = allocateToken();
        byte[] outputs = token.coinbaseTxOutputs();
        ByteBuffer.wrap(outputs).order(ByteOrder.LITTLE_ENDIAN).putLong(1, SUBSIDY);
        byte[] script = Hex.decode(
                String.format("%02x", 0x50 + height) + "06" + Hex.encode("Sv2///".getBytes(StandardCharsets.US_ASCII))
                        + String.format("%02x", prefix.length + extranonceBytes));
        version = 0x20000000;
        peer.send(new SetCustomMiningJob(
                channel,
                7,
                token.miningJobToken(),
                version,
                block,
                seen.minNtime(),
                seen.nbits(),
                2,
                script,
                0xffffffffL,
                outputs,
                0,
                List.of()));
        ByteArrayOutputStream coinbase = new ByteArrayOutputStream();
        coinbase.writeBytes(Hex.decode("0200000001" + "00".repeat(32) + "ffffffff"));
        coinbase.write(script.length + prefix.length + extranonceBytes);
        coinbase.writeBytes(script);
        coinbase.writeBytes(prefix);
        coinbase.writeBytes(new byte[extranonceBytes]);
        coinbase.writeBytes(Hex.decode("ffffffff"));
        coinbase.writeBytes(outputs);
        coinbase.writeBytes(new byte[4]);
        root = Sha256d.of(coinbase.toByteArray());
        tip = seen;
    }

    /** Reads the pool's acceptance of the selected work. */
    ScriptedV2Miner awaitsWorkAccepted() throws IOException {
        V2Peer.Frame response = readFrame();
        while (response.type() == MessageType.SET_TARGET) {
            handle(response);
            response = readFrame();
        }
        job = response.as(SetCustomMiningJobSuccess.class).jobId();
        return this;
    }

    private AllocateMiningJobTokenSuccess allocateToken() throws IOException {
        try (V2Peer declarator = new V2Peer(pool.address(), sourceAddress)) {
            setUp(declarator, DECLARATION, "SRI", "JDC", 0);
            declarator.send(new AllocateMiningJobToken(user, 1));
            return declarator.expect(AllocateMiningJobTokenSuccess.class);
        }
    }

    // ---- frames

    private V2Peer.Frame readFrame() throws IOException {
        V2Peer.Frame frame = peer.read();
        assertThat(frame).as("the pool has ended the connection").isNotNull();
        assertThat(frame.payload().length).as("frame").isLessThanOrEqualTo(maxFrameBytes);
        return frame;
    }

    private void accept(Target newTarget) {
        assertThat(newTarget).as("a target that is too easy for it").isLessThanOrEqualTo(maxTarget);
        target = newTarget;
    }

    private void handle(V2Peer.Frame frame) {
        switch (frame.type()) {
            case SET_TARGET -> accept(frame.as(SetTarget.class).maximumTarget());
            case SET_NEW_PREV_HASH -> tip = frame.as(SetNewPrevHash.class);
            case NEW_MINING_JOB -> {
                NewMiningJob newJob = frame.as(NewMiningJob.class);
                job = newJob.jobId();
                jobs++;
                version = (int) newJob.version();
                root = newJob.merkleRoot();
            }
            case NEW_EXTENDED_MINING_JOB -> {
                NewExtendedMiningJob newJob = frame.as(NewExtendedMiningJob.class);
                job = newJob.jobId();
                jobs++;
                version = (int) newJob.version();
                ByteArrayOutputStream coinbase = new ByteArrayOutputStream();
                coinbase.writeBytes(newJob.coinbaseTxPrefix());
                coinbase.writeBytes(prefix);
                coinbase.writeBytes(new byte[extranonceBytes]);
                coinbase.writeBytes(newJob.coinbaseTxSuffix());
                root = MerkleTree.fold(Sha256d.of(coinbase.toByteArray()), newJob.merklePath());
            }
            default -> throw new AssertionError("a message that it does not know: " + frame.type());
        }
    }

    @Override
    public void close() throws IOException {
        peer.close();
    }
}
