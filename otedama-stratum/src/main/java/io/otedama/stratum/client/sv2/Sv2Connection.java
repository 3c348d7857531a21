package io.otedama.stratum.client.sv2;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.otedama.chain.Target;
import io.otedama.stratum.client.DisconnectReason;
import io.otedama.stratum.client.ExtranonceSpace;
import io.otedama.stratum.client.PendingSubmits;
import io.otedama.stratum.client.ProtocolException;
import io.otedama.stratum.client.Redirect;
import io.otedama.stratum.client.SubmitListener;
import io.otedama.stratum.client.SubmitOutcome;
import io.otedama.stratum.client.SubmitReply;
import io.otedama.stratum.client.link.MessageLink;
import io.otedama.stratum.v2.frame.FrameException;
import io.otedama.stratum.v2.frame.FrameWriter;
import io.otedama.stratum.v2.message.CommonMessages.Reconnect;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionError;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.message.ErrorCodes;
import io.otedama.stratum.v2.message.MessageReader;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannelSuccess;
import io.otedama.stratum.v2.message.MiningMessages.OpenMiningChannelError;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannelSuccess;
import io.otedama.stratum.v2.message.Protocol;
import io.otedama.stratum.v2.message.SetupFlags;
import io.otedama.stratum.v2.message.SubmittedShare;
import java.net.InetSocketAddress;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * One connection of an {@link Sv2Client}: performs the setup and opens the channel, which {@link ChannelDialog} then
 * handles, and tracks pending shares. Confined to the event loop, except for {@link #submit}, {@link #outstanding} and
 * {@link #channelDialog}.
 *
 * <p>It sends SetupConnection and, once that succeeds, the request to open a mining channel. An error response to
 * either closes the connection as rejected. A Reconnect message, which may arrive at any time, closes it so that the
 * client reconnects to the new address.
 */
final class Sv2Connection extends MessageLink {
    private static final long REQUEST_ID = 1;
    private static final long FIRST_SEQUENCE_NUMBER = 1;
    private static final long U32 = 0xffff_ffffL;

    private final Sv2ClientConfig config;
    private final Sv2Client client;
    private final PendingSubmits pendingSubmits;
    private final FrameWriter shareWriter = new FrameWriter();
    private ChannelRequest sentRequest; // The parameters last sent to the server.
    private long setupFlags;
    private boolean setupComplete;
    private volatile @Nullable ChannelDialog dialog;
    private @Nullable Redirect redirect;

    Sv2Connection(Sv2ClientConfig config, long number, InetSocketAddress server, EventLoop loop, Sv2Client client) {
        super(number, server, config.localAddress, loop, config.timeouts, config.trust, config.maxFrameBytes);
        this.config = config;
        this.client = client;
        this.pendingSubmits = new PendingSubmits(config.maxOutstanding, FIRST_SEQUENCE_NUMBER);
        this.sentRequest = client.channelRequest();
    }

    /** Returns the handler of the open channel, or null before it has opened. Thread-safe. */
    @Nullable
    ChannelDialog channelDialog() {
        return dialog;
    }

    int outstanding() {
        return pendingSubmits.size();
    }

    // ---- shares

    /** Assigns a sequence number to a share and sends it. The listener is called exactly once. Thread-safe. */
    @SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the connection, which is reported.
    void submit(
            long token, Sv2Job job, byte[] extranonce, int time, int nonce, int versionBits, SubmitListener listener) {
        Channel activeChannel = channel();
        if (activeChannel == null) {
            listener.onReply(token, SubmitOutcome.NOT_SENT, 0, "no connection");
            return;
        }
        if (extranonce.length > ExtranonceSpace.MAX_BYTES) {
            throw new IllegalArgumentException("an extranonce has at most " + ExtranonceSpace.MAX_BYTES + " bytes");
        }
        // Shares must be sent in sequence order, because an acknowledgement covers all numbers up to its own.
        synchronized (shareWriter) {
            long number = pendingSubmits.add(token, listener, replyDeadlineNs());
            if (number > 0) {
                long id = job.channel().id();
                int version = job.rolledVersion(versionBits);
                shareWriter.reset();
                byte[] rolled = job.channel().kind() == ChannelKind.EXTENDED ? extranonce : null;
                SubmittedShare.write(shareWriter, id, number, job.id(), nonce, time, version, rolled);
                activeChannel.writeAndFlush(framesOf(shareWriter, activeChannel), activeChannel.voidPromise());
                return;
            }
        }
        listener.onReply(token, SubmitOutcome.NOT_SENT, 0, "no connection, or too many submits outstanding");
    }

    /** Completes every pending share up to this sequence number as accepted. */
    void onAccepted(long lastNumber) {
        pendingSubmits.acceptThrough(unwrapSequenceNumber(lastNumber));
    }

    /** Completes a share as rejected, with the equivalent Stratum V1 error code. */
    void onRejected(long number, String errorCode) {
        int code = switch (errorCode) {
            case ErrorCodes.STALE_SHARE, ErrorCodes.INVALID_JOB_ID -> SubmitReply.JOB_NOT_FOUND;
            case ErrorCodes.DUPLICATE_SHARE -> SubmitReply.DUPLICATE_SHARE;
            case ErrorCodes.DIFFICULTY_TOO_LOW -> SubmitReply.LOW_DIFFICULTY;
            default -> SubmitReply.OTHER;
        };
        pendingSubmits.complete(unwrapSequenceNumber(number), SubmitOutcome.REJECTED, code, errorCode);
    }

    /** Extends a 32-bit sequence number from a response to the latest assigned 64-bit number with the same low bits. */
    private long unwrapSequenceNumber(long number) {
        long newest = pendingSubmits.newestId();
        return newest - ((newest - number) & U32);
    }

    // ---- lifecycle

    @Override
    protected void active() {
        client.onActive();
        super.active();
    }

    @Override
    protected void begin() {
        Device device = config.device;
        sendSetup(
                Protocol.MINING,
                config.setupFlags,
                device.vendor(),
                device.hardwareVersion(),
                device.firmware(),
                device.id());
    }

    @Override
    protected boolean isUsable() {
        return dialog != null;
    }

    @Override
    protected String awaited() {
        if (!isAgreed()) {
            return super.awaited();
        }
        return setupComplete ? "the opening of a channel" : "SetupConnection";
    }

    @Override
    protected void sweep(long nowNs) {
        pendingSubmits.expire(nowNs);
    }

    /**
     * Stratum V2 has no ping, and a server that acknowledges in batches may have nothing to send for minutes. Otedama
     * and the reference pool respond to an unchanged UpdateChannel with SetTarget.
     */
    @Override
    protected void probe() {
        ChannelDialog openDialog = dialog;
        if (openDialog != null && !openDialog.isClosedByClient()) {
            openDialog.update(client.channelRequest());
        }
    }

    @Override
    protected void closed(DisconnectReason reason, String detail) {
        pendingSubmits.close(detail);
        ChannelDialog openDialog = dialog;
        if (openDialog != null) {
            openDialog.close(detail);
        }
        super.closed(reason, detail);
        client.onClosed(reason, detail, redirect);
    }

    @Override
    protected void fail(ProtocolException error) {
        if (!isEnded()) {
            client.notifyListeners(listener -> listener.onError(error));
            super.fail(error);
        }
    }

    // ---- server messages

    @Override
    protected void onMessage(MessageReader message) throws FrameException {
        switch (message.type()) {
            case SETUP_CONNECTION_SUCCESS -> onSetupSuccess(message.read(SetupConnectionSuccess.class));
            case SETUP_CONNECTION_ERROR -> {
                SetupConnectionError error = message.read(SetupConnectionError.class);
                end(DisconnectReason.REFUSED, "setup: " + error.errorCode() + ", flags " + error.flags());
            }
            case OPEN_STANDARD_MINING_CHANNEL_SUCCESS -> onOpened(message.read(OpenStandardMiningChannelSuccess.class));
            case OPEN_EXTENDED_MINING_CHANNEL_SUCCESS -> onOpened(message.read(OpenExtendedMiningChannelSuccess.class));
            case OPEN_MINING_CHANNEL_ERROR ->
                end(
                        DisconnectReason.REFUSED,
                        "channel: " + message.read(OpenMiningChannelError.class).errorCode());
            case RECONNECT -> reconnect(message.read(Reconnect.class));
            default -> {
                ChannelDialog openDialog = dialog;
                if (openDialog != null) {
                    openDialog.onMessage(message);
                }
            }
        }
    }

    private void onSetupSuccess(SetupConnectionSuccess success) {
        if (setupComplete || success.usedVersion() != Protocol.VERSION) {
            throw new ProtocolException("SetupConnection.Success for version " + success.usedVersion()
                    + (setupComplete ? ", once more" : ""));
        }
        setupComplete = true;
        setupFlags = success.flags();
        sentRequest = client.channelRequest();
        boolean standard = config.kind == ChannelKind.STANDARD;
        if (standard && (setupFlags & SetupFlags.REQUIRES_EXTENDED_CHANNELS) != 0) {
            end(DisconnectReason.REFUSED, "setup: the server only supports extended channels");
            return;
        }
        float rate = sentRequest.nominalHashRate();
        Target maxTarget = sentRequest.maxTarget();
        send(
                standard
                        ? new OpenStandardMiningChannel(REQUEST_ID, config.user, rate, maxTarget)
                        : new OpenExtendedMiningChannel(
                                REQUEST_ID, config.user, rate, maxTarget, config.minExtranonceSize));
    }

    private void onOpened(OpenStandardMiningChannelSuccess success) {
        requireRequested(ChannelKind.STANDARD, success.requestId());
        openChannel(
                success.channelId(),
                success.groupChannelId(),
                extranonceSpace(success.extranoncePrefix(), 0),
                success.target());
    }

    private void onOpened(OpenExtendedMiningChannelSuccess success) {
        requireRequested(ChannelKind.EXTENDED, success.requestId());
        if (success.extranonceSize() < config.minExtranonceSize) {
            throw new ProtocolException("the server grants " + success.extranonceSize()
                    + " bytes of extranonce, at least " + config.minExtranonceSize + " were asked for ("
                    + ErrorCodes.MIN_EXTRANONCE_SIZE_TOO_LARGE + ")");
        }
        ExtranonceSpace extranonce = extranonceSpace(success.extranoncePrefix(), success.extranonceSize());
        openChannel(success.channelId(), success.groupChannelId(), extranonce, success.target());
    }

    private void requireRequested(ChannelKind kind, long requestId) {
        if (!setupComplete || dialog != null || config.kind != kind || requestId != REQUEST_ID) {
            throw new ProtocolException(
                    "the server opened a channel that was not requested (request id " + requestId + ")");
        }
    }

    /**
     * Returns the extranonce space for a server prefix and a miner's size.
     *
     * @throws ProtocolException if the two together exceed the maximum extranonce size
     */
    static ExtranonceSpace extranonceSpace(byte[] prefix, int size) {
        if (prefix.length + size > ExtranonceSpace.MAX_BYTES) {
            throw new ProtocolException("the server's extranonce prefix (" + prefix.length
                    + " bytes) plus the miner's part (" + size + " bytes) exceeds the limit of "
                    + ExtranonceSpace.MAX_BYTES + " bytes (" + ErrorCodes.BAD_EXTRANONCE_SIZE + ")");
        }
        return new ExtranonceSpace(HexFormat.of().formatHex(prefix), size);
    }

    private void openChannel(long id, long groupId, ExtranonceSpace extranonce, Target target) {
        Sv2Channel granted = new Sv2Channel(number(), config.kind, id, groupId, extranonce, target, setupFlags);
        ChannelDialog openDialog = new ChannelDialog(granted, config.versionMask, this, client);
        dialog = openDialog;
        ChannelRequest currentRequest = client.channelRequest();
        if (!currentRequest.equals(sentRequest)) { // The parameters changed while the open request was in flight.
            openDialog.update(currentRequest);
        }
        client.onOpened(granted);
    }

    /** Closes the connection, which is useless once the server has closed its only channel. */
    void onChannelClosed(String reasonCode) {
        end(DisconnectReason.CLOSED_BY_SERVER, "the server closed the channel: " + reasonCode);
    }

    /**
     * Handles a Reconnect. An authenticated server may redirect to any host, because the client requires the same
     * authority there.
     */
    private void reconnect(Reconnect message) {
        String host = message.newHost();
        boolean verified = config.trust.authority() != null;
        boolean follows = !host.isEmpty() && (verified || Redirect.sameOwner(host, server().getHostString()));
        String targetHost = follows ? host : server().getHostString();
        int port = message.newPort() == 0 ? server().getPort() : message.newPort();
        InetSocketAddress address = InetSocketAddress.createUnresolved(targetHost, port);
        redirect = new Redirect(address, 0);
        end(DisconnectReason.RECONNECT_REQUESTED, redirect.describe());
    }
}
