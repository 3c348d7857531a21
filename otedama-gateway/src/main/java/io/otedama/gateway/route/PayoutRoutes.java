package io.otedama.gateway.route;

import io.otedama.activity.ActivityLog;
import io.otedama.chain.Hash256;
import io.otedama.error.BackupPendingException;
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
import io.otedama.operation.Operation;
import io.otedama.operator.BookSendsAction;
import io.otedama.operator.CancelPaymentAction;
import io.otedama.operator.FeeBumpAction;
import io.otedama.operator.IgnoreSendsAction;
import io.otedama.operator.OperatorLedger;
import io.otedama.operator.PayoutAction;
import io.otedama.operator.PayoutHoldAction;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Admin routes for payouts: status, approval, pausing, fee bumps, cancellation, and wallet transactions that the ledger does
 * not know.
 */
public final class PayoutRoutes {
    /** How long a request waits for its command to finish. After that, the command continues in the background. */
    private static final long WAIT_MS = 5_000;

    private static final String PATH = "/api/v1/admin/payout";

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
                commandRoute(Operation.PAYOUT_APPROVE, (run, request) -> run.approve())
                        .withSummary("Approves a payout run and starts it, whatever it pays.")
                        .returning("PayoutStatus"),
                commandRoute(Operation.PAYOUT_MAKE_DUE, (run, request) -> run.runNow())
                        .withSummary("Makes a payout run due now. With held approval it still waits for approval.")
                        .returning("PayoutStatus"),
                actionRoute(
                                Operation.PAYOUT_HOLD,
                                request -> changeHold(
                                        request, request.bodyAs(Hold.class).action()))
                        .withSummary("Pauses payouts, also across restarts.")
                        .withDescription("See docs/guides/approve-payouts.md#pause-payouts.")
                        .withBody("Hold")
                        .returning("PayoutStatus"),
                actionRoute(Operation.PAYOUT_RELEASE, request -> changeHold(request, new PayoutHoldAction(false, "")))
                        .withSummary("Resumes payouts that the operator or the pool has paused.")
                        .withDescription("It needs no wallet.")
                        .returning("PayoutStatus"),
                previewedRoute(
                                Operation.PAYOUT_RAISE,
                                applying(request -> new FeeBumpAction(paymentId(request))),
                                (run, request) ->
                                        run.previewRaise(paymentId(request)).thenApply(PreviewViews.FeeBump::of))
                        .withSummary("Bumps the fee of an unconfirmed payment (RBF).")
                        .withDescription(
                                "A dry run adds a `preview` with the fees before and after. It signs nothing, so the"
                                        + " wallet or the node can still reject the replacement. Monero's wallet cannot preview"
                                        + " the new fee.")
                        .withBody("PaymentOrder")
                        .returning("FeeBumpOutcome"),
                previewedRoute(
                                Operation.PAYOUT_CANCEL,
                                applying(request -> new CancelPaymentAction(paymentId(request))),
                                (run, request) ->
                                        run.previewCancel(paymentId(request)).thenApply(PreviewViews.Balances::of))
                        .withSummary("Cancels a payment that can no longer confirm.")
                        .withDescription("A dry run adds a `preview` with the balances before and after.")
                        .withBody("PaymentOrder")
                        .returning("BalanceOutcome"),
                previewedRoute(
                                Operation.PAYOUT_BOOK,
                                applying(request ->
                                        request.bodyAs(SendOrder.class).action()),
                                (run, request) ->
                                        request.bodyAs(SendOrder.class).preview(run))
                        .withSummary("Records wallet transactions that are missing from the ledger as payments.")
                        .withDescription(
                                "A dry run adds a `preview` with the balances before and after; send its `txids` to"
                                        + " book exactly those transactions. It replays the journal, so it can respond with 202"
                                        + " and no preview: repeat it at once until it has one. After a restore, use"
                                        + " `ledger/reconcile` instead.")
                        .withBody("SendOrder")
                        .returning("BalanceOutcome"),
                actionRoute(Operation.PAYOUT_IGNORE, this::ignore)
                        .withSummary("Marks wallet transactions as unrelated to this pool's payouts.")
                        .withDescription("The `txid` may also be the hash of a lost block, which needs no wallet.")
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

