package io.otedama.bench.miner;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Target;
import io.otedama.stratum.client.ExtranonceSpace;
import io.otedama.stratum.client.SubmitReply;
import io.otedama.stratum.transport.LineDecoder;
import io.otedama.stratum.transport.LineSink;
import io.otedama.stratum.v1.ErrorResponse;
import io.otedama.stratum.v1.NotifyEncoder;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A simulated miner's Stratum V1 connection. It sends the whole handshake at once, then receives jobs and sends
 * submits. Confined to the event loop.
 */
final class V1Socket extends MinerSocket implements LineSink {
    private static final int MAX_LINE_BYTES = 1 << 16;
    private static final int SUBSCRIBE = 2;
    private static final int SUGGEST = 4;
    private static final int AUTHORIZE = 5;

    /** Added to the ID of each submit, because the IDs up to this one are reserved for the handshake. */
    private static final int HANDSHAKE_IDS = 15;

    private static final HexFormat HEX = HexFormat.of();
    private static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);
    private static final ThreadLocal<LineCache> LINE_CACHE = ThreadLocal.withInitial(LineCache::new);

    private final LineCache cache = LINE_CACHE.get();
    private final LineDecoder decoder = new LineDecoder(MAX_LINE_BYTES, 2 * MAX_LINE_BYTES, cache.line);
    private final String user = quoted(miner.settings.userOf(miner.number));

    private Target target = targetOf(Difficulty.ONE);
    private byte[] extranonce1 = {};
    private int extranonce2Size;
    private int pendingHandshakeResponses = 2;
    private @Nullable Notify notify;

    /**
     * A parsed {@code mining.notify}.
     *
     * @param id the job ID as it is written in a submit
     */
    private record Notify(String id, AssignedJob.SharedFields notice, AssignedJob.Tip tip) {}

    V1Socket(Channel channel, Miner miner) {
        super(channel, miner);
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        request(SUBSCRIBE, "mining.subscribe", quoted(AGENT + "/" + VERSION));
        if (miner.settings.difficulty() != null) {
            request(
                    SUGGEST,
                    "mining.suggest_difficulty",
                    miner.settings.difficulty().toString());
        }
        request(AUTHORIZE, "mining.authorize", user + "," + quoted(miner.settings.password()));
    }

    private void request(int id, String method, String parameters) {
        send("{\"id\":" + id + ",\"method\":\"" + method + "\",\"params\":[" + parameters + "]}\n");
    }

    private void send(String line) {
        ByteBufUtil.writeUtf8(writeBuffer(), line);
        flush();
    }

    private static String quoted(String text) {
        return TextNode.valueOf(text).toString();
    }

    @Override
    void submit(long id, ShareKind kind, byte[] extranonce2, int nonce) {
        Notify job = Objects.requireNonNull(notify);
        StringBuilder line = cache.submit;
        line.setLength(0);
        line.append("{\"id\":").append(HANDSHAKE_IDS + id).append(",\"method\":\"mining.submit\",\"params\":[");
        line.append(user).append(',');
        if (kind == ShareKind.MALFORMED) {
            line.append("7]}\n");
        } else {
            line.append(kind == ShareKind.STALE ? "\"ffffffffff\"" : job.id).append(",\"");
            HEX.formatHex(line, extranonce2).append("\",\"").append(HEX.toHexDigits(job.tip.time()));
            line.append("\",\"").append(HEX.toHexDigits(nonce)).append("\"]}\n");
        }
        writeBuffer().writeBytes(line.toString().getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (decoder.feed((ByteBuf) message, this) != LineDecoder.Outcome.OK) {
            close("the server sent a line that is longer than " + MAX_LINE_BYTES + " bytes");
        }
    }

    @Override
    void release() {
        decoder.release();
    }

    @Override
    public void onLine(byte[] line, int length) {
        long accepted = cache.acceptedId(length);
        if (accepted > HANDSHAKE_IDS) {
            miner.onReply(accepted - HANDSHAKE_IDS, 0, "");
        } else if (Arrays.equals(line, 0, length, cache.notifyLine, 0, cache.notifyLine.length)) {
            notify = cache.notify;
            offerJob();
        } else {
            try {
                onMessage(JSON.readTree(line, 0, length), length);
            } catch (IOException | IllegalArgumentException e) {
                close("not understood: the server sent an invalid message: " + e.getMessage());
            }
        }
    }

    private void onMessage(JsonNode message, int length) {
        JsonNode params = message.path("params");
        JsonNode id = message.path("id");
        switch (message.path("method").asText("")) {
            case "" -> onResponse(id.asLong(), message, length);
            case "mining.notify" -> {
                notify = readNotify(params);
                cache.notify = notify;
                cache.notifyLine = Arrays.copyOf(cache.line, length);
                offerJob();
            }
            // ckpool has no difficulty between 0 and 1. At -1, to which it can be set, it accepts every hash.
            case "mining.set_difficulty" ->
                target = params.path(0).asDouble() < 0
                        ? Target.MAX
                        : targetOf(Difficulty.of(new BigDecimal(params.path(0).asText())));
            case "mining.set_target" -> target = Target.ofHex(params.path(0).asText());
            case "mining.set_extranonce" -> useExtranonce(params.path(0), params.path(1));
            case "client.reconnect" -> close("the server asked to reconnect");
            case "mining.ping" -> respond(id, quoted("pong"), "null");
            case "client.get_version" -> respond(id, quoted(AGENT + "/" + VERSION), "null");
            default -> respond(id, "null", "[-3,\"Method not found\",null]");
        }
    }

    private void respond(JsonNode id, String result, String error) {
        if (!id.isMissingNode() && !id.isNull()) {
            send("{\"id\":" + id + ",\"result\":" + result + ",\"error\":" + error + "}\n");
        }
    }

    private Target targetOf(Difficulty difficulty) {
        return difficulty.toTarget(miner.settings.algorithm().shareMultiplier());
    }

    private void useExtranonce(JsonNode first, JsonNode size) {
        ExtranonceSpace space = new ExtranonceSpace(first.asText(), size.asInt(-1));
        extranonce1 = space.extranonce1Bytes();
        extranonce2Size = space.extranonce2Size();
    }

    private static Notify readNotify(JsonNode params) {
        IntFunction<byte[]> bytes = index -> Hex.decode(params.path(index).asText());
        IntUnaryOperator number =
                index -> Integer.parseUnsignedInt(params.path(index).asText(), 16);
        Hash256 onWire = Hash256.ofInternal(bytes.apply(1)); // Rejects any other length.
        Hash256 previous = Hash256.ofInternal(NotifyEncoder.swapWords(onWire.toBytes()));
        List<Hash256> branch = new ArrayList<>();
        params.path(4).forEach(node -> branch.add(Hash256.ofInternal(Hex.decode(node.asText()))));
        return new Notify(
                quoted(params.path(0).asText()),
                new AssignedJob.SharedFields(number.applyAsInt(5), null, bytes.apply(2), bytes.apply(3), branch),
                new AssignedJob.Tip(previous, number.applyAsInt(7), number.applyAsInt(6)));
    }

    private void offerJob() {
        if (pendingHandshakeResponses <= 0 && notify != null) {
            miner.onJob(new AssignedJob(notify.notice, notify.tip, extranonce1, extranonce2Size, target));
        }
    }

    private void onResponse(long id, JsonNode response, int length) {
        ErrorResponse rejection = ErrorResponse.read(response);
        if (id > HANDSHAKE_IDS && rejection == null) {
            cache.cacheAcceptResponse(id, length);
            miner.onReply(id - HANDSHAKE_IDS, 0, "");
        } else if (id > HANDSHAKE_IDS && rejection != null) {
            int code = rejection.code() == 0 ? SubmitReply.OTHER : rejection.code(); // Code 0 would mean accepted.
            miner.onReply(id - HANDSHAKE_IDS, code, rejection.message());
        } else if ((id == SUBSCRIBE || id == AUTHORIZE) && rejection != null) {
            close("refused: mining." + (id == SUBSCRIBE ? "subscribe: " : "authorize: ") + rejection.code() + " "
                    + rejection.message());
        } else if (id == SUBSCRIBE || id == AUTHORIZE) {
            if (id == SUBSCRIBE) {
                useExtranonce(response.at("/result/1"), response.at("/result/2"));
            }
            pendingHandshakeResponses--;
            offerJob();
        }
    }

    /**
     * Caches the two parsed lines that make up nearly all of an event loop's traffic: the job, which is the same for
     * every connection, and the acceptance of a share. Parsing them every time would make the generator the bottleneck.
     */
    private static final class LineCache {
        /** The line buffer shared by the decoders of all connections. */
        private final byte[] line = new byte[MAX_LINE_BYTES];

        /** The submit buffer shared by all connections. */
        private final StringBuilder submit = new StringBuilder();

        private byte[] notifyLine = {};
        private @Nullable Notify notify;
        private byte[] beforeId = {0};
        private byte[] afterId = {};

        private void cacheAcceptResponse(long id, int length) {
            String text = new String(line, 0, length, StandardCharsets.ISO_8859_1);
            int start = text.indexOf(Long.toString(id), text.indexOf("\"id\""));
            if (start >= 0) {
                beforeId = Arrays.copyOf(line, start);
                afterId = Arrays.copyOfRange(line, start + Long.toString(id).length(), length);
            }
        }

        /** Returns the ID in the current line if the line otherwise equals the cached accept response; else 0. */
        private long acceptedId(int length) {
            int end = length - afterId.length;
            if (end <= beforeId.length
                    || !Arrays.equals(line, 0, beforeId.length, beforeId, 0, beforeId.length)
                    || !Arrays.equals(line, end, length, afterId, 0, afterId.length)) {
                return 0;
            }
            long id = 0;
            for (int offset = beforeId.length; offset < end; offset++) {
                if (line[offset] < '0' || line[offset] > '9') {
                    return 0;
                }
                id = 10 * id + line[offset] - '0';
            }
            return id;
        }
    }
}
