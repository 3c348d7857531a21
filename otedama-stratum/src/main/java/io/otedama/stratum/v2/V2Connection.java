package io.otedama.stratum.v2;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.otedama.internal.Log;
import io.otedama.job.CustomJobs;
import io.otedama.job.DeclaredBlocks;
import io.otedama.memory.Client;
import io.otedama.security.GuardedWorker;
import io.otedama.security.Misbehaviour;
import io.otedama.session.PortDifficulty;
import io.otedama.spi.FirmwareTable;
import io.otedama.stratum.loop.LoopConnection;
import io.otedama.stratum.loop.LoopJob;
import io.otedama.stratum.v2.frame.FrameCipher;
import io.otedama.stratum.v2.frame.FrameDecoder;
import io.otedama.stratum.v2.frame.FrameException;
import io.otedama.stratum.v2.frame.FrameHeader;
import io.otedama.stratum.v2.frame.FrameSink;
import io.otedama.stratum.v2.message.CommonMessages.Reconnect;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnection;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionError;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.message.ErrorCodes;
import io.otedama.stratum.v2.message.ExtensionMessages;
import io.otedama.stratum.v2.message.ExtensionMessages.RequestExtensions;
import io.otedama.stratum.v2.message.ExtensionMessages.RequestExtensionsError;
import io.otedama.stratum.v2.message.ExtensionMessages.RequestExtensionsSuccess;
import io.otedama.stratum.v2.message.MessageReader;
import io.otedama.stratum.v2.message.MessageType;
import io.otedama.stratum.v2.message.Protocol;
import io.otedama.stratum.v2.message.SetupFlags;
import io.otedama.stratum.v2.message.WorkerNameDecoder;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The server side of one Stratum V2 connection after the handshake: decodes frames and passes them to its
 * {@link Dialog}. Confined to the event loop.
 *
 * <pre>
 *   read -&gt; FrameDecoder -&gt; onFrame -&gt; SetupDialog, then MiningDialog
 * </pre>
 */
final class V2Connection extends LoopConnection<LoopJob> implements FrameSink {
    private static final Log LOG = Log.of(V2Connection.class);

    /** Visiting this many channels takes about as long as an ordinary message. */
    private static final int CHANNELS_PER_MESSAGE = 16;

    final V2Loop loop;
    final V2Outbound out;

    /** The difficulty settings of this connection's port. */
    final PortDifficulty port;

    final ChannelTable channels;
    final ChannelShares shares;
    final ChannelJobs jobs;

    /** Null until the miner sets its first custom job. */
    @Nullable
    CustomJobTable customJobTable;

    /** The job declaration connection of the latest custom job, which has no shares of its own; null if there is none. */
    @Nullable
    Client declarer;

    private final FrameDecoder decoder;
    private final MessageReader reader = new MessageReader();
    private Dialog dialog;
    private boolean awaitingFirstMessage;
    private String userAgent = "";

    /** Whether the client is this project's. The edge proxy names its miner's device, but reads the frames itself. */
    boolean isOwnClient;

    V2Connection(
            V2Loop loop, Channel channel, InetAddress address, PortDifficulty port, FrameCipher in, V2Outbound out) {
        super(loop, channel, address, out);

        this.port = port;
        this.loop = loop;
        this.out = out;
        this.decoder = new FrameDecoder(in, Sv2Settings.MAX_PAYLOAD_BYTES, loop.buffers, this);
        this.channels = new ChannelTable(loop.shared.settings().maxChannels());
        this.shares = new ChannelShares(this);
        this.jobs = new ChannelJobs(loop, out, channels);

        this.awaitingFirstMessage = in.overheadBytes() > 0; // Only an encrypted connection has cost a handshake.
        this.dialog = new SetupDialog();
    }

    /** Runs a task on the event loop and flushes its output, unless the connection is closing. Thread-safe. */
    void runOnLoop(Runnable task) {
        loop.execute(() -> {
            if (!isClosing()) {
                loop.beginTurn();
                task.run();
                flushAndResume();
            }
        });
    }

    /** Returns the channel with this ID, or the channels of the group with this ID, whose scan counts against the rate limit. */
    List<MiningChannel> resolve(long channelId) {
        if (ChannelTable.isGroup(channelId)) {
            countExtraMessages(channels.size() / CHANNELS_PER_MESSAGE);
        }
        return channels.resolve(channelId);
    }

    // ---- reading

    @Override
    protected void decode(@Nullable ByteBuf bytes) {
        if (bytes == null) {
            decoder.resume();
        } else {
            decoder.feed(bytes);
        }
    }

    @Override
    public void onFrame(int extensionType, int messageType, byte[] payload, int offset, int length) {
        countMessage();
        awaitingFirstMessage = false;
        if (hasBacklog() && !mayOvertake(extensionType, messageType, payload, offset, length)) {
            byte[] copy = Arrays.copyOfRange(payload, offset, offset + length);
            inTurn(length, () -> handle(extensionType, messageType, copy, 0, length));
        } else {
            handle(extensionType, messageType, payload, offset, length);
        }
    }

