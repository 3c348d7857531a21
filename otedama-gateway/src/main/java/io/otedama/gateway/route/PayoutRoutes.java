package io.otedama.gateway.route;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.activity.ActivityLog;
import io.otedama.chain.Hash256;
import io.otedama.error.BackupPendingException;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.gateway.http.ApiRequest;
import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.http.Permission;
import io.otedama.gateway.http.ProblemException;
import io.otedama.gateway.http.ProblemType;
import io.otedama.gateway.http.Reply;
import io.otedama.gateway.http.Response;
import io.otedama.gateway.view.PaymentViews;
import io.otedama.gateway.view.PoolSource;
import io.otedama.gateway.view.PreviewViews;
import io.otedama.internal.Threads;
import io.otedama.operator.BookSendsAction;
import io.otedama.operator.CancelPaymentAction;
import io.otedama.operator.FeeBumpAction;
import io.otedama.operator.IgnoreSendsAction;
import io.otedama.operator.PayoutAction;
import io.otedama.payment.Charge;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.PayoutStatus;
import io.otedama.spi.PoolClock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Admin routes for payouts: status, approval, pausing, fee bumps, cancellation, and wallet transactions that the ledger does
 * not know.
 */
public final class PayoutRoutes {
    /** How long a request waits for its command to finish. After that, the command continues in the background. */
    private static final long WAIT_MS = 5_000;

    private static final int MAX_REASON_CHARS = 200;
    private static final String PATH = "/api/v1/admin/payout";
    private static final int MAX_TRANSACTIONS = 900;

    private final PoolSource pool;
    private final RunningPreview runningPreview;

    public PayoutRoutes(PoolSource pool, PoolClock clock) {
        this.pool = pool;
        this.runningPreview = new RunningPreview(clock);
    }

    public List<ApiRoute> routes() {
        return List.of(
                ApiRoute.get(PATH, Permission.ADMIN_READ, this::payout)
                        .withSummary("The payout status, and whom a run would pay now.")
                        .withCoins()
                        .returning("Payout"),
                commandRoute("approve", (run, request) -> run.approve())
                        .withSummary("Approves a payout run and starts it.")
                        .returning("PayoutStatus"),
                commandRoute("run", (run, request) -> run.runNow())
                        .withSummary("Makes a payout run due now. With held approval it still waits for approval.")
                        .returning("PayoutStatus"),
                commandRoute("hold", PayoutRoutes::hold)
                        .withSummary("Pauses payouts.")
                        .withBody("Hold")
                        .returning("PayoutStatus"),
                commandRoute("release", PayoutRoutes::release)
                        .withSummary("Resumes payouts that the operator paused.")
                        .returning("PayoutStatus"),
                previewedRoute(
                                "raise",
                                applying(request -> new FeeBumpAction(paymentId(request))),
                                (run, request) ->
                                        run.previewRaise(paymentId(request)).thenApply(PreviewViews.FeeBump::of))
                        .withSummary("Bumps the fee of an unconfirmed payment (RBF).")
                        .withBody("PaymentOrder")
                        .returning("FeeBumpOutcome"),
                previewedRoute(
                                "cancel",
                                applying(request -> new CancelPaymentAction(paymentId(request))),
                                (run, request) ->
                                        run.previewCancel(paymentId(request)).thenApply(PreviewViews.Balances::of))
                        .withSummary("Cancels a payment that can no longer confirm.")
                        .withBody("PaymentOrder")
                        .returning("BalanceOutcome"),
                previewedRoute(
                                "book",
                                applying(request -> new BookSendsAction(transactions(request), charges(request))),
                                (run, request) -> run.previewBooking(transactions(request), charges(request))
                                        .thenApply(PreviewViews.Balances::of))
                        .withSummary("Records wallet transactions that are missing from the ledger as payments.")
                        .withBody("SendOrder")
                        .returning("BalanceOutcome"),
                commandRoute("ignore", applying(PayoutRoutes::ignore))
                        .withSummary("Marks wallet transactions as unrelated to this pool's payouts.")
                        .withBody("IgnoreOrder")
                        .returning("PayoutStatus"));
    }

    /**
     * An operator's command to the service that pays miners.
     */
    private interface Command {
        CompletableFuture<PayoutStatus> execute(PayoutRun run, ApiRequest request);
    }

    /** The dry run of a {@link Command}, which completes with its API view. */
    private interface Preview {
        CompletableFuture<?> start(PayoutRun run, ApiRequest request);
    }

    private ApiRoute commandRoute(String name, Command command) {
        return actionRoute(name, request -> runCommand(request, command));
    }

    private static ApiRoute actionRoute(String name, ApiRoute.Handler handler) {
        return ApiRoute.post(PATH + "/" + name, handler)
                .withCoins()
                .returning(Response.json(202, "PayoutStatus", "Accepted; the operation is still in progress."));
    }

    /** Like {@link #commandRoute}, for a command that moves money and so takes {@code dryRun}. */
    private ApiRoute previewedRoute(String name, Command command, Preview preview) {
        return actionRoute(
                name,
                request ->
                        request.bodyFlag("dryRun") ? runPreview(name, request, preview) : runCommand(request, command));
    }

