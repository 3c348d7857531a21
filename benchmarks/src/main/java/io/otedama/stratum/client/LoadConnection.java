package io.otedama.stratum.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.otedama.bench.miner.LoadSocket;
import io.otedama.bench.miner.MinerEvents;
import io.otedama.chain.Difficulty;
import io.otedama.stratum.transport.LineDecoder;
import io.otedama.stratum.transport.LineSink;
import java.math.BigDecimal;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One connection of the load generator: the client's protocol and codecs on a socket of its own, without what a generator
 * must not pay for. Submits gather until {@link #flush}; a job that other connections of the loop got too is neither parsed
 * again nor applied before it is needed. Event loop only.
 */
@SuppressWarnings("FutureReturnValueIgnored") // failed writes show as channelInactive
final class LoadConnection extends LoadSocket implements LineSink, ClientProtocol.Wire, ConnectionEvents {
    private static final JsonNode EVERY_HASH = DecimalNode.valueOf(BigDecimal.ONE.movePointLeft(10));

    private final ClientProtocol protocol;
    private final SubmitEncoder encoder;
    private final String quotedUser;
    private final AcceptScanner scanner = new AcceptScanner();
    private final NoticeCache notices;
    private final LineDecoder decoder;
    private long nextId = RequestEncoder.FIRST_SUBMIT;

    private @Nullable JsonNode late;
    private boolean hasJob;

    /**
     * @param number counts the connections of a miner
     * @param notices shared by the connections of the loop
     */
    LoadConnection(
            Channel channel, StratumClientBuilder settings, long number, NoticeCache notices, MinerEvents events) {
        super(channel, events);
        ClientConfig config = settings.check();
        this.notices = notices;
        this.protocol = new ClientProtocol(config, number, this, this);
        this.encoder = new SubmitEncoder(config.user());
        this.quotedUser = TextNode.valueOf(config.user()).toString();
        this.decoder = new LineDecoder(NoticeCache.MAX_LINE_BYTES, 2 * NoticeCache.MAX_LINE_BYTES, notices.line());
    }

    // ---- what the generator asks for

    @Override
    public @Nullable MinerJob job() {
        applyLate();
        return protocol.currentJob();
    }

    @Override
    public long nextId() {
        return nextId;
    }

    @Override
    public long submit(MinerJob job, byte[] extranonce2, int nonce) {
        StratumJob current = (StratumJob) job;
        ByteBuf out = gather(encoder.maxBytes(current, extranonce2));
        encoder.encode(out, nextId, current, extranonce2, current.time(), nonce, 0, protocol.rolling());
        return nextId++;
    }

    @Override
    public long submitUnknownJob() {
        String extranonce2 = "00".repeat(Objects.requireNonNull(job()).extranonceSize());
        return raw("\"mining.submit\",\"params\":[" + quotedUser + ",\"ffffffffff\",\"" + extranonce2
                + "\",\"00000000\",\"00000000\"]}");
    }

    @Override
    public long submitMalformed() {
        return raw("\"mining.submit\",\"params\":[" + quotedUser + ",7]}");
    }

    private long raw(String rest) {
        String line = "{\"id\":" + nextId + ",\"method\":" + rest + "\n";
        ByteBufUtil.writeUtf8(gather(line.length()), line);
        return nextId++;
    }

    // ---- bytes

    @Override
    public void channelActive(ChannelHandlerContext context) {
        protocol.start();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (decoder.feed((ByteBuf) message, this) != LineDecoder.Outcome.OK) {
            close("a line of the server is longer than " + NoticeCache.MAX_LINE_BYTES + " bytes");
        }
    }

    @Override
    protected void release() {
        decoder.release();
    }

    @Override
    public void onLine(byte[] line, int length) {
        ByteBuf text = notices.text(length);
        long accepted = scanner.scan(text);
        if (accepted >= RequestEncoder.FIRST_SUBMIT) {
            events.onReply(accepted, 0, "");
            return;
        }
        try {
            if (notices.isRepeated(length)) {
                onNotice();
            } else {
                onMessage(notices.parse(length));
            }
        } catch (ProtocolException e) {
            close("not understood: " + e.getMessage());
        }
    }

    private void onMessage(JsonNode message) {
        if (notices.keepIfNotice(message)) {
            onNotice();
            return;
        }
        long id = Fields.requestId(message.path("id"));
        if (message.path("method").isTextual() || id < RequestEncoder.FIRST_SUBMIT) {
            applyLate();
            readNegative(message);
            protocol.onMessage(message, id);
            return;
        }
        Refusal refusal = Refusal.read(message);
        events.onReply(id, refusal == null ? 0 : refusal.code(), refusal == null ? "" : refusal.message());
    }

    /** ckpool has no difficulty between 0 and 1. At -1, to which it can be set, it accepts every hash. */
    private static void readNegative(JsonNode message) {
        if ("mining.set_difficulty".equals(message.path("method").textValue())
                && message.path("params") instanceof ArrayNode params
                && params.path(0).asDouble() < 0) {
            params.set(0, EVERY_HASH);
        }
    }

    /** The job is only noted: who has thousands of connections applies it when a share needs it. */
    private void onNotice() {
        late = notices.message();
        if (!protocol.isReady()) {
            applyLate();
        }
        hasJob = true;
        events.onNotice(notices.previousBlock());
    }

    private void applyLate() {
        JsonNode notice = late;
        if (notice != null) {
            late = null;
            protocol.onMessage(notice, 0);
        }
    }

    @Override
    public boolean hasJob() {
        return hasJob;
    }

    // ---- protocol

    @Override
    public void send(String line) {
        channel.writeAndFlush(ByteBufUtil.writeUtf8(channel.alloc(), line), channel.voidPromise());
    }

    @Override
    public void refused(String detail) {
        close("refused: " + detail);
    }

    @Override
    public void reconnect(JsonNode params) {
        close("the server asked to reconnect");
    }

    @Override
    public void ready(ClientSession session) {
        events.onReady();
    }

    @Override
    public void active() {}

    @Override
    public void job(StratumJob job) {}

    @Override
    public void difficulty(Difficulty difficulty) {}

    @Override
    public void versionMask(int mask) {}

    @Override
    public void message(String text) {}

    @Override
    public void error(ProtocolException error) {}

    @Override
    public void closed(DisconnectReason why, String detail, @Nullable Redirect redirect) {}
}