    private boolean mayOvertake(int extensionType, int messageType, byte[] payload, int offset, int length) {
        try {
            return dialog.mayOvertake(
                    reader.wrap(MessageType.require(extensionType, messageType), payload, offset, length));
        } catch (FrameException reportedInTurn) {
            return false;
        }
    }

    private void handle(int extensionType, int messageType, byte[] payload, int offset, int length) {
        int extension = FrameHeader.extensionId(extensionType);
        if (extension != FrameHeader.CORE && extension != ExtensionMessages.ID) {
            return; // The specification says to discard messages of an extension that was not negotiated.
        }
        try {
            MessageType type = MessageType.require(extensionType, messageType);
            reader.wrap(type, payload, offset, length);
            if (extension == ExtensionMessages.ID) {
                respondToExtensionRequest();
            } else if (!dialog.onMessage(reader)) {
                strike("this server does not accept " + type.title() + " messages");
            }
        } catch (FrameException e) {
            strike(String.valueOf(e.getMessage()));
        }
    }

    /** Responds to RequestExtensions. Only worker names are supported, and no extension is required. */
    private void respondToExtensionRequest() throws FrameException {
        if (reader.type() == MessageType.REQUEST_EXTENSIONS) {
            RequestExtensions request = reader.read(RequestExtensions.class);
            int[] requested = request.requestedExtensions();
            if (IntStream.of(requested).anyMatch(id -> id == WorkerNameDecoder.EXTENSION)
                    && dialog.enableWorkerNames()) {
                out.send(new RequestExtensionsSuccess(request.requestId(), new int[] {WorkerNameDecoder.EXTENSION}));
                return;
            }
            out.send(
                    requested.length == 0
                            ? new RequestExtensionsSuccess(request.requestId(), requested)
                            : new RequestExtensionsError(request.requestId(), requested, new int[0]));
        }
    }

    @Override
    public void onFrameError(FrameException error) {
        loop.context().metrics().malformed.increment();
        guard().logRejection("invalid Stratum V2 frame: " + error.getMessage());
        // Garbage sent in place of a handshake is detected only at the first frame.
        guard().reportMisbehaviour(isStarted() ? Misbehaviour.MALFORMED : Misbehaviour.FAILED_HANDSHAKE);
        drop();
    }

    private void strike(String problem) {
        LOG.debug("invalid Stratum V2 message: {}", problem);
        guard().strike();
        if (!isStarted()) {
            guard().logRejection("invalid Stratum V2 message: " + problem);
            drop();
        }
    }

    @Override
    protected boolean hasRoom() {
        return dialog.isReady();
    }

