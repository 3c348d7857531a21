package io.otedama.bench.bare;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.otedama.chain.Hex;
import io.otedama.stratum.v1.Ascii;
import java.io.IOException;
import java.util.Arrays;

/**
 * One miner's connection to the baseline server. Responses are collected in the loop's buffer and sent with one write
 * and one flush after each read. Reading pauses while the miner does not read. Confined to the event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A failed write or close ends the connection.
final class BareConnection extends ChannelInboundHandlerAdapter {
    private static final byte[] NOTHING = {};
    private static final byte[] HEAD = Ascii.bytes("{\"id\":");
    private static final byte[] TRUE = Ascii.bytes(",\"result\":true,\"error\":null}\n");
    private static final byte[] LOW = Ascii.bytes(",\"result\":null,\"error\":[23,\"low difficulty share\",null]}\n");
    private static final byte[] UNKNOWN_JOB = Ascii.bytes(",\"result\":null,\"error\":[21,\"job not found\",null]}\n");

    /** The version bits that may be rolled without risk to consensus (BIP 320). */
    static final int BIP320_MASK = 0x1fffe000;

    private static final ObjectMapper JSON = new ObjectMapper();

    private final BareLoop loop;
    private final Channel channel;
    private final int extranonce1;

    private byte[] rest = NOTHING;
    private int answered;
    private int versionMask;
    private boolean subscribed;
    private boolean authorized;

    BareConnection(BareLoop loop, Channel channel, int extranonce1) {
        this.loop = loop;
        this.channel = channel;
        this.extranonce1 = extranonce1;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        loop.connections.add(this);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        loop.connections.remove(this);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf in = (ByteBuf) message;
        int length = rest.length + in.readableBytes();
        try {
            if (length > loop.input.length) {
                channel.close();
                return;
            }
            System.arraycopy(rest, 0, loop.input, 0, rest.length);
            in.readBytes(loop.input, rest.length, length - rest.length);
        } finally {
            in.release();
        }
        if (answered + length + HEAD.length > loop.answers.length) {
            flushAnswers();
        }
        lines(loop.input, length);
    }

    private void lines(byte[] bytes, int length) {
        SubmitScanner scanner = loop.scanner;
        int at = 0;
        while (at < length) {
            int next = scanner.scan(bytes, at, length, loop.coinbase, BareJob.EXTRANONCE2_OFFSET);
            if (next > 0) {
                submit(bytes, scanner);
            } else {
                next = otherLine(bytes, at, length);
                if (next < 0) {
                    break;
                }
            }
            at = next;
        }
        rest = at == length ? NOTHING : Arrays.copyOfRange(bytes, at, length);
    }

    private void submit(byte[] bytes, SubmitScanner scanner) {
        int mask = scanner.hasVersionBits ? versionMask : 0;
        byte[] verdict = scanner.job != loop.job.number ? UNKNOWN_JOB : loop.isGood(extranonce1, mask) ? TRUE : LOW;
        byte[] out = loop.answers;
        int idLength = scanner.idEnd - scanner.idStart;
        System.arraycopy(HEAD, 0, out, answered, HEAD.length);
        System.arraycopy(bytes, scanner.idStart, out, answered + HEAD.length, idLength);
        answered += HEAD.length + idLength;
        System.arraycopy(verdict, 0, out, answered, verdict.length);
        answered += verdict.length;
    }

    /** Handles a line that is not a submit. Returns the offset of the next line, or -1 if this one is incomplete. */
    private int otherLine(byte[] bytes, int from, int length) {
        int end = from;
        while (end < length && bytes[end] != '\n') {
            end++;
        }
        if (end == length) {
            return -1;
        }
        flushAnswers();
        try {
            answer(JSON.readTree(bytes, from, end - from));
        } catch (IOException | NumberFormatException e) {
            channel.close();
        }
        return end + 1;
    }

    /** Responds to any request that the submit scanner did not handle. */
    private void answer(JsonNode request) {
        if (!request.has("id") || !request.has("method")) {
            return; // Ignore responses and notifications.
        }
        boolean hadJob = subscribed && authorized;
        String method = request.path("method").asText();
        subscribed |= method.equals("mining.subscribe");
        authorized |= method.equals("mining.authorize");
        String own = '"' + Hex.encode8(extranonce1) + '"';
        String result = switch (method) {
            case "mining.configure" -> configure(request.path("params")) + ",\"error\":null";
            case "mining.subscribe" ->
                "[[[\"mining.notify\"," + own + "]]," + own + "," + loop.config.extranonce2Size() + "],\"error\":null";
            case "mining.authorize", "mining.extranonce.subscribe", "mining.suggest_difficulty" ->
                "true,\"error\":null";
            case "mining.submit" ->
                "null,\"error\":[20,\"this server only parses submits with a fixed key order and no "
                        + "spaces\",null]";
            default -> "null,\"error\":[-3,\"method not found\",null]";
        };
        write("{\"id\":" + request.path("id") + ",\"result\":" + result + "}\n");
        if (subscribed && authorized && !hadJob) {
            write("{\"id\":null,\"method\":\"mining.set_difficulty\",\"params\":[" + loop.config.difficulty() + "]}\n");
            channel.write(loop.job.line(), channel.voidPromise());
        }
    }

    private String configure(JsonNode parameters) {
        if (parameters
                .path(0)
                .valueStream()
                .noneMatch(extension -> extension.asText().equals("version-rolling"))) {
            return "{}";
        }
        versionMask =
                (int) Long.parseLong(parameters.at("/1/version-rolling.mask").asText("ffffffff"), 16) & BIP320_MASK;
        return "{\"version-rolling\":true,\"version-rolling.mask\":\"" + Hex.encode8(versionMask) + "\"}";
    }

    private void write(String line) {
        channel.write(ByteBufUtil.writeUtf8(channel.alloc(), line), channel.voidPromise());
    }

    private void flushAnswers() {
        if (answered > 0) {
            ByteBuf out = channel.alloc().directBuffer(answered).writeBytes(loop.answers, 0, answered);
            answered = 0;
            channel.write(out, channel.voidPromise());
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        flushAnswers();
        channel.flush();
        if (!channel.isWritable()) {
            channel.config().setAutoRead(false);
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (channel.isWritable()) {
            channel.config().setAutoRead(true);
        }
    }

    /** Sends a new job. A miner that is not reading misses it. */
    void send(BareJob job) {
        if (subscribed && authorized && channel.isWritable()) {
            channel.writeAndFlush(job.line(), channel.voidPromise());
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        channel.close();
    }
}
