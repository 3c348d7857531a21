package io.otedama.gateway;

import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.util.ReferenceCountUtil;
import io.otedama.gateway.http.ConnectionChannels;
import io.otedama.gateway.http.ConnectionMemory;
import io.otedama.gateway.http.HttpMemory;
import java.util.ArrayDeque;
import java.util.Map;

/**
 * Passes the pipelined requests of one connection to Vert.x one at a time, each after the previous response was written.
 * Vert.x cannot cleanly close a connection with a queued request: it logs a stack trace and never reports the close. It charges
 * the requests to the connection's memory. Runs on the connection's event loop.
 */
final class RequestSequencer extends ChannelDuplexHandler {
    /**
     * The maximum number of queued header blocks and body chunks: two for each of 128 requests without a body.
     * Exceeding it closes the connection.
     */
    private static final int MAX_WAITING = 256;

    /** The maximum number of headers in all queued requests. */
    private static final int MAX_WAITING_HEADERS = 1_024;

    /** Each takes far more memory than its text. */
    private static final int MAX_QUERY_PARAMETERS = 64;

    /** The input that the price of a connection includes. */
    private static final long ORDINARY_BYTES = 4 << 10;

    /** The memory of a decoded message, beside its headers and content. */
    private static final long MESSAGE_BYTES = 256;

    private final ConnectionMemory memory;
    private final HeaderLineLimit lineLimit;
    private final ArrayDeque<Object> waiting = new ArrayDeque<>();
    private final Runnable onOverflow;
    private boolean responseInProgress;
    private boolean closed;
    private long waitingBytes;
    private long chargedBytes;

    /** The decoder's buffers never shrink, so the largest request counts for as long as the connection is open. */
    private long largestBytes;

    private RequestSequencer(ConnectionMemory memory, Runnable onOverflow) {
        this.memory = memory;
        this.lineLimit = new HeaderLineLimit(this::overflow, this::charge);
        this.onOverflow = onOverflow;
    }

    /**
     * Adds this handler to a connection's pipeline.
     *
     * @param onOverflow called when the connection is closed for queueing too many requests or headers
     */
    static void install(Channel channel, Runnable onOverflow) {
        ChannelPipeline pipeline = channel.pipeline();
        ChannelHandlerContext encoder = pipeline.context(HttpResponseEncoder.class);
        if (encoder != null) { // Without an encoder, the connection is already closed.
            RequestSequencer sequencer = new RequestSequencer(HttpMemory.of(channel), onOverflow);
            pipeline.addAfter(encoder.name(), null, sequencer);
            pipeline.addBefore(pipeline.context(HttpRequestDecoder.class).name(), null, sequencer.lineLimit);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        lineLimit.onDecoded();
        if (message instanceof HttpRequest request
                && request.uri().chars().filter(c -> c == '&' || c == ';').count() >= MAX_QUERY_PARAMETERS) {
            request.setDecoderResult(DecoderResult.failure(new TooLongHttpLineException()));
        }
        if (message instanceof HttpRequest) {
            largestBytes = Math.max(largestBytes, bytesOf(message));
            charge(context);
        }
        if (closed) {
            ReferenceCountUtil.release(message);
        } else if (waiting.isEmpty() && canForward(message)) {
            forward(context, message);
        } else {
            waiting.add(message);
            waitingBytes += bytesOf(message);
            context.channel().config().setAutoRead(false);
            if (waiting.size() > MAX_WAITING || waitingHeaders() > MAX_WAITING_HEADERS) {
                overflow(context);
            }
        }
    }

    private static long bytesOf(Object message) {
        long bytes = MESSAGE_BYTES
                + (message instanceof HttpContent part ? part.content().readableBytes() : 0);
        if (message instanceof HttpRequest request) {
            bytes += request.uri().length() + bytesOf(request.headers());
        }
        return bytes + (message instanceof LastHttpContent last ? bytesOf(last.trailingHeaders()) : 0);
    }

    private static long bytesOf(HttpHeaders headers) {
        long bytes = 0;
        for (Map.Entry<String, String> header : headers) {
            bytes += HeaderLineLimit.LINE_BYTES
                    + header.getKey().length()
                    + header.getValue().length();
        }
        return bytes;
    }

    /** Charges the connection's input, which is held twice: in buffers, and decoded. Closes it if there is no room. */
    private void charge(ChannelHandlerContext context) {
        largestBytes = Math.max(largestBytes, lineLimit.heldBytes());
        long bytes = Math.max(2 * (largestBytes + waitingBytes) - ORDINARY_BYTES, 0);
        if (bytes != chargedBytes && !closed) {
            chargedBytes = bytes;
            if (!memory.holdInput(bytes)) {
                closed = true;
                ConnectionChannels.reset(context.channel());
            }
        }
    }

    private int waitingHeaders() {
        return waiting.stream()
                .mapToInt(message -> message instanceof HttpRequest request
                        ? request.headers().size()
                        : 0)
                .sum();
    }

    private void overflow(ChannelHandlerContext context) {
        if (!closed) {
            closed = true;
            onOverflow.run();
            var unused = context.close();
        }
    }

    private boolean canForward(Object message) {
        return !responseInProgress || !(message instanceof HttpRequest);
    }

    private void forward(ChannelHandlerContext context, Object message) {
        responseInProgress |= message instanceof HttpRequest;
        context.fireChannelRead(message);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        HttpResponseStatus status = message instanceof HttpResponse head ? head.status() : null;
        ChannelPromise written = promise;
        if (message instanceof LastHttpContent && !HttpResponseStatus.CONTINUE.equals(status)) {
            written = promise.unvoid().addListener(done -> context.executor().execute(() -> forwardNext(context)));
        }
        var unused = context.write(message, written);
        if (HttpResponseStatus.SWITCHING_PROTOCOLS.equals(status)) {
            context.pipeline().remove(lineLimit).remove(this);
        }
    }

    private void forwardNext(ChannelHandlerContext context) {
        responseInProgress = false;
        if (closed || waiting.isEmpty()) {
            return;
        }
        while (!waiting.isEmpty() && context.channel().isActive() && canForward(waiting.element())) {
            waitingBytes -= bytesOf(waiting.element());
            forward(context, waiting.remove());
        }
        charge(context);
        context.fireChannelReadComplete();
        context.channel().config().setAutoRead(waiting.isEmpty());
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        if (!waiting.isEmpty()) {
            waiting.forEach(ReferenceCountUtil::release);
            waiting.clear();
            var unused = context.close();
        }
    }
}
