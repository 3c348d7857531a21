package io.otedama.gateway.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.otedama.gateway.auth.Caller;
import io.otedama.internal.Sha256;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes responses, with ETags, cache control and security headers. {@link #render} is thread-safe; {@link #write} must run on
 * the request's event loop.
 */
public final class ReplyWriter {
    private static final int ETAG_BYTES = 12;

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

    /** A response that is ready to be written. */
    @SuppressWarnings("ArrayRecordComponent") // The array is never compared.
    record Rendered(
            int status,
            byte[] body,
            String contentType,
            String cacheControl,
            @Nullable String etag,
            long retryAfterSeconds) {}

    static Rendered render(ApiRoute route, Reply reply, Caller caller) {
        byte[] body = reply.body();
        boolean cacheable = route.isRead()
                && !route.permission().isAdmin()
                && route.permission() != Permission.OWNER
                && reply.status() == 200;
        String cacheControl = !cacheable ? "no-store" : caller.isAnonymous() ? "no-cache" : "private, no-cache";
        String etag = route.isRead() && reply.status() == 200 ? etag(body) : null;
        return new Rendered(reply.status(), body, reply.contentType(), cacheControl, etag, 0);
    }

    static Rendered render(ProblemException e, String path) {
        ProblemType type = e.type();
        byte[] body = Json.bytes(
                new Problem(type.urn(), type.title(), type.status(), String.valueOf(e.getMessage()), path, e.errors()));
        return new Rendered(type.status(), body, "application/problem+json", "no-store", null, e.retryAfterSeconds());
    }

    /** Computes a weak ETag, because the same JSON may be sent with or without compression. */
    static String etag(byte[] body) {
        byte[] hash = Arrays.copyOf(Sha256.digest().digest(body), ETAG_BYTES);
        return "W/\"" + Base64.getUrlEncoder().withoutPadding().encodeToString(hash) + "\"";
    }

    /** Responds with a problem document. Call on the event loop. */
    public static void sendProblem(RoutingContext context, ProblemException problem) {
        write(context, render(problem, context.request().path()));
    }

    static void write(RoutingContext context, Rendered rendered) {
        HttpServerResponse response = context.response();
        if (response.ended()
                || response.closed()
                || !writeCommonHeaders(
                        context, rendered.cacheControl, "Authorization, Origin, Accept-Encoding", rendered.etag)) {
            return;
        }
        if (rendered.retryAfterSeconds > 0) {
            response.putHeader("Retry-After", Long.toString(rendered.retryAfterSeconds));
        }
        if (rendered.status == ProblemType.UNAUTHORIZED.status()) {
            response.putHeader("WWW-Authenticate", "Bearer");
        }

        response.setStatusCode(rendered.status);
        if (rendered.status == 204) {
            response.end();
            return;
        }
        response.putHeader("Content-Type", rendered.contentType);
        response.end(Buffer.buffer(rendered.body));
    }

    /**
     * Sets the headers that every response has.
     *
     * @return false if the client's ETag matched and a 304 was sent
     */
    static boolean writeCommonHeaders(RoutingContext context, String cacheControl, String vary, @Nullable String etag) {
        HttpServerResponse response = context.response();
        response.putHeader("Content-Security-Policy", CONTENT_SECURITY_POLICY);
        response.putHeader("X-Content-Type-Options", "nosniff");
        response.putHeader("X-Frame-Options", "DENY");
        response.putHeader("Referrer-Policy", "no-referrer");
        response.putHeader("Cross-Origin-Resource-Policy", "same-origin");
        if (context.request().isSSL()) {
            response.putHeader("Strict-Transport-Security", "max-age=31536000");
        }
        response.putHeader("Cache-Control", cacheControl);
        response.putHeader("Vary", vary);
        if (etag != null) {
            response.putHeader("ETag", etag);
            if (matchesEtag(context.request().getHeader("If-None-Match"), etag)) {
                response.setStatusCode(304).end();
                return false;
            }
        }
        return true;
    }

    private static boolean matchesEtag(@Nullable String ifNoneMatch, String etag) {
        return ifNoneMatch != null
                && (ifNoneMatch.equals("*")
                        || Arrays.stream(ifNoneMatch.split(",", -1))
                                .map(String::trim)
                                .anyMatch(candidate -> candidate.equals(etag) || ("W/" + candidate).equals(etag)));
    }
}
