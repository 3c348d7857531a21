package io.otedama.gateway.route;

import static io.otedama.gateway.route.LedgerRoutes.perform;
import static io.otedama.gateway.route.LedgerRoutes.validated;

import io.otedama.Deposit;
import io.otedama.RewardSharing;
import io.otedama.RewardSharing.Method;
import io.otedama.Withdrawal;
import io.otedama.chain.Hash256;
import io.otedama.gateway.http.ApiRequest;
import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.http.Permission;
import io.otedama.gateway.http.Reply;
import io.otedama.gateway.view.PoolSource;
import io.otedama.operator.CloseRestoreAction;
import io.otedama.operator.ConfirmNewLedgerAction;
import io.otedama.operator.DepositAction;
import io.otedama.operator.RecoveredRewardsQuery;
import io.otedama.operator.RewardSharingAction;
import io.otedama.spi.CorrectionRecord;
import java.util.List;
import java.util.Map;

/** The routes with which the operator reconciles the ledger with the wallet. */
public final class FundsRoutes {
    private static final Map<String, Method> METHODS =
            Map.of("scheme", Method.SCHEME, "list", Method.LIST, "write-off", Method.WRITE_OFF);

    private final PoolSource pool;

    public FundsRoutes(PoolSource pool) {
        this.pool = pool;
    }

    public List<ApiRoute> routes() {
        return List.of(
                ApiRoute.post("/api/v1/admin/ledger/deposit", this::deposit)
                        .withSummary("Books money that the operator added to the pool's wallet.")
                        .withCoins()
                        .withBody("Deposit")
                        .returning("Deposited", "The effect of a deposit, in base units."),
                ApiRoute.read("/api/v1/admin/ledger/rewards", Permission.ADMIN_READ, this::rewards)
                        .withSummary("The mature rewards in the wallet whose blocks the ledger lacks.")
                        .withCoins()
                        .returning("RecoveredRewards", "The recovered rewards, in base units."),
                ApiRoute.post("/api/v1/admin/ledger/share", this::share)
                        .withSummary("Shares recovered rewards by the payout scheme or by a list, or writes them off.")
                        .withCoins()
                        .withBody("RewardSharing")
                        .returning("SharedRewards", "The effect of the decision, in base units."),
                ApiRoute.post(
                                "/api/v1/admin/ledger/confirm-new",
                                request -> Reply.ok(perform(pool, request, new ConfirmNewLedgerAction())))
                        .withSummary("Confirms a new ledger beside a wallet that a pool has used before.")
                        .withCoins()
                        .withOptionalBody("NewLedgerConfirmation")
                        .returning("ConfirmedNewLedger", "The effect of the confirmation."),
                ApiRoute.post(
                                "/api/v1/admin/ledger/close-restore",
                                request -> Reply.ok(perform(pool, request, new CloseRestoreAction())))
                        .withSummary("Declares the restore of an old copy finished. Deprecated: use ledger/reconcile. "
                                + "Rejected while lost payments are unbooked.")
                        .deprecated()
                        .withCoins()
                        .withOptionalBody("RestoreClosing")
                        .returning("ClosedRestore", "The effect of closing the restore."));
    }

    private Reply deposit(ApiRequest request) {
        String account =
                request.optionalBodyText("to", ApiRequest.MAX_TEXT_CHARS).orElse(Withdrawal.FEE_ACCOUNT);
        long amount = request.bodyNumber("amount")
                .orElseThrow(() -> ApiRequest.badRequest("the body needs 'amount' in base units"));
        String reason = request.bodyText("reason", CorrectionRecord.MAX_REASON_CHARS);
        return validated(() -> Reply.ok(perform(
                pool,
                request,
                new DepositAction(new Deposit(account, amount, reason, LedgerRoutes.reference(request))))));
    }

    private Reply rewards(ApiRequest request) {
        return Reply.ok(
                LedgerRoutes.coinOf(pool, request).treasury().operatorLedger().preview(new RecoveredRewardsQuery()));
    }

    private Reply share(ApiRequest request) {
        Method method = METHODS.get(request.bodyText("method", ApiRequest.MAX_TEXT_CHARS));
        if (method == null) {
            throw ApiRequest.badRequest("'method' must be scheme, list or write-off");
        }
        Hash256 block = request.optionalBodyText("block", ApiRequest.MAX_TEXT_CHARS)
                .map(LedgerRoutes::blockHash)
                .orElse(null);
        Map<String, Long> amounts =
                method == Method.LIST || request.hasBodyField("amounts") ? request.bodyAmounts("amounts") : Map.of();
        String reason = request.bodyText("reason", CorrectionRecord.MAX_REASON_CHARS);
        return validated(() -> Reply.ok(
                perform(pool, request, new RewardSharingAction(new RewardSharing(block, method, amounts, reason)))));
    }
}
