package io.otedama.bench.upstream;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Sha256d;
import io.otedama.chain.Target;
import io.otedama.stratum.client.sv2.Sv2ClientBuilder;
import io.otedama.stratum.v2.frame.FrameBuffers;
import io.otedama.stratum.v2.frame.FrameDecoder;
import io.otedama.stratum.v2.frame.FrameEncoder;
import io.otedama.stratum.v2.frame.FrameException;
import io.otedama.stratum.v2.frame.FrameSink;
import io.otedama.stratum.v2.frame.FrameWriter;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.message.Message;
import io.otedama.stratum.v2.message.MessageReader;
import io.otedama.stratum.v2.message.MessageType;
import io.otedama.stratum.v2.message.MiningMessages.NewExtendedMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannelSuccess;
import io.otedama.stratum.v2.message.MiningMessages.SetNewPrevHash;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesSuccess;
import io.otedama.stratum.v2.message.Protocol;
import io.otedama.stratum.v2.message.SubmittedShare;
import io.otedama.stratum.v2.noise.HandshakeException;
import io.otedama.stratum.v2.noise.NoiseResponder;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One connection of a {@link TimingUpstream}: the Noise handshake, one extended channel and one job of realistic size.
 * Confined to the event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write or close shows up as shares that do not arrive.
final class TimingConnection extends ChannelInboundHandlerAdapter implements FrameSink {
    /** 2^-32, at which all but one hash in 65,536 is a share. */
    static final String DIFFICULTY = "0.00000000023283064365386963";

    private static final Target TARGET = Difficulty.of(DIFFICULTY).toTarget(1);
    private static final int CHANNEL = 1;
    private static final int GROUP_CHANNEL = 2;
    private static final int JOB = 1;
    private static final int VERSION = 0x20000000;

    /** A network target that no share meets by accident. */
    private static final int BITS = 0x1703ffff;

    private static final int EXTRANONCE_PREFIX_BYTES = 4;

    /** The merkle branch of a block with 2,049 to 4,096 transactions. */
    private static final List<Hash256> BRANCH = IntStream.range(0, 12)
            .mapToObj(level -> Sha256d.of(new byte[] {(byte) level}))
            .toList();

    /** The version, and the one input up to the length of its script. */
    private static final String COINBASE_START = "02000000" + "01" + "00".repeat(32) + "ffffffff";

    private static final String HEIGHT_PUSH = "03a0bb0d";

    /** The sequence, a P2WPKH output of 3.125 coins, a witness commitment and the lock time. */
    private static final String COINBASE_END = "ffffffff" + "02" + "205fa01200000000160014" + "11".repeat(20)
            + "0000000000000000266a24aa21a9ed" + "22".repeat(32) + "00000000";

    private final Channel channel;
    private final NoiseResponder responder;
    private final TimingUpstream.Listener listener;
    private final ByteBuf act1 = Unpooled.buffer(NoiseResponder.ACT1_BYTES, NoiseResponder.ACT1_BYTES);
    private final FrameBuffers buffers = new FrameBuffers();
    private final FrameWriter out = new FrameWriter();
    private final MessageReader in = new MessageReader();
    private final SubmittedShare share = new SubmittedShare();
    private @Nullable FrameDecoder decoder;
    private @Nullable FrameEncoder encoder;
    private long readNs;
    private int unacknowledged;

    TimingConnection(Channel channel, NoiseResponder responder, TimingUpstream.Listener listener) {
        this.channel = channel;
        this.responder = responder;
        this.listener = listener;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws HandshakeException {
        readNs = System.nanoTime();
        ByteBuf bytes = (ByteBuf) message;
        if (decoder != null) {
            decoder.feed(bytes);
            return;
        }
        try {
            act1.writeBytes(bytes); // A client sends nothing more until it has the response.
        } finally {
            bytes.release();
        }
        if (!act1.isWritable()) {
            NoiseResponder.Response response = responder.respond(ByteBufUtil.getBytes(act1));
            decoder =
                    new FrameDecoder(response.keys().receiving(), Sv2ClientBuilder.DEFAULT_FRAME_BYTES, buffers, this);
            encoder = new FrameEncoder(response.keys().sending(), buffers);
            channel.write(Unpooled.wrappedBuffer(response.act2()));
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (unacknowledged > 0) {
            send(new SubmitSharesSuccess(CHANNEL, share.sequenceNumber, unacknowledged, unacknowledged));
            unacknowledged = 0;
        }
        channel.flush();
    }

    @Override
    public void onFrame(int extensionType, int messageType, byte[] payload, int offset, int length) {
        MessageType type = MessageType.find(extensionType, messageType);
        try {
            if (type != null) {
                onMessage(in.wrap(type, payload, offset, length));
            }
        } catch (FrameException e) {
            onFrameError(e);
        }
    }

    private void onMessage(MessageReader message) throws FrameException {
        switch (message.type()) {
            case SETUP_CONNECTION -> send(new SetupConnectionSuccess(Protocol.VERSION, 0));
            case OPEN_EXTENDED_MINING_CHANNEL -> openChannel(message.read(OpenExtendedMiningChannel.class));
            case SUBMIT_SHARES_EXTENDED -> {
                share.read(message);
                unacknowledged++;
                listener.onShare(share.nonce, readNs);
            }
            default -> {} // The target is fixed, so UpdateChannel has no effect.
        }
    }

    private void openChannel(OpenExtendedMiningChannel request) {
        int extranonceBytes = request.minExtranonceSize();
        send(new OpenExtendedMiningChannelSuccess(
                request.requestId(),
                CHANNEL,
                TARGET,
                extranonceBytes,
                new byte[EXTRANONCE_PREFIX_BYTES],
                GROUP_CHANNEL));
        HexFormat hex = HexFormat.of();
        int scriptBytes = HEIGHT_PUSH.length() / 2 + EXTRANONCE_PREFIX_BYTES + extranonceBytes;
        byte[] prefix = hex.parseHex(COINBASE_START + hex.toHexDigits((byte) scriptBytes) + HEIGHT_PUSH);
        send(new NewExtendedMiningJob(
                CHANNEL, JOB, FrameWriter.ABSENT, VERSION, true, BRANCH, prefix, hex.parseHex(COINBASE_END)));
        send(new SetNewPrevHash(CHANNEL, JOB, BRANCH.get(0), Instant.now().getEpochSecond(), BITS));
    }

    private void send(Message message) {
        ByteBuf frame = channel.alloc().directBuffer();
        message.encode(out);
        Objects.requireNonNull(encoder).encode(out, frame);
        out.reset();
        channel.write(frame, channel.voidPromise());
    }

    @Override
    public boolean isReady() {
        return channel.isActive();
    }

    @Override
    public void onFrameError(FrameException error) {
        channel.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (decoder != null) {
            decoder.close();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        channel.close();
    }
}