    /**
     * Returns the command that applies an action. It waits on a thread of its own, because it may outlast the request; the
     * payout service's queue bounds their number. A source that supplies only the payout service has no ledger to apply it on.
     */
    private Command applying(Function<ApiRequest, PayoutAction> parser) {
        return (run, request) -> {
            PayoutAction action = parser.apply(request);
            return LedgerRoutes.findCoin(pool, request)
                    .map(coin -> CompletableFuture.supplyAsync(
                            ActivityLog.NONE.carry(
                                    () -> coin.treasury().operatorLedger().apply(action)),
                            task -> Threads.of("otedama-payout-request", task).start()))
                    .orElseGet(() -> action.submit(run));
        };
    }

    private static long paymentId(ApiRequest request) {
        return request.bodyNumber("payment")
                .orElseThrow(() -> ApiRequest.badRequest("the body needs a number 'payment'"));
    }

    /**
     * Returns the transactions that the body names. An empty list means all transactions that are holding up payments.
     */
    private static List<Hash256> transactions(ApiRequest request) {
        JsonNode body = Objects.requireNonNull(request.body());
        List<String> txids = request.optionalBodyText("txid", ApiRequest.MAX_TEXT_CHARS)
                .map(List::of)
                .orElse(List.of());
        if (body.has("txids")) {
            BodyFields.require(txids.isEmpty(), "txids", "cannot be combined with 'txid'");
            txids = request.bodyTexts("txids", MAX_TRANSACTIONS);
            BodyFields.require(!txids.isEmpty(), "txids", "is empty. Omit it to select all transactions");
        }
        return txids.stream()
                .map(text -> ApiRequest.validated(() -> Hash256.ofDisplay(text)))
                .toList();
    }

    /** Returns the body's statements of whose money a transaction paid. */
    private static List<Charge> charges(ApiRequest request) {
        JsonNode list = Objects.requireNonNull(request.body()).path("charge");
        BodyFields.require(list.isMissingNode() || list.isArray(), "charge", "must be a list");
        return IntStream.range(0, list.size())
                .mapToObj(i -> charge("charge[" + i + "]", list.get(i)))
                .toList();
    }

    private static Charge charge(String path, JsonNode node) {
        BodyFields.requireObject(path, node, List.of("address", "account", "amount"));
        JsonNode amount = node.get("amount");
        BodyFields.require(
                amount == null || (amount.isIntegralNumber() && amount.canConvertToLong()),
                path + ".amount",
                "must be a whole number of base units");
        try {
            return new Charge(
                    BodyFields.text(path, node, "address"),
                    BodyFields.text(path, node, "account"),
                    amount == null ? null : amount.longValue());
        } catch (ConfigurationException e) {
            ConfigProblem first = e.problems().get(0);
            throw BodyFields.invalid(path, first.problem() + ". " + first.remedy());
        }
    }

    /** Returns the payout service of the coin that the query names, or of the pool's main coin. */
    static PayoutRun payoutRun(ApiRequest request) {
        return request.coin()
                .payouts()
                .orElseThrow(() -> new ProblemException(
                        ProblemType.NO_WALLET, "This coin has no payout wallet, or the pool has not started"));
    }

    private PaymentViews.Payout payout(ApiRequest request) {
        PayoutRun payments = payoutRun(request);
        return new PaymentViews.Payout(
                PaymentViews.Status.of(payments.status()), PaymentViews.Plan.of(payments.plan()));
    }

    private static CompletableFuture<PayoutStatus> hold(PayoutRun run, ApiRequest request) {
        String reason = request.optionalBodyText("reason", MAX_REASON_CHARS).orElse("");
        return changeHold(run, () -> run.hold(reason));
    }

    private static CompletableFuture<PayoutStatus> release(PayoutRun run, ApiRequest request) {
        return changeHold(run, run::release);
    }

    private static CompletableFuture<PayoutStatus> changeHold(PayoutRun run, Runnable change) {
        try {
            change.run();
        } catch (PoolException e) {
            return CompletableFuture.failedFuture(e);
        }
        return run.refresh();
    }

    private static PayoutAction ignore(ApiRequest request) {
        return new IgnoreSendsAction(transactions(request), request.bodyText("reason", MAX_REASON_CHARS));
    }

    private Reply runCommand(ApiRequest request, Command command) {
        PayoutRun payments = payoutRun(request);
        return await(command.execute(payments, request))
                .map(status -> Reply.ok(PaymentViews.Status.of(status)))
                .orElseGet(() -> Reply.accepted(PaymentViews.Status.of(payments.status())));
    }

    private Reply runPreview(String name, ApiRequest request, Preview preview) {
        PayoutRun payments = payoutRun(request);
        Object key = List.of(payments, name, Objects.requireNonNull(request.body()));
        CompletableFuture<?> running = runningPreview.resumeOrStart(key, () -> preview.start(payments, request));
        Optional<?> result = await(running);
        PaymentViews.Status status = PaymentViews.Status.of(payments.status());
        if (result.isEmpty()) {
            runningPreview.keep(key, running);
            return Reply.accepted(status);
        }
        return Reply.ok(new PreviewViews.Response(status, result.get()));
    }

    /** Returns empty if the result takes longer than a request may wait. */
    static <T> Optional<T> await(CompletableFuture<T> result) {
        try {
            return Optional.of(result.get(WAIT_MS, TimeUnit.MILLISECONDS));
        } catch (TimeoutException e) {
            return Optional.empty();
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            if (cause instanceof BackupPendingException pending) {
                throw pending;
            }
            throw new ProblemException(ProblemType.CONFLICT, String.valueOf(cause.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProblemException(ProblemType.UNAVAILABLE, "The gateway is shutting down");
        }
    }
}
