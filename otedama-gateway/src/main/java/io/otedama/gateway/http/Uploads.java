package io.otedama.gateway.http;

import static io.otedama.operation.Operation.LEDGER_RECONCILE;

import io.otedama.gateway.csv.CsvFile;
import io.otedama.internal.BoundedFile;
import io.otedama.internal.Calls;
import io.otedama.internal.SpareHeap;
import io.otedama.memory.Lease;
import io.otedama.memory.MemoryBudget;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.net.InetAddress;
import java.util.concurrent.Semaphore;

/**
 * Admits request bodies. A file needs a valid credential first, and is then limited by count. Other bodies are read before
 * their credential is verified, and need room in the budget. Thread-safe.
 */
final class Uploads {
    static final int MAX_FILE_BYTES = CsvFile.MAX_BYTES;

    /** The largest file in Base64, and the other fields. */
    static final int MAX_BODY_BYTES = MAX_FILE_BYTES / 3 * 4 + HttpLimits.MAX_BODY_BYTES;

    static final String TOO_LARGE =
            "The file must not exceed " + MAX_FILE_BYTES / BoundedFile.MIB + " MiB. Split it, and send each part";

    private static final String TOO_MANY_EDITS = "The body must not exceed " + HttpLimits.MAX_BODY_BYTES
            + " bytes, and nothing was booked. For more edits, write the sheet with "
            + LEDGER_RECONCILE.command().with("--csv", "FILE")
            + " on the pool's host, fill them in, and give that file to --edits";

    /** A file takes twice the size of its body, so a small heap has room for one. */
    private static final int MAX_CONCURRENT = SpareHeap.BYTES < 8L * MAX_BODY_BYTES ? 1 : 2;

    private final ApiContext apiContext;
    private final MemoryBudget budget;
    private final Semaphore files = new Semaphore(MAX_CONCURRENT);

    Uploads(ApiContext apiContext, MemoryBudget budget) {
        this.apiContext = apiContext;
        this.budget = budget;
    }

    /** Passes a request on to the route that reads its body, or rejects it. Runs on the event loop. */
    void admit(RoutingContext context, ApiRoute route) {
        HttpServerRequest request = context.request();
        long length = Calls.parsed(() -> Long.valueOf(request.getHeader("Content-Length")))
                .orElse(0L);
        if (length > HttpLimits.MAX_BODY_BYTES
                && route.keys().contains(ApiRoute.EDITS)
                && apiContext.hasListedCredential(request)) {
            reject(context, new ProblemException(ProblemType.BODY_TOO_LARGE, TOO_MANY_EDITS));
            return;
        }
        boolean isSmall = length <= HttpLimits.MAX_BODY_BYTES && request.getHeader("Transfer-Encoding") == null;
        if (isSmall || !route.keys().contains(ApiRoute.FILE)) {
            admitSmall(context, isSmall ? length : HttpLimits.MAX_BODY_BYTES);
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

    private static void admitSmall(RoutingContext context, long bytes) {
        if (RequestMemory.hold(context, Math.max(bytes, 0))) {
            context.next();
        } else {
            reject(context, HttpMemory.full());
        }
    }

    /** @param length 0 if the request does not state it */
    private void proceed(RoutingContext context, long length) {
        if (context.response().closed()) {
            return;
        }
        if (length > MAX_BODY_BYTES) {
            reject(context, new ProblemException(ProblemType.BODY_TOO_LARGE, TOO_LARGE));
        } else if (files.tryAcquire()) {
            Lease lease = budget.trustedLease();
            lease.force(2 * (length > 0 ? length : MAX_BODY_BYTES));
            if (RequestMemory.hold(context, () -> {
                lease.release();
                files.release();
            })) {
                context.next();
            }
        } else {
            reject(context, busy());
        }
    }

    private static void reject(RoutingContext context, ProblemException problem) {
        ReplyWriter.sendProblemAndDiscardBody(context, problem);
    }

    private static ProblemException busy() {
        return new ProblemException(ProblemType.UNAVAILABLE, "Other uploads are in progress; try again shortly", 1);
    }
}
