package io.otedama.bench.miner;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.otedama.bench.miner.AssignedJob.SharedFields;
import io.otedama.bench.miner.AssignedJob.Tip;
import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.internal.RecentMap;
import io.otedama.stratum.client.SubmitReply;
import io.otedama.stratum.client.link.Handshake;
import io.otedama.stratum.client.sv2.Sv2ClientBuilder;
import io.otedama.stratum.v2.frame.FrameBuffers;
import io.otedama.stratum.v2.frame.FrameCipher;
import io.otedama.stratum.v2.frame.FrameDecoder;
import io.otedama.stratum.v2.frame.FrameEncoder;
import io.otedama.stratum.v2.frame.FrameException;
import io.otedama.stratum.v2.frame.FrameSink;
import io.otedama.stratum.v2.frame.FrameWriter;
import io.otedama.stratum.v2.frame.PlainCipher;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnection;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionError;
import io.otedama.stratum.v2.message.ErrorCodes;
import io.otedama.stratum.v2.message.Message;
import io.otedama.stratum.v2.message.MessageReader;
import io.otedama.stratum.v2.message.MessageType;
import io.otedama.stratum.v2.message.MiningMessages.NewExtendedMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.NewMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannelSuccess;
import io.otedama.stratum.v2.message.MiningMessages.OpenMiningChannelError;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannelSuccess;
import io.otedama.stratum.v2.message.MiningMessages.SetExtranoncePrefix;
import io.otedama.stratum.v2.message.MiningMessages.SetNewPrevHash;
import io.otedama.stratum.v2.message.MiningMessages.SetTarget;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesError;
import io.otedama.stratum.v2.message.Protocol;
import io.otedama.stratum.v2.message.SetupFlags;
import io.otedama.stratum.v2.message.SubmittedShare;
import io.otedama.stratum.v2.noise.HandshakeException;
import io.otedama.stratum.v2.noise.NoiseKeys;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A simulated miner's Stratum V2 connection. It has one channel, so every message is addressed to it. Confined to the
 * event loop.
 */
final class V2Socket extends MinerSocket implements FrameSink, Handshake.Result {
    private static final long UNKNOWN_JOB = 0;
    private static final int MAX_FUTURE_JOBS = 64;

    /** A tiny nominal hash rate, so that a server with vardiff starts at a difficulty that the generator can meet. */
    private static final float HASHES_PER_SECOND = 1;

    private static final byte[] EMPTY = {};
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final ThreadLocal<Buffers> LOOP_BUFFERS =
            ThreadLocal.withInitial(() -> new Buffers(new FrameBuffers(), new FrameWriter(), new MessageReader()));

    private final Buffers buffers = LOOP_BUFFERS.get();
    private final MinerSettings.Sv2 sv2;

    /** Future jobs that wait for their {@code SetNewPrevHash}, by job ID. */
    private final Map<Long, AssignedJob> futureJobs = RecentMap.byAge(MAX_FUTURE_JOBS);

    private @Nullable NoiseKeys keys;
    private @Nullable FrameDecoder decoder;
    private @Nullable FrameEncoder encoder;
    private long channelId;
    private byte[] extranonce1 = EMPTY;
    private int extranonce2Size;
    private Target target = Target.MAX;
    private Tip tip = new Tip(Hash256.ZERO, 0, 0);
    private long jobId;
    private int version;

    private record Buffers(FrameBuffers frames, FrameWriter out, MessageReader in) {}

    V2Socket(Channel channel, Miner miner, MinerSettings.Sv2 sv2) {
        super(channel, miner);
        this.sv2 = sv2;
        if (!sv2.plain()) {
            channel.pipeline().addLast(new Handshake(sv2.authority(), RANDOM, this));
        }
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        if (sv2.plain()) {
            sendSetup(new PlainCipher(), new PlainCipher());
        }
    }

    @Override
    public void agreed(NoiseKeys agreed) {
        keys = agreed;
        sendSetup(agreed.receiving(), agreed.sending());
    }

    @Override
    public void refused(HandshakeException error) {
        close("handshake: " + error.getMessage());
    }

    private void sendSetup(FrameCipher in, FrameCipher out) {
        decoder = new FrameDecoder(in, Sv2ClientBuilder.DEFAULT_FRAME_BYTES, buffers.frames, this);
        encoder = new FrameEncoder(out, buffers.frames);
        InetSocketAddress server = (InetSocketAddress) channel.remoteAddress();
        long flags = sv2.extended() ? 0 : SetupFlags.REQUIRES_STANDARD_JOBS;
        send(new SetupConnection(
                Protocol.MINING,
                Protocol.VERSION,
                Protocol.VERSION,
                flags,
                server.getHostString(),
                server.getPort(),
                AGENT,
                VERSION,
                "",
                ""));
    }

    private void send(Message message) {
        message.encode(buffers.out);
        encodeFrame();
        flush();
    }

    private void encodeFrame() {
        Objects.requireNonNull(encoder).encode(buffers.out, writeBuffer());
        buffers.out.reset();
    }

    /** Buffers a submit. A malformed share is sent as the submit message of the other channel type. */
    @Override
    void submit(long id, ShareKind kind, byte[] extranonce2, int nonce) {
        long job = kind == ShareKind.STALE ? UNKNOWN_JOB : jobId;
        byte[] rolled = sv2.extended() != (kind == ShareKind.MALFORMED) ? extranonce2 : null;
        SubmittedShare.write(buffers.out, channelId, id, job, nonce, tip.time(), version, rolled);
        encodeFrame();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        Objects.requireNonNull(decoder).feed((ByteBuf) message);
    }

