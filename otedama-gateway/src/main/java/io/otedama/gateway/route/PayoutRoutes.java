package io.otedama.gateway.route;

import io.otedama.chain.Hash256;
import io.otedama.gateway.http.ApiRequest;
import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.http.Permission;
import io.otedama.gateway.http.ProblemException;
import io.otedama.gateway.http.ProblemType;
import io.otedama.gateway.http.Reply;
import io.otedama.gateway.view.CoinList;
import io.otedama.gateway.view.PaymentViews;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.PayoutStatus;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** The operator's hand on payments. */
public record PayoutRoutes(CoinList coins) {
    /** How long a request waits for the round it asked for; it goes on without it. */
    private static final long WAIT_MS = 5_000;

    private static final int MAX_REASON_CHARS = 200;
    private static final String PATH = "/api/v1/admin/payout";

    public List<ApiRoute> routes() {
        List<String> onePayment = List.of("payment");
        List<ApiRoute> routes = List.of(
                ApiRoute.get(PATH, Permission.ADMIN_READ, this::payout),
                ApiRoute.post(PATH + "/approve", List.of(), request -> round(request, PayoutRun::approve)),
                ApiRoute.post(PATH + "/run", List.of(), request -> round(request, PayoutRun::runNow)),
                ApiRoute.post(PATH + "/hold", List.of("reason"), this::hold),
                ApiRoute.post(PATH + "/release", List.of(), this::release),
                ApiRoute.post(
                        PATH + "/raise", onePayment, request -> round(request, run -> run.raise(payment(request)))),
                ApiRoute.post(
                        PATH + "/cancel", onePayment, request -> round(request, run -> run.cancel(payment(request)))),
                ApiRoute.post(
                        PATH + "/book",
                        List.of("txid"),
                        request -> round(request, run -> run.bookSends(transactions(request)))),
                ApiRoute.post(
                        PATH + "/ignore",
                        List.of("txid", "reason"),
                        request -> round(
                                request,
                                run -> run.ignoreSends(
                                        transactions(request), request.bodyText("reason", MAX_REASON_CHARS)))));
        return routes.stream().map(ApiRoute::withCoins).toList();
    }

    private static long payment(ApiRequest request) {
        return request.bodyNumber("payment").orElseThrow(() -> ApiRequest.bad("the body needs a number 'payment'"));
    }

    /** Empty: all that hold payments. */
    private static List<Hash256> transactions(ApiRequest request) {
        return request.optionalBodyText("txid", ApiRequest.MAX_TEXT_CHARS)
                .map(text -> ApiRequest.valid(() -> List.of(Hash256.ofDisplay(text))))
                .orElse(List.of());
    }

    /** Those of the pool's own coin, unless the query names another one. */
    private PayoutRun payments(ApiRequest request) {
        return Coins.of(coins, request)
                .payouts()
                .orElseThrow(() -> new ProblemException(ProblemType.NO_WALLET, "It has no wallet, or has not started"));
    }

    private PaymentViews.Payout payout(ApiRequest request) {
        PayoutRun payments = payments(request);
        return PaymentViews.Payout.of(payments.status(), payments.plan());
    }

    private Reply hold(ApiRequest request) {
        payments(request)
                .hold(request.optionalBodyText("reason", MAX_REASON_CHARS).orElse(""));
        return round(request, PayoutRun::runNow); // makes nothing while it is held: it shows the hold
    }

    private Reply release(ApiRequest request) {
        payments(request).release();
        return round(request, PayoutRun::refresh);
    }

    private Reply round(ApiRequest request, Function<PayoutRun, CompletableFuture<PayoutStatus>> order) {
        PayoutRun payments = payments(request);
        try {
            return Reply.ok(PaymentViews.Status.of(order.apply(payments).get(WAIT_MS, TimeUnit.MILLISECONDS)));
        } catch (TimeoutException e) {
            return Reply.accepted(PaymentViews.Status.of(payments.status()));
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new ProblemException(ProblemType.CONFLICT, String.valueOf(cause.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProblemException(ProblemType.UNAVAILABLE, "The gateway is closing");
        }
    }
}
