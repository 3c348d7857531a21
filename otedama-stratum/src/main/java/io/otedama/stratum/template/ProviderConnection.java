package io.otedama.stratum.template;

import io.netty.channel.EventLoop;
import io.otedama.stratum.client.ClientTimeouts;
import io.otedama.stratum.client.DisconnectReason;
import io.otedama.stratum.client.link.MessageLink;
import io.otedama.stratum.v2.frame.FrameException;
import io.otedama.stratum.v2.message.MessageReader;
import java.net.InetSocketAddress;
import java.time.Duration;

/** One connection to the provider. Event loop only. */
final class ProviderConnection extends MessageLink implements TemplateDialog.Wire {
    /** Longest message before the setup: an error with its code. */
    static final int MAX_SETUP_BYTES = 1_024;

    /** Longest message: the transactions of a full block, whose serialisation has at most 4,000,000 bytes. */
    static final int MAX_PAYLOAD_BYTES = 1 << 23;

    /** Without a new block or fee a provider has nothing to say. */
    private static final Duration MAX_SILENCE = Duration.ofDays(1);

    /** Hears how it goes. */
    interface Events {
        void established();

        /** Nothing follows. */
        void closed(DisconnectReason why, String words);
    }

    private final TemplateProviderConfig config;
    private final Events events;
    private final TemplateIntake intake;
    private final TemplateDialog dialog;
    private boolean waits;
    private long waitsSinceNs;

    ProviderConnection(
            TemplateProviderConfig config,
            long number,
            InetSocketAddress server,
            EventLoop loop,
            Events events,
            TemplateIntake intake) {
        super(
                number,
                server,
                null,
                loop,
                new ClientTimeouts(config.replyTimeout(), config.replyTimeout(), config.replyTimeout(), MAX_SILENCE),
                new Trust(config.encrypted(), config.authority()),
                MAX_SETUP_BYTES);
        this.config = config;
        this.events = events;
        this.intake = intake;
        this.dialog = new TemplateDialog(config, intake, this);
    }

    @Override
    protected void begin() {
        dialog.start();
    }

    @Override
    protected boolean isUsable() {
        return dialog.isRunning();
    }

    @Override
    protected String awaited() {
        return "the handshake within " + config.replyTimeout();
    }

    /** The provider must give what is missing for work on a new block. */
    @Override
    protected void sweep(long nowNs) {
        boolean before = waits;
        waits = intake.isWaitingForTransactions();
        if (!before) {
            waitsSinceNs = nowNs;
        } else if (waits && nowNs - waitsSinceNs >= config.replyTimeout().toNanos()) {
            end("no transactions of a template within " + config.replyTimeout());
        }
    }

    @Override
    protected void onMessage(MessageReader message) throws FrameException {
        dialog.onMessage(message);
    }

    @Override
    public void established() {
        maxFrameBytes(MAX_PAYLOAD_BYTES);
        events.established();
    }

    @Override
    public void end(String words) {
        end(DisconnectReason.PROTOCOL_ERROR, words);
    }

    @Override
    protected void closed(DisconnectReason why, String words) {
        super.closed(why, words);
        events.closed(why, words);
    }
}
