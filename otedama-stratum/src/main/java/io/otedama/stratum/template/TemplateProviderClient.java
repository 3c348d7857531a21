package io.otedama.stratum.template;

import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.CompactSize;
import io.otedama.chain.Hash256;
import io.otedama.chain.RawTransaction;
import io.otedama.chain.Sha256d;
import io.otedama.error.ErrorHandler;
import io.otedama.error.NodeException;
import io.otedama.internal.Log;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.PoolClock;
import io.otedama.spi.SubmitResult;
import io.otedama.spi.SubmitResult.Outcome;
import io.otedama.stratum.client.ClientLife;
import io.otedama.stratum.client.DisconnectReason;
import io.otedama.stratum.v2.message.TemplateMessages.SubmitSolution;
import java.net.InetSocketAddress;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Maintains the connection to a Template Provider, reconnecting through {@link ClientLife}. Non-volatile fields are
 * confined to its event loop; {@link #start}, {@link #close}, {@link #refresh} and solution submission are
 * thread-safe.
 */
final class TemplateProviderClient implements ClientLife.Owner<ProviderConnection>, TemplateIntake.Sink, AutoCloseable {
    private static final int CHECKS_PER_TIMEOUT = 5;

    private final TemplateProviderConfig config;
    private final PoolClock clock;
    private final ErrorHandler errors;
    private final TemplateRelay relay;
    private final AnnouncedTable announced = new AnnouncedTable();
    private final ClientLife<ProviderConnection> lifecycle;

    private String lastReportedProblem = "";

    /** True from a connection's first template until it closes. */
    private volatile boolean connected;

    TemplateProviderClient(TemplateProviderConfig config, PoolClock clock, ErrorHandler errors, TemplateRelay relay) {
        this.config = config;
        this.clock = clock;
        this.errors = errors;
        this.relay = relay;
        InetSocketAddress provider = InetSocketAddress.createUnresolved(config.host(), config.port());
        this.lifecycle = new ClientLife<>(null, config.reconnect(), provider, this);
    }

    BlockSubmitter submitter() {
        return new SolutionSubmitter();
    }

    void start() {
        lifecycle.start();
    }

    private void check() {
        relay.check();
        ProviderConnection connection = lifecycle.link();
        if (relay.takeStuck() && connection != null) {
            connection.end("it keeps lagging behind the node");
        }
    }

    /** Delivers the newest template again. Never blocks. */
    void refresh() {
        lifecycle.onLoop(() -> {
            ProviderConnection connection = lifecycle.link();
            if (connection != null) {
                connection.intake.redeliver();
            }
        });
    }

    @Override
    public ProviderConnection connect(long number, InetSocketAddress server, EventLoop loop) {
        if (number == 1) {
            long checkMs = Math.max(1, config.patience().toMillis() / CHECKS_PER_TIMEOUT);
            var unused = loop.scheduleWithFixedDelay(this::check, checkMs, checkMs, TimeUnit.MILLISECONDS);
        }
        TemplateIntake intake = new TemplateIntake(announced, clock, this);
        return new ProviderConnection(config, number, server, loop, this::closed, intake);
    }

    @Override
    public void stopped() {}

    private void closed(DisconnectReason reason, String detail) {
        connected = false;

        announced.clear();
        lifecycle.closed();
        if (reason != DisconnectReason.CLOSED_BY_CALLER) {
            report(detail);
            relay.onProviderLost(detail);
        }
        lifecycle.closedAnnounced(null);
    }

    /** Reports a problem once, even if it recurs on every reconnect. */
    private void report(String problem) {
        if (!problem.equals(lastReportedProblem)) {
            lastReportedProblem = problem;
            errors.onError(config.name(), new NodeException(config.name() + ": " + problem), false);
        }
    }

    @Override
    public void deliver(BlockTemplate template, boolean reorg) {
        lifecycle.worked();
        lastReportedProblem = "";
        connected = true; // Only now can a block be matched against this connection's templates.
        relay.onProviderTemplate(template, reorg);
    }

    @Override
    public void onRejected(String reason, boolean noWork) {
        report(reason);
        if (noWork) {
            relay.onProviderLost(reason);
        }
    }

    /**
     * Sends SubmitSolution and waits until it has been written to the socket.
     *
     * @throws NodeException if it could not be sent
     */
    private void send(long templateId, BlockHeader header, byte[] coinbase) {
        ProviderConnection connection = lifecycle.link();
        SubmitSolution solution =
                new SubmitSolution(templateId, header.version(), header.time(), header.nonce(), coinbase);
        ChannelFuture writeFuture = connection == null ? null : connection.write(solution);
        if (writeFuture == null) {
            throw new NodeException(config.name() + ": a solution could not be sent: not connected");
        }
        try {
            writeFuture.get(config.replyTimeout().toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new NodeException(config.name() + ": a solution could not be sent: " + e.getCause(), e);
        } catch (TimeoutException e) {
            throw new NodeException(config.name() + ": a solution was not sent within " + config.replyTimeout(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NodeException(config.name() + ": interrupted while a solution was sent", e);
        }
    }

    /** Closes the connection and stops the thread. Idempotent. */
    @Override
    public void close() {
        lifecycle.close();
    }

    /**
     * Submits found blocks to the Template Provider as SubmitSolution, with the header fields and the coinbase from the
     * raw block. The provider already has the template's transactions.
     *
     * <p>The protocol has no acknowledgement, so a sent block is {@code INCONCLUSIVE}, never {@code ACCEPTED}, and the
     * block tracker keeps checking the chain. A block mined on another template, such as one from the node, is {@code
     * REJECTED}: only the node can submit it.
     */
    private final class SolutionSubmitter implements BlockSubmitter {
        private static final Log LOG = Log.of(TemplateProviderClient.class);
        private static final int MAX_COINBASE_BYTES = 0xffff; // The limit of the protocol's B0_64K type.

        @Override
        public String name() {
            return config.name();
        }

        @Override
        public SubmitResult submit(byte[] rawBlock, Hash256 blockHash) {
            BlockHeader header;
            RawTransaction coinbase;
            try {
                header = BlockHeader.parse(rawBlock, 0);
                coinbase = RawTransaction.parse(rawBlock, coinbaseOffset(rawBlock));
            } catch (IllegalArgumentException e) {
                return new SubmitResult(Outcome.REJECTED, "invalid block: " + e.getMessage());
            }
            if (!connected) {
                throw new NodeException(config.name() + " is not connected, or has not sent a template yet");
            }
            OptionalLong template = announced.find(header, coinbase.txid(new Sha256d()));
            if (template.isEmpty() || coinbase.length() > MAX_COINBASE_BYTES) {
                return new SubmitResult(
                        Outcome.REJECTED,
                        "the block matches no recent template of this connection; other nodes can still submit it");
            }
            send(template.getAsLong(), header, coinbase.toBytes());
            LOG.info("Block {} sent to {} as the solution of template {}", blockHash, name(), template.getAsLong());
            return new SubmitResult(
                    Outcome.INCONCLUSIVE, "sent; the Template Distribution protocol has no acknowledgement");
        }

        @Override
        public Optional<String> refusalOf(byte[] rawBlock) {
            throw new NodeException(config.name()
                    + " cannot validate blocks: the Template Distribution protocol has no block proposals");
        }

        private static int coinbaseOffset(byte[] rawBlock) {
            ByteBuffer in =
                    ByteBuffer.wrap(rawBlock).order(ByteOrder.LITTLE_ENDIAN).position(BlockHeader.BYTES);
            try {
                long transactions = CompactSize.read(in);
                if (transactions == 0) {
                    throw new IllegalArgumentException("it has no coinbase");
                }
                return in.position();
            } catch (BufferUnderflowException e) {
                throw new IllegalArgumentException("its transaction count is missing or incomplete", e);
            }
        }
    }
}
