package io.otedama.stratum.client.sv2;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.otedama.stratum.client.DisconnectReason;
import io.otedama.stratum.client.ProtocolException;
import io.otedama.stratum.client.Redirect;
import io.otedama.stratum.client.SubmitListener;
import io.otedama.stratum.client.SubmitOutcome;
import io.otedama.stratum.client.link.MessageLink;
import io.otedama.stratum.v2.frame.FrameException;
import io.otedama.stratum.v2.message.MessageReader;
import java.net.InetSocketAddress;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One connection of an {@link Sv2Client}: its dialog, and its shares without answer. Event loop only, except {@link #submit}.
 */
final class Sv2Connection extends MessageLink implements Sv2Dialog.Wire {
    private final boolean verified;
    private final Sv2Events events;
    private final ChannelSubmits shares;
    private final Sv2Dialog dialog;
    private @Nullable Redirect redirect;

    Sv2Connection(
            Sv2ClientConfig config,
            Supplier<ChannelRequest> demand,
            long number,
            InetSocketAddress server,
            EventLoop loop,
            Sv2Events events) {
        super(
                number,
                server,
                config.localAddress(),
                loop,
                config.timeouts(),
                new Trust(config.encrypted(), config.authority()),
                config.maxFrameBytes());
        this.verified = config.authority() != null;
        this.events = events;
        this.shares = new ChannelSubmits(config.maxOutstanding());
        this.dialog = new Sv2Dialog(config, demand, number, this, events, shares);
    }

    /** The opened channel; null before. Any thread. */
    @Nullable
    ChannelDialog channelDialog() {
        return dialog.channel();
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
        events.active();
        super.active();
    }

    @Override
    protected void begin() {
        dialog.start(server());
    }

    @Override
    protected boolean isUsable() {
        return dialog.channel() != null;
    }

    @Override
    protected String awaited() {
        return isAgreed() ? dialog.awaited() : super.awaited();
    }

    @Override
    protected void sweep(long nowNs) {
        shares.expire(nowNs);
    }

    @Override
    protected void closed(DisconnectReason why, String words) {
        shares.close(words);
        ChannelDialog opened = dialog.channel();
        if (opened != null) {
            opened.close(words);
        }
        super.closed(why, words);
        events.closed(why, words, redirect);
    }

    @Override
    protected void onMessage(MessageReader message) throws FrameException {
        dialog.onMessage(message);
    }

    @Override
    protected void fail(ProtocolException error) {
        if (!isEnded()) {
            events.error(error);
            super.fail(error);
        }
    }

    // ---- what the dialog asks for

    @Override
    public void refused(String words) {
        end(DisconnectReason.REFUSED, words);
    }

    @Override
    public void channelClosed(String reasonCode) {
        end(DisconnectReason.CLOSED_BY_SERVER, "the server closed the channel: " + reasonCode);
    }

    /** Who is verified may send the client anywhere: it will demand the same authority there. */
    @Override
    public void reconnect(String host, int port) {
        boolean follows = !host.isEmpty() && (verified || Redirect.sameOwner(host, server().getHostString()));
        String to = follows ? host : server().getHostString();
        InetSocketAddress address = InetSocketAddress.createUnresolved(to, port == 0 ? server().getPort() : port);
        redirect = new Redirect(address, 0);
        end(DisconnectReason.RECONNECT_REQUESTED, "the server asked to reconnect to " + address);
    }
}
