package io.otedama.stratum.client.sv2;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.otedama.stratum.client.DisconnectReason;
import io.otedama.stratum.client.ExtranonceSpace;
import io.otedama.stratum.client.ProtocolException;
import io.otedama.stratum.client.Redirect;
import io.otedama.stratum.client.SubmitListener;
import io.otedama.stratum.client.SubmitOutcome;
import io.otedama.stratum.client.link.MessageLink;
import io.otedama.stratum.v2.frame.FrameException;
import io.otedama.stratum.v2.message.CommonMessages.Reconnect;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnection;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionError;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.message.MessageReader;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannelSuccess;
import io.otedama.stratum.v2.message.MiningMessages.OpenMiningChannelError;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannelSuccess;
import io.otedama.stratum.v2.message.Protocol;
import io.otedama.stratum.v2.message.SetupFlags;
import java.net.InetSocketAddress;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * One connection of an {@link Sv2Client}: what is said up to the opened channel, where {@link ChannelDialog} takes over, and its shares
 * without answer. Event loop only, except {@link #submit}, {@link #outstanding} and {@link #channelDialog}.
 *
 * <pre>
 *   SetupConnection --&gt; .Success --&gt; Open…MiningChannel --&gt; .Success --&gt; ChannelDialog
 *                       .Error                              .Error         the end: refused
 *   Reconnect at any time                                                  the end: to be continued elsewhere
 * </pre>
 */
final class Sv2Connection extends MessageLink {
    private static final long REQUEST_ID = 1;

    private final Sv2ClientConfig config;
    private final Sv2Client client;
    private final ChannelSubmits shares;
    private ChannelRequest demand; // as the server was told
    private long setupFlags;
    private boolean setUp;
    private volatile @Nullable ChannelDialog dialog;
    private @Nullable Redirect redirect;

    Sv2Connection(Sv2ClientConfig config, long number, InetSocketAddress server, EventLoop loop, Sv2Client client) {

        super(
                number,
                server,
                config.localAddress,
                loop,
                config.timeouts,
                new Trust(config.encrypted, config.authority),
                config.maxFrameBytes);
        this.config = config;
        this.client = client;
        this.shares = new ChannelSubmits(config.maxOutstanding);
        this.demand = client.demand();
    }

    /** The opened channel; null before. Any thread. */
    @Nullable
    ChannelDialog channelDialog() {
        return dialog;
    }

    int outstanding() {
        return shares.outstanding();
    }

    /** Sends one share; the listener hears exactly once. Any thread. */
    void submit(
            long token, Sv2Job job, byte[] extranonce, int time, int nonce, int versionBits, SubmitListener listener) {
        Channel open = channel();
        if (open == null) {
            listener.onReply(token, SubmitOutcome.NOT_SENT, 0, "no connection");
        } else {
            int version = job.rolledVersion(versionBits);
            shares.submit(open, replyDeadlineNs(), token, job, extranonce, time, nonce, version, listener);
        }
    }

    // ---- life

    @Override
    protected void active() {
        client.onActive();
        super.active();
    }

    @Override
    protected void begin() {
        Device device = config.device;
        send(new SetupConnection(
                Protocol.MINING,
                Protocol.VERSION,
                Protocol.VERSION,
                config.setupFlags,
                server().getHostString(),
                server().getPort(),
                device.vendor(),
                device.hardwareVersion(),
                device.firmware(),
                device.id()));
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
        return setUp ? "the opening of a channel" : "SetupConnection";
    }

    @Override
    protected void sweep(long nowNs) {
        shares.expire(nowNs);
    }

    @Override
    protected void closed(DisconnectReason why, String words) {
        shares.close(words);
        ChannelDialog opened = dialog;
        if (opened != null) {
            opened.close(words);
        }
        super.closed(why, words);
        client.onClosed(why, words, redirect);
    }

    @Override
    protected void fail(ProtocolException error) {
        if (!isEnded()) {
            client.tell(listener -> listener.onError(error));
            super.fail(error);
        }
    }

    // ---- what the server says

    @Override
    protected void onMessage(MessageReader message) throws FrameException {
        switch (message.type()) {
            case SETUP_CONNECTION_SUCCESS -> onSetUp(message.read(SetupConnectionSuccess.class));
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
            case RECONNECT -> {
                Reconnect wish = message.read(Reconnect.class);
                reconnect(wish.newHost(), wish.newPort());
            }
            default -> {
                ChannelDialog opened = dialog;
                if (opened != null) {
                    opened.onMessage(message);
                }
            }
        }
    }

    private void onSetUp(SetupConnectionSuccess success) {
        if (setUp || success.usedVersion() != Protocol.VERSION) {
            throw new ProtocolException(
                    "SetupConnection.Success for version " + success.usedVersion() + (setUp ? ", once more" : ""));
        }
        setUp = true;
        setupFlags = success.flags();
        demand = client.demand();
        boolean standard = config.kind == ChannelKind.STANDARD;
        if (standard && (setupFlags & SetupFlags.REQUIRES_EXTENDED_CHANNELS) != 0) {
            end(DisconnectReason.REFUSED, "setup: the server has extended channels only");
            return;
        }
        send(
                standard
                        ? new OpenStandardMiningChannel(
                                REQUEST_ID, config.user, demand.nominalHashRate(), demand.maxTarget())
                        : new OpenExtendedMiningChannel(
                                REQUEST_ID,
                                config.user,
                                demand.nominalHashRate(),
                                demand.maxTarget(),
                                config.minExtranonceSize));
    }

    private void onOpened(OpenStandardMiningChannelSuccess success) {
        requireAwaited(ChannelKind.STANDARD, success.requestId());
        open(new Sv2Channel(
                number(),
                ChannelKind.STANDARD,
                success.channelId(),
                success.groupChannelId(),
                space(success.extranoncePrefix(), 0),
                success.target(),
                setupFlags));
    }

    private void onOpened(OpenExtendedMiningChannelSuccess success) {
        requireAwaited(ChannelKind.EXTENDED, success.requestId());
        if (success.extranonceSize() < config.minExtranonceSize) {
            throw new ProtocolException("the server grants " + success.extranonceSize()
                    + " bytes of extranonce, at least " + config.minExtranonceSize + " were asked for");
        }
        open(new Sv2Channel(
                number(),
                ChannelKind.EXTENDED,
                success.channelId(),
                success.groupChannelId(),
                space(success.extranoncePrefix(), success.extranonceSize()),
                success.target(),
                setupFlags));
    }

    private void requireAwaited(ChannelKind kind, long requestId) {
        if (!setUp || dialog != null || config.kind != kind || requestId != REQUEST_ID) {
            throw new ProtocolException("a channel was opened that nobody asked for, request " + requestId);
        }
    }

    /** @throws ProtocolException when both parts together are longer than an extranonce may be */
    static ExtranonceSpace space(byte[] prefix, int size) {
        if (prefix.length + size > ExtranonceSpace.MAX_BYTES) {
            throw new ProtocolException("an extranonce has at most " + ExtranonceSpace.MAX_BYTES + " bytes, not "
                    + prefix.length + " and " + size);
        }
        return new ExtranonceSpace(HexFormat.of().formatHex(prefix), size);
    }

    private void open(Sv2Channel granted) {
        ChannelDialog opened = new ChannelDialog(granted, config.versionMask, this, client, shares);
        dialog = opened;
        ChannelRequest wanted = client.demand();
        if (!wanted.equals(demand)) { // it has changed while the server was asked
            opened.update(wanted);
        }
        client.onOpened(granted);
    }

    /** The server closed the channel; the connection is of no use without it. */
    void channelClosed(String reasonCode) {
        end(DisconnectReason.CLOSED_BY_SERVER, "the server closed the channel: " + reasonCode);
    }

    /**
     * A server that is verified may send the client anywhere: it will demand the same authority there.
     *
     * @param host empty: the same; {@code port} 0: the same
     */
    private void reconnect(String host, int port) {
        boolean verified = config.authority != null;
        boolean follows = !host.isEmpty() && (verified || Redirect.sameOwner(host, server().getHostString()));
        String to = follows ? host : server().getHostString();
        InetSocketAddress address = InetSocketAddress.createUnresolved(to, port == 0 ? server().getPort() : port);
        redirect = new Redirect(address, 0);
        end(DisconnectReason.RECONNECT_REQUESTED, "the server asked to reconnect to " + address);
    }
}
