package io.otedama.gateway.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.otedama.gateway.auth.Caller;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Writes responses, with ETags, cache control and security headers. {@link #render} is thread-safe; {@link #write} must run on
 * the request's event loop.
 */
public final class ReplyWriter {
    /**
     * A body is handed to the socket in pieces, each after the previous one has left. So a client that does not read holds one
     * piece off the heap, and no copy of the body.
     */
    private static final int PIECE_BYTES = 16 << 10;

    private static final byte[] NO_BYTES = {};

    /** Finds gzip in {@code Accept-Encoding}, unless it has the weight 0. */
    private static final Pattern GZIP = Pattern.compile("(?i)\\bgzip\\b(?!\\s*+;\\s*+q=0(?:\\.0*+)?+\\s*+(?:,|$))");

    /**
     * Allows only same-origin scripts, styles and connections. Forbids inline code, creating markup from strings, and
     * framing.
     */
    private static final String CONTENT_SECURITY_POLICY = "default-src 'self'; script-src 'self'; style-src 'self';"
            + " img-src 'self' data:; connect-src 'self'; object-src 'none'; base-uri 'none'; form-action 'self';"
            + " frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types 'none'";

    private ReplyWriter() {}

    /**
     * An RFC 9457 problem document.
     *
     * @param type a stable identifier, such as {@code urn:otedama:problem:not-found}
     * @param title a short description of the type
     * @param detail what went wrong with this request, without secrets
     * @param instance the request's path
     */
    private record Problem(
            String type,
            String title,
            int status,
            String detail,
            String instance,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ProblemException.FieldError> errors) {}

    /**
     * A response that is ready to be written.
     *
     * @param isPermanent whether the gateway keeps the body anyway
     */
    @SuppressWarnings("ArrayRecordComponent") // The array is never compared.
    record Rendered(
            int status,
            byte[] body,
            boolean isCompressed,
            boolean isPermanent,
            String contentType,
            String cacheControl,
            @Nullable String etag,
            long retryAfterSeconds) {
        /** Returns what a client that does not read holds: the body, and one piece both on and off the heap. */
        long heldBytes() {
            return (isPermanent ? 0 : body.length) + 2L * Math.min(body.length, PIECE_BYTES);
        }
    }

    static Rendered render(HttpServerRequest request, ApiRoute route, Reply reply, Caller caller) {
        boolean cacheable = route.isRead()
                && !route.permission().isAdmin()
                && route.permission() != Permission.OWNER
                && reply.status() == 200;
        String cacheControl = !cacheable ? "no-store" : caller.isAnonymous() ? "no-cache" : "private, no-cache";
        return render(request, reply, cacheControl, route.isRead() && reply.status() == 200);
    }

    static Rendered render(HttpServerRequest request, Reply reply, String cacheControl, boolean hasEtag) {
        Body body = reply.body();
        String etag = hasEtag ? body.etag() : null;
        if (etag != null && matchesEtag(request.getHeader("If-None-Match"), etag)) {
            return new Rendered(304, NO_BYTES, false, true, reply.contentType(), cacheControl, etag, 0);
        }
        String encodings = request.getHeader("Accept-Encoding");
        boolean gzip = encodings != null
                && body.isWorthCompressing()
                && GZIP.matcher(encodings).find();
        byte[] bytes = gzip ? body.compressed() : body.plain();
        return new Rendered(
                reply.status(), bytes, gzip, body.isPermanent(), reply.contentType(), cacheControl, etag, 0);
    }

    static Rendered render(ProblemException e, String path) {
        ProblemType type = e.type();
        byte[] body = Json.bytes(
                new Problem(type.urn(), type.title(), type.status(), String.valueOf(e.getMessage()), path, e.errors()));
        return new Rendered(
                type.status(), body, false, false, "application/problem+json", "no-store", null, e.retryAfterSeconds());
    }

    /**
     * Charges a response to its connection until it has been sent, and returns it. If there is no room, returns a 503 instead.
     * Thread-safe.
     *
     * @param isForced whether it must be sent anyway
     */
    static Rendered charge(RoutingContext context, Rendered rendered, boolean isForced) {
        ConnectionMemory memory = HttpMemory.of(context);
        return memory == null || memory.holdResponse(rendered.heldBytes(), isForced)
                ? rendered
                : render(HttpMemory.full(), context.request().path());
    }

    /** Responds with a problem document. Call on the event loop. */
    public static void sendProblem(RoutingContext context, ProblemException problem) {
        write(context, charge(context, render(problem, context.request().path()), true));
    }

    /** The body is discarded as it arrives, because a client that is still sending would take a closed connection for a network error. */
    static void sendProblemAndDiscardBody(RoutingContext context, ProblemException problem) {
        if (!context.request().isEnded()) {
            context.request().resume();
        }
        sendProblem(context, problem);
    }

    static void write(RoutingContext context, Rendered rendered) {
        write(context, rendered, "Authorization, Origin, Accept-Encoding");
    }

    static void write(RoutingContext context, Rendered rendered, String vary) {
        HttpServerResponse response = context.response();
        if (response.headWritten() || response.closed()) {
            return;
        }
        writeCommonHeaders(context, rendered, vary);
        if (rendered.retryAfterSeconds > 0) {
            response.putHeader("Retry-After", Long.toString(rendered.retryAfterSeconds));
        }
        if (rendered.status == ProblemType.UNAUTHORIZED.status()) {
            response.putHeader("WWW-Authenticate", "Bearer");
        }
        if (rendered.isCompressed) {
            response.putHeader("Content-Encoding", "gzip");
        }
        response.setStatusCode(rendered.status);
        if (rendered.status != 204 && rendered.status != 304) {
            response.putHeader("Content-Type", rendered.contentType);
            response.putHeader("Content-Length", Integer.toString(rendered.body.length));
        }
        writeFrom(context, HttpMethod.HEAD.equals(context.request().method()) ? NO_BYTES : rendered.body, 0);
    }

    private static void writeFrom(RoutingContext context, byte[] body, int offset) {
        HttpServerResponse response = context.response();
        if (response.ended() || response.closed()) {
            return;
        }
        int length = Math.min(PIECE_BYTES, body.length - offset);
        Buffer piece = Buffer.buffer(length).appendBytes(body, offset, length);
        if (offset + length < body.length) {
            Context loop = Vertx.currentContext();
            // A new task, because a write that completes at once would otherwise recurse and keep other clients
            // waiting.
            response.write(piece)
                    .onSuccess(sent -> loop.runOnContext(next -> writeFrom(context, body, offset + length)));
            return;
        }
        ConnectionMemory memory = HttpMemory.of(context);
        response.end(piece).onComplete(sent -> {
            if (memory != null) {
                memory.onResponseSent();
            }
        });
    }

    private static void writeCommonHeaders(RoutingContext context, Rendered rendered, String vary) {
        HttpServerResponse response = context.response();
        response.putHeader("Content-Security-Policy", CONTENT_SECURITY_POLICY);
        response.putHeader("X-Content-Type-Options", "nosniff");
        response.putHeader("X-Frame-Options", "DENY");
        response.putHeader("Referrer-Policy", "no-referrer");
        response.putHeader("Cross-Origin-Resource-Policy", "same-origin");
        if (context.request().isSSL()) {
            response.putHeader("Strict-Transport-Security", "max-age=31536000");
        }
        response.putHeader("Cache-Control", rendered.cacheControl);
        response.putHeader("Vary", vary);
        if (rendered.etag != null) {
            response.putHeader("ETag", rendered.etag);
        }
    }

    private static boolean matchesEtag(@Nullable String ifNoneMatch, String etag) {
        return ifNoneMatch != null
                && (ifNoneMatch.equals("*")
                        || Arrays.stream(ifNoneMatch.split(",", -1))
                                .map(String::trim)
                                .anyMatch(candidate -> candidate.equals(etag) || ("W/" + candidate).equals(etag)));
    }
}
