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
    private static final byte[] EMPTY = {};
    private static final byte[] RESPONSE_PREFIX = Ascii.bytes("{\"id\":");
    private static final byte[] ACCEPTED = Ascii.bytes(",\"result\":true,\"error\":null}\n");
    private static final byte[] LOW_DIFFICULTY =
            Ascii.bytes(",\"result\":null,\"error\":[23,\"low difficulty share\",null]}\n");
    private static final byte[] UNKNOWN_JOB = Ascii.bytes(",\"result\":null,\"error\":[21,\"job not found\",null]}\n");

    /** The version bits that may be rolled without risk to consensus (BIP 320). */
    static final int BIP320_MASK = 0x1fffe000;

    private static final ObjectMapper JSON = new ObjectMapper();

    private final BareLoop loop;
    private final Channel channel;
    private final int extranonce1;

    private byte[] partialLine = EMPTY;
    private int responseBytes;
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
        int length = partialLine.length + in.readableBytes();
        try {
            if (length > loop.input.length) {
                channel.close();
                return;
            }
            System.arraycopy(partialLine, 0, loop.input, 0, partialLine.length);
            in.readBytes(loop.input, partialLine.length, length - partialLine.length);
        } finally {
            in.release();
        }
        if (responseBytes + length + RESPONSE_PREFIX.length > loop.responses.length) {
            writeResponses();
        }
        handleLines(loop.input, length);
    }

    private void handleLines(byte[] bytes, int length) {
        SubmitScanner scanner = loop.scanner;
        int offset = 0;
        while (offset < length) {
            int next = scanner.scan(bytes, offset, length, loop.coinbase, BareJob.EXTRANONCE2_OFFSET);
            if (next > 0) {
                submit(bytes, scanner);
            } else {
                next = handleOtherLine(bytes, offset, length);
                if (next < 0) {
                    break;
                }
            }
            offset = next;
        }
        partialLine = offset == length ? EMPTY : Arrays.copyOfRange(bytes, offset, length);
    }

    private void submit(byte[] bytes, SubmitScanner scanner) {
        int mask = scanner.hasVersionBits ? versionMask : 0;
        byte[] verdict = scanner.job != loop.job.number
                ? UNKNOWN_JOB
                : loop.meetsTarget(extranonce1, mask) ? ACCEPTED : LOW_DIFFICULTY;
        byte[] out = loop.responses;
        int idLength = scanner.idEnd - scanner.idStart;
        System.arraycopy(RESPONSE_PREFIX, 0, out, responseBytes, RESPONSE_PREFIX.length);
        System.arraycopy(bytes, scanner.idStart, out, responseBytes + RESPONSE_PREFIX.length, idLength);
        responseBytes += RESPONSE_PREFIX.length + idLength;
        System.arraycopy(verdict, 0, out, responseBytes, verdict.length);
        responseBytes += verdict.length;
    }

    /** Handles a line that is not a submit. Returns the offset of the next line, or -1 if this one is incomplete. */
    private int handleOtherLine(byte[] bytes, int from, int length) {
        int end = from;
        while (end < length && bytes[end] != '\n') {
            end++;
        }
        if (end == length) {
            return -1;
        }
        writeResponses();
        try {
            respond(JSON.readTree(bytes, from, end - from));
        } catch (IOException | NumberFormatException e) {
            channel.close();
        }
        return end + 1;
    }

    /** Responds to any request that the submit scanner did not handle. */
    private void respond(JsonNode request) {
        if (!request.has("id") || !request.has("method")) {
            return; // Ignore responses and notifications.
        }
        boolean hadJob = subscribed && authorized;
        String method = request.path("method").asText();
        subscribed |= method.equals("mining.subscribe");
        authorized |= method.equals("mining.authorize");
        String quotedExtranonce1 = '"' + Hex.encode8(extranonce1) + '"';
        String result = switch (method) {
            case "mining.configure" -> configure(request.path("params")) + ",\"error\":null";
            case "mining.subscribe" ->
                "[[[\"mining.notify\"," + quotedExtranonce1 + "]]," + quotedExtranonce1 + ","
                        + loop.config.extranonce2Size() + "],\"error\":null";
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

    private void writeResponses() {
        if (responseBytes > 0) {
            ByteBuf out = channel.alloc().directBuffer(responseBytes).writeBytes(loop.responses, 0, responseBytes);
            responseBytes = 0;
            channel.write(out, channel.voidPromise());
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        writeResponses();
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
