package io.otedama.stratum.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufInputStream;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.LineBasedFrameDecoder;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import io.otedama.chain.Difficulty;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.chain.Work;
import io.otedama.stratum.v1.ErrorResponse;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.security.cert.CertificateException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * One connection of a {@link StratumClient}: the handshake, the current job and difficulty, and the pending submits.
 * Confined to the event loop, except for {@link #submit}, {@link #sendRaw}, {@link #outstanding} and
 * {@link #currentJob}.
 *
 * <pre>
 *   on connect            configure, subscribe; also authorize if the handshake is pipelined
 *   subscribe response    (extranonce.subscribe) (suggest_difficulty) authorize
 *   both responses        ready; a difficulty and a job that arrived early are delivered now
 *
 *   set_difficulty, set_extranonce   apply from the next notify
 *   set_version_mask                 applies at once: the current job is replaced by one with the new mask
 * </pre>
 *
 * The response to {@code mining.configure} is processed whenever it arrives and is never waited for, because some
 * old servers do not send one.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write closes the connection, which is reported.
final class ClientConnection extends ClientLink {
    /** How long a rejected login without a reason waits for the {@code client.show_message} that may explain it. */
    private static final long EXPLANATION_WAIT_MS = 500;

    private final ClientConfig config;
    private final StratumClient client;
    private final PendingSubmits pending;
    private final SubmitEncoder encoder;
    private final AcceptScanner scanner = new AcceptScanner();
    private @Nullable Redirect redirect;
    private @Nullable ExtranonceSpace extranonce;
    private @Nullable SslHandler tlsHandler;
    private @Nullable String loginRejection;
    private String lastMessage = "";

    private @Nullable JobNotice earlyNotice;
    private ShareTarget shareTarget;
    private boolean hasDifficulty;
    private boolean subscribed;
    private boolean authorized;
    private boolean ready;

    /** True once version rolling has been negotiated, after which every submit has a sixth parameter. */
    private volatile boolean versionRolling;

    private int versionMask;
    private volatile @Nullable StratumJob currentJob;

    ClientConnection(ClientConfig config, long number, InetSocketAddress server, EventLoop loop, StratumClient client) {
        super(number, server, config.localAddress, loop, config.timeouts);
        this.config = config;
        this.client = client;
        this.shareTarget = ShareTarget.of(Difficulty.ONE, config.shareMultiplier);
        this.pending = new PendingSubmits(config.maxOutstanding, RequestEncoder.FIRST_SUBMIT);
        this.encoder = new SubmitEncoder(config.user);
    }

    @Nullable
    StratumJob currentJob() {
        return currentJob;
    }

    int outstanding() {
        return pending.size();
    }

    @Override
    protected void prepare(ChannelPipeline pipeline) {
        if (config.tls != null) {
            tlsHandler = newTlsHandler(config.tls);
            pipeline.addLast(tlsHandler);
        }
        pipeline.addLast(new LineBasedFrameDecoder(config.maxLineBytes, true, true), new LineHandler());
    }

    private SslHandler newTlsHandler(SSLContext tls) {
        SSLEngine engine = tls.createSSLEngine(server().getHostString(), server().getPort());
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS"); // Enables host name verification.
        engine.setSSLParameters(parameters);
        return new SslHandler(engine);
    }

    @Override
    protected void active() {
        client.life().active();
        if (config.versionMask != 0 || config.minimumDifficulty != null) {
            send(RequestEncoder.configure(config.versionMask, config.minimumDifficulty));
        }
        send(RequestEncoder.subscribe(config.userAgent));
        if (config.pipelinedHandshake) {
            sendAuthorize();
        }
    }

    @Override
    protected boolean isUsable() {
        return ready;
    }

    @Override
    protected String awaited() {
        return "subscribe and authorize";
    }

    @Override
    protected void sweep(long nowNs) {
        pending.expire(nowNs);
    }

    /** Encodes and sends one submit. The listener is called exactly once. Thread-safe. */
    void submit(
            long token,
            StratumJob job,
            byte[] extranonce2,
            int time,
            int nonce,
            int versionBits,
            SubmitListener listener) {
        Channel activeChannel = channel();
        long id = activeChannel == null ? -1 : pending.add(token, listener, replyDeadlineNs());
        if (activeChannel == null || id < 0) {
            listener.onReply(token, SubmitOutcome.NOT_SENT, 0, "no connection, or too many submits outstanding");
            return;
        }
        ByteBuf line = activeChannel.alloc().buffer(encoder.maxBytes(job, extranonce2));
        encoder.encode(line, id, job, extranonce2, time, nonce, versionBits, versionRolling);
        activeChannel.writeAndFlush(line, activeChannel.voidPromise());
    }

    /** Sends raw bytes. Returns false if there is no connection or its send buffer is full. Thread-safe. */
    boolean sendRaw(byte[] bytes) {
        Channel activeChannel = channel();
        if (activeChannel == null || !activeChannel.isActive() || !activeChannel.isWritable()) {
            return false;
        }
        activeChannel.writeAndFlush(Unpooled.copiedBuffer(bytes), activeChannel.voidPromise());
        return true;
    }

    private void send(String line) {
        Channel activeChannel = channel();
        if (activeChannel != null) {
            activeChannel.writeAndFlush(
                    ByteBufUtil.writeUtf8(activeChannel.alloc(), line), activeChannel.voidPromise());
        }
    }

    /**
     * Responds to a server request, unless the send buffer is full: a server that sends requests but never reads would
     * otherwise exhaust memory.
     */
    private void respond(JsonNode id, @Nullable String result) {
        Channel activeChannel = channel();
        if (activeChannel != null && activeChannel.isWritable()) {
            send(RequestEncoder.response(id, result));
        }
    }

    private void reconnect(JsonNode params) {
        redirect = Redirect.read(params, server());
        end(DisconnectReason.RECONNECT_REQUESTED, redirect.describe());
    }

    private void onMessage(JsonNode message) {
        if (!message.isObject()) {
            throw new ProtocolException("a message must be a JSON object");
        }
        long id = Fields.requestId(message.path("id"));
        JsonNode method = message.path("method");
        if (method.isTextual()) {
            onServerCall(method.textValue(), message);
        } else if (id < RequestEncoder.FIRST_SUBMIT) {
            onReply((int) id, message);
        } else {
            onSubmitResponse(id, ErrorResponse.read(message));
        }
    }

    private void onSubmitResponse(long id, @Nullable ErrorResponse rejection) {
        if (rejection == null) {
            pending.complete(id, SubmitOutcome.ACCEPTED, 0, "");
        } else {
            pending.complete(id, SubmitOutcome.REJECTED, rejection.code(), rejection.message());
        }
    }

    private static JsonNode parse(ByteBuf line) {
        try (InputStream in = new ByteBufInputStream(line)) {
            return Fields.JSON.readTree(in);
        } catch (JsonProcessingException e) {
            throw new ProtocolException("not JSON: " + e.getOriginalMessage(), e);
        } catch (IOException | NumberFormatException e) {
            // Jackson throws NumberFormatException for an exponent beyond 32 bits.
            throw new ProtocolException("cannot read a message from the server: " + e.getMessage(), e);
        }
    }

    private void fail(ProtocolException error) {
        if (!isEnded()) {
            client.notifyListeners(listener -> listener.onError(error));
            end(DisconnectReason.PROTOCOL_ERROR, String.valueOf(error.getMessage()));
        }
    }

    @Override
    protected void failed(Throwable cause) {
        if (cause instanceof TooLongFrameException) {
            fail(new ProtocolException("a line exceeds " + config.maxLineBytes + " bytes", cause));
        } else if (cause.getCause() instanceof SSLHandshakeException handshake
                && handshake.getCause() instanceof CertificateException certificateError) {
            end(
                    DisconnectReason.UNTRUSTED,
                    "its certificate is not trusted: "
                            + rootCause(certificateError).getMessage());
        } else if (cause.getCause() instanceof NotSslRecordException) { // Its message is a hex dump, so it is replaced.
            end(DisconnectReason.CLOSED_BY_SERVER, "the server responded without TLS");
        } else {
            super.failed(cause);
        }
    }

    private static Throwable rootCause(Throwable failure) {
        Throwable cause = failure.getCause();
        return cause == null ? failure : rootCause(cause);
    }

    @Override
    protected void closed(DisconnectReason reason, String detail) {
        pending.close(detail);
        boolean dropped = reason == DisconnectReason.CLOSED_BY_SERVER || reason == DisconnectReason.HANDSHAKE_TIMEOUT;
        if (loginRejection != null && reason != DisconnectReason.CLOSED_BY_CALLER && redirect == null) {
            String explanation = lastMessage.isEmpty() ? "" : " (the server's message: " + lastMessage + ")";
            client.onClosed(DisconnectReason.REFUSED, loginRejection + explanation, null);
        } else if (dropped
                && tlsHandler != null
                && !tlsHandler.handshakeFuture().isSuccess()) {
            client.onClosed(DisconnectReason.TLS_FAILED, "TLS handshake: " + detail, null);
        } else {
            client.onClosed(reason, detail, redirect);
        }
    }

    // ---- server messages

    private void onServerCall(String method, JsonNode message) {
        JsonNode params = message.path("params");
        JsonNode id = message.path("id");
        boolean expectsResponse = !id.isMissingNode() && !id.isNull();
        switch (method) {
            case "mining.notify" -> onNotify(JobNotice.read(params));
            case "mining.set_difficulty" ->
                updateShareTarget(ShareTarget.of(Fields.difficulty(params.path(0)), config.shareMultiplier));
            case "mining.set_target" -> onTarget(params.path(0));
            case "mining.set_extranonce" -> extranonce = readExtranonce(params.path(0), params.path(1));
            case "mining.set_version_mask" -> onVersionMask(Fields.hexInt(params.path(0), "mining.set_version_mask"));
            case "client.reconnect" -> reconnect(params);
            case "client.show_message" -> onShowMessage(params.path(0).asText(""));
            case "client.get_version" -> respond(id, config.userAgent);
            case "mining.ping" -> respond(id, "pong");
            case "pong", "mining.pong" -> {}
            default -> {
                if (expectsResponse) {
                    respond(id, null);
                }
            }
        }
    }

    private void onShowMessage(String text) {
        lastMessage = text;
        client.notifyListeners(listener -> listener.onMessage(text));
        if (loginRejection != null) {
            end(DisconnectReason.REFUSED, loginRejection);
        }
    }

    /**
     * Handles a rejected login. Some pools respond with a bare {@code false}, and give the reason in a message before
     * or after it.
     */
    private void onLoginRejected(String method, ErrorResponse rejection) {
        if (loginRejection != null) {
            return;
        }
        String reason = (method + ": " + rejection.code() + " " + rejection.message()).strip();
        loginRejection = reason;
        Channel activeChannel = channel();
        if (activeChannel != null && rejection.message().isEmpty() && lastMessage.isEmpty()) {
            activeChannel
                    .eventLoop()
                    .schedule(() -> end(DisconnectReason.REFUSED, reason), EXPLANATION_WAIT_MS, TimeUnit.MILLISECONDS);
        } else {
            end(DisconnectReason.REFUSED, reason);
        }
    }

    private void onReply(int id, JsonNode message) {
        switch (id) {
            case RequestEncoder.CONFIGURE -> onConfigured(message.path("result"));
            case RequestEncoder.SUBSCRIBE -> onSubscribed(message);
            case RequestEncoder.AUTHORIZE -> onAuthorized(message);
            default -> {} // The responses to suggest_difficulty and extranonce.subscribe have no effect.
        }
    }

    private void onConfigured(JsonNode result) {
        if (config.versionMask == 0 || !result.path("version-rolling").asBoolean(false)) {
            return;
        }
        JsonNode mask = result.path("version-rolling.mask");
        versionRolling = true;
        onVersionMask(mask.isMissingNode() ? config.versionMask : Fields.hexInt(mask, "version-rolling.mask"));
    }

    private void onSubscribed(JsonNode reply) {
        ErrorResponse rejection = ErrorResponse.read(reply);
        if (rejection != null) {
            onLoginRejected("mining.subscribe", rejection);
            return;
        }
        JsonNode result = reply.path("result");
        extranonce = readExtranonce(result.path(1), result.path(2));
        subscribed = true;
        if (!config.pipelinedHandshake) {
            sendAuthorize();
        }
        becomeReady();
    }

    private void onAuthorized(JsonNode reply) {
        ErrorResponse rejection = ErrorResponse.read(reply);
        if (rejection != null) {
            onLoginRejected("mining.authorize", rejection);
            return;
        }
        authorized = true;
        becomeReady();
    }

    private void sendAuthorize() {
        if (config.extranonceSubscription) {
            send(RequestEncoder.extranonceSubscribe());
        }
        Difficulty suggested = client.suggestedDifficulty();
        if (suggested != null) {
            send(RequestEncoder.suggestDifficulty(suggested));
        }
        send(RequestEncoder.authorize(config.user, config.password));
    }

    private void becomeReady() {
        ExtranonceSpace space = extranonce;
        if (ready || loginRejection != null || !subscribed || !authorized || space == null) {
            return;
        }
        ready = true;
        if (currentJob == null && earlyNotice != null) {
            currentJob = new StratumJob(number(), earlyNotice, space, shareTarget, versionMask);
        }
        earlyNotice = null;
        client.onReady(new ClientSession(number(), space, versionMask));
        if (hasDifficulty) {
            updateShareTarget(shareTarget);
        }
        StratumJob job = currentJob;
        if (job != null) {
            client.onJob(job);
        }
    }

    private void onNotify(JobNotice notice) {
        if (extranonce == null) {
            earlyNotice = notice;
            return;
        }
        StratumJob job = new StratumJob(number(), notice, extranonce, shareTarget, versionMask);
        currentJob = job;
        if (ready) {
            client.onJob(job);
        }
    }

    private void onTarget(JsonNode hex) {
        try {
            Target target = Target.ofHex(hex.asText());
            Difficulty rounded = Difficulty.ofTarget(target, config.shareMultiplier);
            updateShareTarget(new ShareTarget(rounded, target, Work.of(target)));
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new ProtocolException("mining.set_target needs 64 hex digits", e);
        }
    }

    private void updateShareTarget(ShareTarget next) {
        shareTarget = next;
        hasDifficulty = true;
        if (ready) {
            client.notifyListeners(listener -> listener.onDifficulty(next.difficulty()));
        }
    }

    private void onVersionMask(int offered) {
        if (config.versionMask == 0) {
            return;
        }
        versionRolling = true;
        versionMask = offered & config.versionMask;
        StratumJob job = currentJob;
        currentJob = job == null ? null : job.withVersionMask(versionMask);
        if (ready) {
            client.onVersionMask(versionMask);
        }
    }

    private static ExtranonceSpace readExtranonce(JsonNode extranonce1, JsonNode size) {
        try {
            int bytes = Math.toIntExact(Fields.integer(size, "extranonce2 size"));
            if (!extranonce1.isTextual()) {
                throw new ProtocolException("extranonce1 must be a hex string");
            }
            return new ExtranonceSpace(extranonce1.textValue(), bytes);
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new ProtocolException("extranonce: " + e.getMessage(), e);
        }
    }

    /** Receives the lines that the server sends. */
    private final class LineHandler extends SimpleChannelInboundHandler<ByteBuf> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf line) {
            if (isEnded() || !line.isReadable()) {
                return;
            }
            heard();
            long acceptedId = scanner.scan(line);
            if (acceptedId >= RequestEncoder.FIRST_SUBMIT) {
                pending.complete(acceptedId, SubmitOutcome.ACCEPTED, 0, "");
                return;
            }
            try {
                onMessage(parse(line));
            } catch (ProtocolException e) {
                fail(e);
            }
        }
    }
}
