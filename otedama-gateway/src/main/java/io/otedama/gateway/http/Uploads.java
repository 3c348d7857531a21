package io.otedama.gateway.http;

import static io.otedama.operation.Operation.LEDGER_RECONCILE;

import io.otedama.gateway.csv.CsvFile;
import io.otedama.internal.BoundedFile;
import io.otedama.internal.Calls;
import io.otedama.internal.MemoryBudget;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.net.InetAddress;

/**
 * Admits request bodies while the heap has room for them. A file also needs a valid credential first; other bodies are read
 * before theirs is verified. Thread-safe.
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
    private static final int MAX_CONCURRENT = MemoryBudget.SPARE_BYTES < 8L * MAX_BODY_BYTES ? 1 : 2;

    private static final long SMALL_BODIES_BYTES = MemoryBudget.partOfHeap(32, 64L * BoundedFile.MIB);
    private static final String LEASE = Uploads.class.getName();

    private final ApiContext apiContext;
    private final MemoryBudget files = new MemoryBudget((long) MAX_CONCURRENT * MAX_BODY_BYTES);
    private final MemoryBudget smallBodies = new MemoryBudget(SMALL_BODIES_BYTES);

    /** Keeps visitors from locking the operator out. */
    private final MemoryBudget reservedForKeys = new MemoryBudget(SMALL_BODIES_BYTES);

    Uploads(ApiContext apiContext) {
        this.apiContext = apiContext;
    }

    /** Passes a request on to the route that reads its body, or rejects it. Runs on the event loop. */
    void admit(RoutingContext context, ApiRoute route) {
        HttpServerRequest request = context.request();
        long length = Calls.parsed(() -> Long.valueOf(request.getHeader("Content-Length")))
                .orElse(0L);
        if (length > HttpLimits.MAX_BODY_BYTES
                && route.keys().contains(ApiRoute.EDITS)
                && hasListedCredential(request)) {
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

    private void admitSmall(RoutingContext context, long bytes) {
        if (reserve(context, smallBodies, bytes)
                || (hasListedCredential(context.request()) && reserve(context, reservedForKeys, bytes))) {
            context.next();
        } else {
            reject(context, busy());
        }
    }

    private boolean hasListedCredential(HttpServerRequest request) {
        String credential = ApiDispatcher.credential(request, true);
        return credential != null && apiContext.authenticator().isListed(credential);
    }

    private static boolean reserve(RoutingContext context, MemoryBudget budget, long bytes) {
        MemoryBudget.Lease lease = budget.lease();
        if (context.response().closed() || !lease.resize(bytes)) {
            return false;
        }
        context.put(LEASE, lease).addEndHandler(ended -> lease.release());
        return true;
    }

    /** Returns the memory of a request's body, which is none on a route that reads. */
    static MemoryBudget.Lease leaseOf(RoutingContext context) {
        MemoryBudget.Lease lease = context.get(LEASE);
        return lease == null ? new MemoryBudget(0).lease() : lease;
    }

    private void proceed(RoutingContext context, long length) {
        if (context.response().closed()) {
            return;
        }
        if (length > MAX_BODY_BYTES) {
            reject(context, new ProblemException(ProblemType.BODY_TOO_LARGE, TOO_LARGE));
        } else if (reserve(context, files, MAX_BODY_BYTES)) {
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
