package io.otedama.gateway.route;

import io.otedama.chain.Hash256;
import io.otedama.gateway.http.ApiRequest;
import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.http.Permission;
import io.otedama.gateway.http.ProblemException;
import io.otedama.gateway.http.ProblemType;
import io.otedama.gateway.http.Reply;
import io.otedama.gateway.view.PaymentViews;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.PayoutStatus;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Admin routes for payouts: status, approval, pausing, fee bumps, cancellation, and wallet transactions that the ledger does
 * not know.
 */
public final class PayoutRoutes {
    /** How long a request waits for its command to finish. After that, the command continues in the background. */
    private static final long WAIT_MS = 5_000;

    private static final int MAX_REASON_CHARS = 200;
    private static final String PATH = "/api/v1/admin/payout";

    public List<ApiRoute> routes() {
        return List.of(
                ApiRoute.get(PATH, Permission.ADMIN_READ, this::payout).withCoins(),
                order("approve", (run, request) -> run.approve()),
                order("run", (run, request) -> run.runNow()),
                order("hold", PayoutRoutes::hold, "reason"),
                order("release", PayoutRoutes::release),
                order("raise", (run, request) -> run.raise(payment(request)), "payment"),
                order("cancel", (run, request) -> run.cancel(payment(request)), "payment"),
                order("book", (run, request) -> run.bookSends(transactions(request)), "txid"),
                order("ignore", PayoutRoutes::ignore, "txid", "reason"));
    }

    /**
     * An operator's command to the service that pays miners.
     */
    private interface Order {
        CompletableFuture<PayoutStatus> give(PayoutRun run, ApiRequest request);
    }

    /**
     * Creates the route for a command.
     *
     * @param keys the allowed body fields
     */
    private ApiRoute order(String name, Order order, String... keys) {
        return ApiRoute.post(PATH + "/" + name, List.of(keys), request -> round(request, order))
                .withCoins();
    }

    private static long payment(ApiRequest request) {
        return request.bodyNumber("payment").orElseThrow(() -> ApiRequest.bad("the body needs a number 'payment'"));
    }

    /**
     * Returns the transaction that the body names. An empty list means all transactions that are holding up payments.
     */
    private static List<Hash256> transactions(ApiRequest request) {
        return request.optionalBodyText("txid", ApiRequest.MAX_TEXT_CHARS)
                .map(text -> ApiRequest.valid(() -> List.of(Hash256.ofDisplay(text))))
                .orElse(List.of());
    }

    /** Returns the payout service of the coin that the query names, or of the pool's main coin. */
    private PayoutRun payments(ApiRequest request) {
        return request.coin()
                .payouts()
                .orElseThrow(() -> new ProblemException(
                        ProblemType.NO_WALLET, "This coin has no payout wallet, or the pool has not started"));
    }

    private PaymentViews.Payout payout(ApiRequest request) {
        PayoutRun payments = payments(request);
        return new PaymentViews.Payout(
                PaymentViews.Status.of(payments.status()), PaymentViews.Plan.of(payments.plan()));
    }

    private static CompletableFuture<PayoutStatus> hold(PayoutRun run, ApiRequest request) {
        run.hold(request.optionalBodyText("reason", MAX_REASON_CHARS).orElse(""));
        return run.refresh();
    }

    private static CompletableFuture<PayoutStatus> release(PayoutRun run, ApiRequest request) {
        run.release();
        return run.refresh();
    }

    private static CompletableFuture<PayoutStatus> ignore(PayoutRun run, ApiRequest request) {
        return run.ignoreSends(transactions(request), request.bodyText("reason", MAX_REASON_CHARS));
    }

    private Reply round(ApiRequest request, Order order) {
        PayoutRun payments = payments(request);
        try {
            return Reply.ok(PaymentViews.Status.of(order.give(payments, request).get(WAIT_MS, TimeUnit.MILLISECONDS)));
        } catch (TimeoutException e) {
            return Reply.accepted(PaymentViews.Status.of(payments.status()));
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new ProblemException(ProblemType.CONFLICT, String.valueOf(cause.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProblemException(ProblemType.UNAVAILABLE, "The gateway is shutting down");
        }
    }
}