    /**
     * Penalizes a peer that disconnects right after the handshake response, because it has wasted the handshake's CPU
     * time.
     */
    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        if (awaitingFirstMessage && !isClosing()) {
            guard().logRejection("the peer left after the Noise handshake; check its authority key and its clock");
            loop.context().guard().onMisbehaviour(address(), null, Misbehaviour.ABANDONED_HANDSHAKE);
        }
        ctx.fireChannelInactive();
    }

    // ---- the engine

    /**
     * Returns true after SetupConnection, because a proxy opens its first channel only when its first miner connects.
     */
    @Override
    protected boolean isStarted() {
        return !(dialog instanceof SetupDialog);
    }

    /** Delegates to the dialog. The protocol has no ping, and a slow miner may send nothing for hours. */
    @Override
    protected boolean mayBeIdle() {
        return dialog.mayBeIdle();
    }

    @Override
    protected void tickSessions() {
        for (MiningChannel channel : channels.all()) {
            channel.session().onTick();
        }
    }

    @Override
    protected void tick(long nowNs) {
        dialog.tick(nowNs);
        shares.tick(nowNs);
        flushAndResume();
    }

    /** Called after one channel's verdicts have been delivered; those of other channels may follow immediately. */
    void onVerdictsDelivered() {
        flushAndResume();
    }

    // ---- writing

    @Override
    protected boolean offer(LoopJob job) {
        if (job.isNewBlock()) {
            shares.acknowledgeAll(); // This acknowledges the share of the miner that found the block.
        }
        boolean channelsClosed = dialog.closeIncompatibleChannels(job);
        boolean written = super.offer(job);
        // A deferred custom job must follow the target that its shares have to meet.
        boolean customJobHandled = dialog.onNewJob();
        return channelsClosed || written || customJobHandled;
    }

    @Override
    protected boolean wants(LoopJob job) {
        return jobs.isWanted(job);
    }

    /** Ignores {@code newBlock}, because each channel tracks its own previous block. */
    @Override
    protected void writeJob(LoopJob job, boolean newBlock) {
        jobs.send(job);
    }

    @Override
    protected void sendKeepAlive() {
        jobs.sendKeepAlive();
    }

    @Override
    protected void reconnect(@Nullable GuardedWorker culprit) {
        if (handlesReconnect()) {
            out.send(new Reconnect("", 0));
        } else if (culprit != null) {
            dialog.closeChannelsOf(culprit);
        } else {
            writeFinalMessages();
            drop();
        }
    }

    /**
     * Returns whether the client supports Reconnect; the reference implementation's clients abort on it. A session is
     * preferred as the source, because it also knows the operator's firmware table entries.
     */
    private boolean handlesReconnect() {
        return channels.isEmpty()
                ? FirmwareTable.sizesOnly().of(userAgent).reconnectsWhenAsked()
                : channels.first().session().reconnectsWhenAsked();
    }

    @Override
    protected void renewJob(@Nullable GuardedWorker culprit) {
        for (MiningChannel channel : channels.all()) {
            if (culprit == null || channel.guarded().equals(culprit)) {
                channel.session().requestJob();
            }
        }
    }

    @Override
    protected void expel(GuardedWorker culprit) {
        dialog.expel(culprit);
    }

    @Override
    protected long heldBytes() {
        return (long) decoder.heldBytes() + dialog.heldBytes();
    }

    @Override
    protected boolean hasPartialMessage() {
        return decoder.hasPartialFrame();
    }

    @Override
    protected void writeFinalMessages() {
        shares.acknowledgeAll();
    }

    @Override
    protected void release() {
        dialog.closeAll();
        decoder.close();
        if (customJobTable != null) {
            customJobTable.close();
        }
    }

    /**
     * Expects SetupConnection as the first message, responds to it, and hands over to the dialog of the requested
     * subprotocol.
     */
    private final class SetupDialog implements Dialog {
        private final boolean versionRolling = loop.context().ingress().allowsVersionRolling();
        private final @Nullable CustomJobs customJobs = loop.customJobs();

        @Override
        public boolean mayBeIdle() {
            return false;
        }

        @Override
        public boolean onMessage(MessageReader message) throws FrameException {
            if (message.type() != MessageType.SETUP_CONNECTION) {
                throw new FrameException(message.type().title() + " came before SetupConnection");
            }
            SetupConnection setup = message.read(SetupConnection.class);
            userAgent = setup.vendor() + "/" + setup.hardwareVersion();
            isOwnClient = setup.firmware().startsWith("otedama/");

            if (setup.minVersion() > Protocol.VERSION || setup.maxVersion() < Protocol.VERSION) {
                reject(0, ErrorCodes.PROTOCOL_VERSION_MISMATCH);
            } else if (setup.protocol() == Protocol.MINING) {
                setUpMining(setup);
            } else if (setup.protocol() == Protocol.JOB_DECLARATION && customJobs != null) {
                setUpJobDeclaration(setup.flags(), customJobs);
            } else {
                reject(0, ErrorCodes.UNSUPPORTED_PROTOCOL);
            }
            return true;
        }

        /**
         * Rejects the setup if a requested flag is unsupported. The error lists all unsupported flags, requested or
         * not, so that the client knows which to omit.
         */
        private boolean checkFlags(long requested, long defined, long supported) {
            boolean allSupported = (requested & ~supported) == 0;
            if (!allSupported) {
                reject((requested | defined) & ~supported, ErrorCodes.UNSUPPORTED_FEATURE_FLAGS);
            }
            return allSupported;
        }

        private void setUpMining(SetupConnection setup) {
            long flags = setup.flags();
            long supported = SetupFlags.REQUIRES_STANDARD_JOBS
                    | (versionRolling ? SetupFlags.REQUIRES_VERSION_ROLLING : 0)
                    | (customJobs == null ? 0 : SetupFlags.REQUIRES_WORK_SELECTION);
            if (!checkFlags(flags, SetupFlags.ALL_MINING_FLAGS, supported)) {
                return;
            }
            boolean selectsWork = (flags & SetupFlags.REQUIRES_WORK_SELECTION) != 0;
            out.send(new SetupConnectionSuccess(
                    Protocol.VERSION,
                    (versionRolling ? 0 : SetupFlags.REQUIRES_FIXED_VERSION)
                            | (selectsWork ? SetupFlags.REQUIRES_EXTENDED_CHANNELS : 0)));
            jobs.standardJobsOnly = (flags & SetupFlags.REQUIRES_STANDARD_JOBS) != 0;
            dialog = new MiningDialog(V2Connection.this, userAgent, selectsWork);
        }

        /**
         * Sets up job declaration. Without a node to validate transactions, only coinbase-only mode is available, and
         * it allows no flags.
         */
        private void setUpJobDeclaration(long flags, CustomJobs custom) {
            DeclaredBlocks blocks = custom.declaredBlocks();
            if (!checkFlags(flags, SetupFlags.DECLARE_TX_DATA, blocks == null ? 0 : SetupFlags.DECLARE_TX_DATA)) {
                return;
            }
            out.send(new SetupConnectionSuccess(Protocol.VERSION, 0));
            if (flags == 0 || blocks == null) {
                dialog = new DeclarationDialog(V2Connection.this, custom);
            } else {
                decoder.maxPayloadBytes(FullTemplateDialog.MAX_PAYLOAD_BYTES);
                dialog = new FullTemplateDialog(V2Connection.this, custom, blocks);
            }
        }

        private void reject(long flags, String code) {
            guard().logRejection("SetupConnection failed with " + code);
            out.send(new SetupConnectionError(flags, code));
            drop();
        }
    }
}
