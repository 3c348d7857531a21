package io.otedama.gateway.http;

import io.otedama.gateway.csv.CsvFile;
import io.otedama.internal.BoundedFile;
import io.otedama.internal.Calls;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.net.InetAddress;
import java.util.concurrent.Semaphore;

/**
 * Admits the large bodies of routes that take a file. Other bodies are read before their credential is verified, which at
 * this size would let anybody fill the heap. Thread-safe.
 */
final class Uploads {
    static final int MAX_FILE_BYTES = CsvFile.MAX_BYTES;

    /** The largest file in Base64, and the other fields. */
    static final int MAX_BODY_BYTES = MAX_FILE_BYTES / 3 * 4 + HttpLimits.MAX_BODY_BYTES;

    static final String TOO_LARGE =
            "The file must not exceed " + MAX_FILE_BYTES / BoundedFile.MIB + " MiB. Split it, and send each part";

    private static final int MAX_CONCURRENT = 2;

    private final ApiContext apiContext;
    private final Semaphore slots = new Semaphore(MAX_CONCURRENT);

    Uploads(ApiContext apiContext) {
        this.apiContext = apiContext;
    }

    /** Passes a request on to the route that reads its body, or rejects it. Runs on the event loop. */
    void admit(RoutingContext context, ApiRoute route) {
        HttpServerRequest request = context.request();
        long length = Calls.parsed(() -> Long.valueOf(request.getHeader("Content-Length")))
                .orElse(0L);
        if (length <= HttpLimits.MAX_BODY_BYTES && request.getHeader("Transfer-Encoding") == null) {
            context.next();
            return;
        }
        request.pause();
        Context loop = Vertx.currentContext();
        try {
            InetAddress address = apiContext.addresses().of(request);
            AccessRule access = apiContext.access().of(context);
            String credential = ApiDispatcher.credential(request, false);
            if (credential == null || !apiContext.authenticator().isListed(credential)) {
                throw new ProblemException(ProblemType.UNAUTHORIZED, "An upload needs a valid key or token");
            }
            Runnable authorize = () -> {
                try {
                    access.require(route.permission(), apiContext.authenticate(credential, address), null);
                    loop.runOnContext(ignored -> proceed(context, length));
                } catch (ProblemException e) {
                    loop.runOnContext(ignored -> reject(context, e));
                }
            };
            if (!apiContext.pools().offer(route, true, authorize)) {
                throw busy();
            }
        } catch (ProblemException e) {
            reject(context, e);
        }
    }

    private void proceed(RoutingContext context, long length) {
        if (context.response().closed()) {
            return;
        }
        if (length > MAX_BODY_BYTES) {
            reject(context, new ProblemException(ProblemType.BODY_TOO_LARGE, TOO_LARGE));
        } else if (slots.tryAcquire()) {
            context.addEndHandler(ended -> slots.release());
            context.next();
        } else {
            reject(context, busy());
        }
    }

    /** The body is discarded as it arrives, because a client that is still sending would take a closed connection for a network error. */
    private static void reject(RoutingContext context, ProblemException problem) {
        context.request().resume();
        ReplyWriter.sendProblem(context, problem);
    }

    private static ProblemException busy() {
        return new ProblemException(ProblemType.UNAVAILABLE, "Other uploads are in progress; try again shortly", 1);
    }
}