    private ApiRoute commandRoute(Operation operation, Command command) {
        return actionRoute(operation, request -> runCommand(request, command));
    }

    private static ApiRoute actionRoute(Operation operation, ApiRoute.Handler handler) {
        return ApiRoute.of(operation, handler)
                .withCoins()
                .returning(Response.json(202, "PayoutStatus", "Accepted; the operation is still in progress."));
    }

    /** Like {@link #commandRoute}, for a command that moves money and so takes {@code dryRun}. */
    private ApiRoute previewedRoute(Operation operation, Command command, Preview preview) {
        return actionRoute(
                operation,
                request -> request.isDryRun() ? runPreview(operation, request, preview) : runCommand(request, command));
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

    record PaymentOrder(long payment) {}

    private static long paymentId(ApiRequest request) {
        return request.bodyAs(PaymentOrder.class).payment();
    }

    /** Without a transaction, it means all that are holding up payments. */
    record SendOrder(@Nullable Hash256 txid, @Nullable List<Hash256> txids, List<Charge> charge) {
        BookSendsAction action() {
            if (txids != null && (txid != null || txids.isEmpty())) {
                throw ProblemException.ofField(
                        "txids",
                        txid != null
                                ? "cannot be combined with 'txid'"
                                : "is empty. Omit it to select all transactions");
            }
            return new BookSendsAction(txids == null ? Stream.ofNullable(txid).toList() : txids, charge);
        }

        CompletableFuture<?> preview(PayoutRun run) {
            return run.dryRunBooking(action().transactions(), charge).thenApply(PreviewViews.Balances::ofBooking);
        }
    }

    record IgnoreOrder(@Nullable Hash256 txid, String reason) {
        IgnoreSendsAction action() {
            return new IgnoreSendsAction(Stream.ofNullable(txid).toList(), reason);
        }
    }

    private Reply ignore(ApiRequest request) {
        IgnoreSendsAction action = request.bodyAs(IgnoreOrder.class).action();
        return ledgerWithoutWallet(request)
                .map(ledger -> Reply.ok(PaymentViews.Status.of(ledger.apply(action))))
                .orElseGet(() -> runCommand(request, applying(same -> action)));
    }

    record Hold(@Nullable String reason) {
        PayoutHoldAction action() {
            return new PayoutHoldAction(true, Objects.requireNonNullElse(reason, ""));
        }
    }

    private Reply changeHold(ApiRequest request, PayoutHoldAction action) {
        Optional<OperatorLedger> ledger = ledgerWithoutWallet(request);
        if (ledger.isEmpty()) {
            return runCommand(request, (run, same) -> action.submit(run));
        }
        ledger.get().apply(action);
        return Reply.ok(PaymentViews.Status.of(ledger.get().statusWithoutWallet()));
    }

    /** Returns empty if the coin has a wallet, or its ledger is not in this process. */
    private Optional<OperatorLedger> ledgerWithoutWallet(ApiRequest request) {
        return LedgerRoutes.findCoin(pool, request)
                .filter(coin -> request.coin().payouts().isEmpty())
                .map(coin -> coin.treasury().operatorLedger());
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

    private Reply runCommand(ApiRequest request, Command command) {
        PayoutRun payments = payoutRun(request);
        return await(command.execute(payments, request))
                .map(status -> Reply.ok(PaymentViews.Status.of(status)))
                .orElseGet(() -> Reply.accepted(PaymentViews.Status.of(payments.status())));
    }

    private Reply runPreview(Operation operation, ApiRequest request, Preview preview) {
        PayoutRun payments = payoutRun(request);
        Object key = List.of(payments, operation, Objects.requireNonNull(request.body()));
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