    @Override
    void release() {
        if (decoder != null) {
            decoder.close();
        }
        if (keys != null) {
            keys.destroy();
        }
    }

    @Override
    public void onFrame(int extensionType, int messageType, byte[] payload, int offset, int length) {
        MessageType type = MessageType.find(extensionType, messageType);
        try {
            if (type != null) { // Unknown types belong to a later protocol version and are ignored.
                onMessage(buffers.in.wrap(type, payload, offset, length));
            }
        } catch (FrameException e) {
            onFrameError(e);
        }
    }

    @Override
    public void onFrameError(FrameException error) {
        close("not understood: the server sent an invalid message: " + error.getMessage());
    }

    private void onMessage(MessageReader message) throws FrameException {
        switch (message.type()) {
            case SUBMIT_SHARES_SUCCESS -> {
                message.u32("channel_id");
                miner.onAcceptedThrough(message.u32("last_sequence_number"));
            }
            case SUBMIT_SHARES_ERROR -> onShareRejected(message.read(SubmitSharesError.class));
            case SETUP_CONNECTION_SUCCESS -> openChannel(miner.settings.userOf(miner.number));
            case OPEN_STANDARD_MINING_CHANNEL_SUCCESS -> {
                OpenStandardMiningChannelSuccess opened = message.read(OpenStandardMiningChannelSuccess.class);
                onOpened(opened.channelId(), opened.target(), opened.extranoncePrefix(), 0);
            }
            case OPEN_EXTENDED_MINING_CHANNEL_SUCCESS -> {
                OpenExtendedMiningChannelSuccess opened = message.read(OpenExtendedMiningChannelSuccess.class);
                onOpened(opened.channelId(), opened.target(), opened.extranoncePrefix(), opened.extranonceSize());
            }
            case NEW_MINING_JOB -> onJob(message.read(NewMiningJob.class));
            case NEW_EXTENDED_MINING_JOB -> onJob(message.read(NewExtendedMiningJob.class));
            case SET_NEW_PREV_HASH -> onNewBlock(message.read(SetNewPrevHash.class));
            case SET_TARGET -> target = message.read(SetTarget.class).maximumTarget();
            case SET_EXTRANONCE_PREFIX ->
                extranonce1 = message.read(SetExtranoncePrefix.class).extranoncePrefix();
            case SETUP_CONNECTION_ERROR -> close("refused: " + message.read(SetupConnectionError.class));
            case OPEN_MINING_CHANNEL_ERROR -> close("refused: " + message.read(OpenMiningChannelError.class));
            case CLOSE_CHANNEL -> close("the server closed the channel");
            case RECONNECT -> close("the server asked to reconnect");
            default -> {} // The other messages need no action.
        }
    }

    private void openChannel(String user) {
        send(
                sv2.extended()
                        ? new OpenExtendedMiningChannel(1, user, HASHES_PER_SECOND, Target.MAX, 0)
                        : new OpenStandardMiningChannel(1, user, HASHES_PER_SECOND, Target.MAX));
    }

    private void onOpened(long id, Target initialTarget, byte[] prefix, int size) {
        channelId = id;
        target = initialTarget;
        extranonce1 = prefix;
        extranonce2Size = size;
    }

    private void onJob(NewMiningJob job) {
        SharedFields shared = new SharedFields((int) job.version(), job.merkleRoot(), EMPTY, EMPTY, List.of());
        onJob(job.jobId(), job.minNtime(), shared);
    }

    private void onJob(NewExtendedMiningJob job) {
        SharedFields shared = new SharedFields(
                (int) job.version(), null, job.coinbaseTxPrefix(), job.coinbaseTxSuffix(), job.merklePath());
        onJob(job.jobId(), job.minNtime(), shared);
    }

    private void onJob(long id, long minTime, SharedFields shared) {
        AssignedJob job = new AssignedJob(shared, tip, extranonce1, extranonce2Size, target);
        if (minTime == FrameWriter.ABSENT) {
            futureJobs.put(id, job);
        } else {
            activate(id, job, new Tip(tip.previousBlock(), (int) minTime, tip.bits()));
        }
    }

    private void onNewBlock(SetNewPrevHash block) {
        AssignedJob job = futureJobs.get(block.jobId());
        futureJobs.clear();
        if (job == null) {
            close("not understood: the server sent an invalid message: SetNewPrevHash refers to the unknown job "
                    + block.jobId());
        } else {
            activate(block.jobId(), job, new Tip(block.prevHash(), (int) block.minNtime(), (int) block.nbits()));
        }
    }

    /** Makes a job current. It keeps the extranonce that applied when it arrived, but uses the current target. */
    private void activate(long id, AssignedJob job, Tip newTip) {
        jobId = id;
        tip = newTip;
        version = job.shared().version();
        miner.onJob(new AssignedJob(job.shared(), newTip, job.extranonce1(), extranonce2Size, target));
    }

    private void onShareRejected(SubmitSharesError error) {
        int code = switch (error.errorCode()) {
            case ErrorCodes.STALE_SHARE, ErrorCodes.INVALID_JOB_ID -> SubmitReply.JOB_NOT_FOUND;
            case ErrorCodes.DUPLICATE_SHARE -> SubmitReply.DUPLICATE_SHARE;
            case ErrorCodes.DIFFICULTY_TOO_LOW -> SubmitReply.LOW_DIFFICULTY;
            default -> SubmitReply.OTHER;
        };
        miner.onReply(error.sequenceNumber(), code, error.errorCode());
    }
}
