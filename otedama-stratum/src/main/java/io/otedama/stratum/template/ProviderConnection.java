package io.otedama.stratum.template;

import io.netty.channel.EventLoop;
import io.otedama.internal.Log;
import io.otedama.stratum.client.ClientTimeouts;
import io.otedama.stratum.client.DisconnectReason;
import io.otedama.stratum.client.link.MessageLink;
import io.otedama.stratum.v2.frame.FrameException;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionError;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.message.MessageReader;
import io.otedama.stratum.v2.message.MessageType;
import io.otedama.stratum.v2.message.Protocol;
import io.otedama.stratum.v2.message.TemplateMessages.CoinbaseOutputConstraints;
import io.otedama.stratum.v2.message.TemplateMessages.NewTemplate;
import io.otedama.stratum.v2.message.TemplateMessages.RequestTransactionDataError;
import io.otedama.stratum.v2.message.TemplateMessages.RequestTransactionDataSuccess;
import io.otedama.stratum.v2.message.TemplateMessages.SetNewPrevHash;
import io.otedama.stratum.v2.message.TemplateMessages.TransactionDataRequest;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.function.BiConsumer;

/**
 * One connection to a Template Provider. An unexpected message closes it. Confined to the event loop.
 *
 * <pre>
 *   SetupConnection (protocol 2) -> .Success -> CoinbaseOutputConstraints -> NewTemplate, SetNewPrevHash ... (intake)
 * </pre>
 */
final class ProviderConnection extends MessageLink {
    private static final Log LOG = Log.of(ProviderConnection.class);

    /** The maximum message size before setup completes, enough for an error with its code. */
    static final int MAX_SETUP_BYTES = 1_024;

    /** The maximum message size, enough for the transactions of a full block (at most 4,000,000 bytes serialized). */
    static final int MAX_PAYLOAD_BYTES = 1 << 23;

    /** The idle timeout. It is long because a provider sends nothing unless the tip or the fees change. */
    private static final Duration IDLE_TIMEOUT = Duration.ofDays(1);

    private final TemplateProviderConfig config;
    private final BiConsumer<DisconnectReason, String> onClosed;
    final TemplateIntake intake;

    private boolean setupComplete;
    private boolean awaitingTransactions;
    private long awaitingSinceNs;

    /** @param onClosed called as the last step after the connection has closed */
    ProviderConnection(
            TemplateProviderConfig config,
            long number,
            InetSocketAddress server,
            EventLoop loop,
            BiConsumer<DisconnectReason, String> onClosed,
            TemplateIntake intake) {
        super(
                number,
                server,
                null,
                loop,
                new ClientTimeouts(config.replyTimeout(), config.replyTimeout(), config.replyTimeout(), IDLE_TIMEOUT),
                new Trust(config.encrypted(), config.authority()),
                MAX_SETUP_BYTES);
        this.config = config;
        this.onClosed = onClosed;
        this.intake = intake;
    }

    @Override
    protected void begin() {
        sendSetup(Protocol.TEMPLATE_DISTRIBUTION, 0, "Otedama", "", "", "");
    }

    @Override
    protected void onMessage(MessageReader message) throws FrameException {
        MessageType type = message.type();
        if (setupComplete && type == MessageType.NEW_TEMPLATE) {
            NewTemplate template = message.read(NewTemplate.class);
            if (intake.onNewTemplate(template)) {
                send(new TransactionDataRequest(template.templateId()));
            }
        } else if (setupComplete && type == MessageType.TEMPLATE_SET_NEW_PREV_HASH) {
            intake.onPrevHash(message.read(SetNewPrevHash.class));
        } else if (setupComplete && type == MessageType.REQUEST_TRANSACTION_DATA_SUCCESS) {
            intake.onTransactions(message.read(RequestTransactionDataSuccess.class));
        } else if (setupComplete && type == MessageType.REQUEST_TRANSACTION_DATA_ERROR) {
            intake.onTransactionsError(message.read(RequestTransactionDataError.class));
        } else if (!setupComplete && type == MessageType.SETUP_CONNECTION_SUCCESS) {
            onSetup(message.read(SetupConnectionSuccess.class));
        } else if (!setupComplete && type == MessageType.SETUP_CONNECTION_ERROR) {
            end("it rejected SetupConnection: "
                    + message.read(SetupConnectionError.class).errorCode());
        } else {
            end("unexpected message " + type.title() + " " + (setupComplete ? "after the setup" : "during the setup"));
        }
    }

    private void onSetup(SetupConnectionSuccess success) {
        if (success.usedVersion() != Protocol.VERSION) {
            end("it chose version " + success.usedVersion() + ", only " + Protocol.VERSION + " was offered");
            return;
        }
        setupComplete = true;
        maxFrameBytes(MAX_PAYLOAD_BYTES);
        LOG.info("connected to {}", config.name());
        send(new CoinbaseOutputConstraints(config.outputBytes(), config.outputSigOps()));
    }

    @Override
    protected boolean isUsable() {
        return setupComplete;
    }

    @Override
    protected String awaited() {
        return "the handshake within " + config.replyTimeout();
    }

    /** Closes the connection if the transactions needed to mine on a new tip do not arrive in time. */
    @Override
    protected void sweep(long nowNs) {
        boolean wasAwaiting = awaitingTransactions;
        awaitingTransactions = intake.isWaitingForTransactions();
        if (!wasAwaiting) {
            awaitingSinceNs = nowNs;
        } else if (awaitingTransactions
                && nowNs - awaitingSinceNs >= config.replyTimeout().toNanos()) {
            end("no transactions of a template within " + config.replyTimeout());
        }
    }

    /** Closes the connection because the provider violated the protocol. */
    void end(String detail) {
        end(DisconnectReason.PROTOCOL_ERROR, detail);
    }

    @Override
    protected void closed(DisconnectReason reason, String detail) {
        super.closed(reason, detail);
        onClosed.accept(reason, detail);
    }
}
