package io.otedama.stratum.client.sv2;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.otedama.bench.miner.LoadSocket;
import io.otedama.bench.miner.MinerEvents;
import io.otedama.stratum.client.DisconnectReason;
import io.otedama.stratum.client.MinerJob;
import io.otedama.stratum.client.ProtocolException;
import io.otedama.stratum.client.Redirect;
import io.otedama.stratum.client.link.Handshake;
import io.otedama.stratum.v2.frame.FrameCipher;
import io.otedama.stratum.v2.frame.FrameDecoder;
import io.otedama.stratum.v2.frame.FrameEncoder;
import io.otedama.stratum.v2.frame.FrameException;
import io.otedama.stratum.v2.frame.FrameSink;
import io.otedama.stratum.v2.frame.PlainCipher;
import io.otedama.stratum.v2.message.Message;
import io.otedama.stratum.v2.message.MessageReader;
import io.otedama.stratum.v2.message.MessageType;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesError;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesExtended;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesStandard;
import io.otedama.stratum.v2.noise.HandshakeException;
import io.otedama.stratum.v2.noise.NoiseKeys;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One connection of the load generator with one channel: the client's handshake and dialog on a socket of its own. Shares are
 * written and told apart here, without an allocation. Event loop only.
 */
final class Sv2LoadConnection extends LoadSocket implements FrameSink, Handshake.Result, Sv2Dialog.Wire, Sv2Events {
    private static final int UNKNOWN_JOB = 0;

    private final Sv2ClientConfig config;
    private final Sv2LoadConnections loop;
    private final Sv2Dialog dialog;
    private final AcknowledgedShares shares;
    private final LongConsumer accepted;
    private @Nullable NoiseKeys keys;
    private @Nullable FrameDecoder decoder;
    private @Nullable FrameEncoder encoder;

    Sv2LoadConnection(
            Channel channel, Sv2ClientConfig config, long number, Sv2LoadConnections loop, MinerEvents events) {
        super(channel, events);
        this.config = config;
        this.loop = loop;
        ChannelSubmits none = new ChannelSubmits(1); // the dialog never hears of shares
        this.dialog = new Sv2Dialog(config, config::demand, number, this, this, none);
        this.shares = new AcknowledgedShares(config.maxOutstanding());
        this.accepted = sequence -> events.onReply(sequence, 0, "");
    }

    // ---- what the generator asks for

    @Override
    public @Nullable Sv2Job job() {
        ChannelDialog opened = dialog.channel();
        return opened == null ? null : opened.currentJob();
    }

    @Override
    public boolean hasJob() {
        return job() != null;
    }

    @Override
    public long nextId() {
        return shares.next();
    }

    @Override
    public long submit(MinerJob solved, byte[] extranonce, int nonce) {
        Sv2Job job = (Sv2Job) solved;
        return submit(job, config.kind(), job.id(), extranonce, nonce);
    }

    @Override
    public long submitUnknownJob() {
        Sv2Job job = Objects.requireNonNull(job());
        return submit(job, config.kind(), UNKNOWN_JOB, new byte[job.extranonceSize()], 0);
    }

    /** A share of the other kind of channel. */
    @Override
    public long submitMalformed() {
        Sv2Job job = Objects.requireNonNull(job());
        ChannelKind other = config.kind() == ChannelKind.EXTENDED ? ChannelKind.STANDARD : ChannelKind.EXTENDED;
        return submit(job, other, job.id(), new byte[job.extranonceSize()], 0);
    }

    private long submit(Sv2Job job, ChannelKind kind, long jobId, byte[] extranonce, int nonce) {
        long channelId = job.channel().id();
        long sequence = shares.submit();
        if (kind == ChannelKind.EXTENDED) {
            SubmitSharesExtended.encode(
                    loop.frames, channelId, sequence, jobId, nonce, job.time(), job.version(), extranonce);
        } else {
            SubmitSharesStandard.encode(loop.frames, channelId, sequence, jobId, nonce, job.time(), job.version());
        }
        seal();
        return sequence;
    }

    private void seal() {
        Objects.requireNonNull(encoder).encode(loop.frames, gather(loop.frames.length()));
        loop.frames.reset();
    }

    // ---- bytes

    @Override
    public void channelActive(ChannelHandlerContext context) {
        if (!config.encrypted()) {
            begin(new PlainCipher(), new PlainCipher());
        }
    }

    @Override
    public void agreed(NoiseKeys agreed) {
        keys = agreed;
        begin(agreed.receiving(), agreed.sending());
    }

    @Override
    public void refused(HandshakeException error) {
        close("handshake: " + error.getMessage());
    }

    private void begin(FrameCipher in, FrameCipher out) {
        decoder = new FrameDecoder(in, config.maxFrameBytes(), loop.buffers, this);
        encoder = new FrameEncoder(out, loop.buffers);
        dialog.start(config.server());
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        Objects.requireNonNull(decoder).feed((ByteBuf) message);
    }

    @Override
    protected void release() {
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
        if (type == null) {
            return; // of a later version of the protocol
        }
        MessageReader message = loop.reader.wrap(type, payload, offset, length);
        try {
            switch (type) {
                case SUBMIT_SHARES_SUCCESS -> {
                    message.u32("channel_id");
                    shares.accept(message.u32("last_sequence_number"), accepted);
                }
                case SUBMIT_SHARES_ERROR -> {
                    SubmitSharesError error = message.read(SubmitSharesError.class);
                    onRefusal(error.sequenceNumber(), error.errorCode());
                }
                default -> dialog.onMessage(message);
            }
        } catch (FrameException | ProtocolException e) {
            close("not understood: " + e.getMessage());
        }
    }

    private void onRefusal(long sequence, String errorCode) {
        if (shares.refuse(sequence)) {
            events.onReply(sequence, ChannelSubmits.codeOf(errorCode), errorCode);
        }
    }

    @Override
    public void onFrameError(FrameException error) {
        close("not understood: " + error.getMessage());
    }

    // ---- dialog

    @Override
    public void send(Message message) {
        message.encode(loop.frames);
        seal();
        flush();
    }

    @Override
    public void refused(String words) {
        close("refused: " + words);
    }

    @Override
    public void channelClosed(String reasonCode) {
        close("the server closed the channel");
    }

    @Override
    public void reconnect(String host, int port) {
        close("the server asked to reconnect");
    }

    @Override
    public void opened(Sv2Channel granted) {
        events.onReady();
    }

    @Override
    public void job(Sv2Job job, boolean current) {
        events.onNotice(job.previousBlock().toString());
    }

    @Override
    public void active() {}

    @Override
    public void channel(Sv2Channel changed) {}

    @Override
    public void updateRefused(String errorCode) {}

    @Override
    public void error(ProtocolException error) {}

    @Override
    public void closed(DisconnectReason why, String detail, @Nullable Redirect redirect) {}
}
