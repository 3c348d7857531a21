package io.otedama.gateway;

import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseEncoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayDeque;

/**
 * Passes the pipelined requests of one connection to Vert.x one at a time, each after the previous response was written.
 * Vert.x cannot cleanly close a connection with a queued request: it logs a stack trace and never reports the close. Runs on
 * the connection's event loop.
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

    private final HeaderLineLimit lineLimit;
    private final ArrayDeque<Object> waiting = new ArrayDeque<>();
    private final Runnable onOverflow;
    private boolean responseInProgress;
    private boolean closed;

    private RequestSequencer(Runnable onOverflow) {
        this.lineLimit = new HeaderLineLimit(this::overflow);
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
            RequestSequencer sequencer = new RequestSequencer(onOverflow);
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
        if (closed) {
            ReferenceCountUtil.release(message);
        } else if (waiting.isEmpty() && canForward(message)) {
            forward(context, message);
        } else {
            waiting.add(message);
            context.channel().config().setAutoRead(false);
            if (waiting.size() > MAX_WAITING || waitingHeaders() > MAX_WAITING_HEADERS) {
                overflow(context);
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
            forward(context, waiting.remove());
        }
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
