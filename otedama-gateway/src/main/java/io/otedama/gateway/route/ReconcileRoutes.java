package io.otedama.gateway.route;

import static io.otedama.gateway.route.LedgerRoutes.coinOf;
import static io.otedama.gateway.route.LedgerRoutes.perform;
import static io.otedama.gateway.route.LedgerRoutes.validated;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.Reconciliation.AccountEdit;
import io.otedama.Reconciliation.Attribution;
import io.otedama.Reconciliation.Edits;
import io.otedama.Reconciliation.Kind;
import io.otedama.Reconciliation.ManualPayment;
import io.otedama.Reconciliation.TransactionEdit;
import io.otedama.gateway.http.ApiRequest;
import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.http.Permission;
import io.otedama.gateway.http.Reply;
import io.otedama.gateway.view.PoolSource;
import io.otedama.internal.Calls;
import io.otedama.operator.ReconcileAction;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The routes that show and approve the reconciliation sheet of a restored ledger. */
public final class ReconcileRoutes {
    private static final String PATH = "/api/v1/admin/ledger/reconcile";
    private static final String EDITS = ApiRoute.EDITS;

    private final PoolSource pool;

    public ReconcileRoutes(PoolSource pool) {
        this.pool = pool;
    }

    public List<ApiRoute> routes() {
        return List.of(
                ApiRoute.get(PATH, Permission.ADMIN_READ, this::show)
                        .withSummary("The sheet that reconciles a restored ledger, without edits.")
                        .withCoins()
                        .returning("Reconciled", "The sheet.")
                        .failingWith(409),
                ApiRoute.post(PATH, this::reconcile)
                        .withSummary(
                                "Approves a reconciliation sheet, or previews it. A dry run returns the sheet with "
                                        + "the edits. Repeating an approval books nothing. Every request carries all edits, "
                                        + "and its body is limited to 64 KiB. For more, use a CSV file with the command "
                                        + "`ledger reconcile --edits`.")
                        .withCoins()
                        .withBody("ReconcileOrder")
                        .returning("Reconciled", "The sheet, and the record of its approval."));
    }

    private ReconcileAction.Report show(ApiRequest request) {
        return coinOf(pool, request).treasury().operatorLedger().preview(new ReconcileAction(Edits.NONE, ""));
    }

    private Reply reconcile(ApiRequest request) {
        String sheet = request.bodyFlag("dryRun")
                ? request.optionalBodyText("approve", ApiRequest.MAX_TEXT_CHARS).orElse("")
                : request.bodyText("approve", ApiRequest.MAX_TEXT_CHARS);
        Edits edits = request.hasBodyField(EDITS)
                ? edits(Objects.requireNonNull(request.body()).get(EDITS))
                : Edits.NONE;
        return validated(() -> Reply.ok(perform(pool, request, new ReconcileAction(edits, sheet))));
    }

    private static Edits edits(JsonNode edits) {
        BodyFields.requireObject(EDITS, edits, List.of("restore", "accounts", "transactions", "addresses", "payments"));
        return new Edits(
                BodyFields.text(EDITS, edits, "restore"),
                list(edits, "accounts", ReconcileRoutes::account),
                list(edits, "transactions", ReconcileRoutes::transaction),
                list(edits, "addresses", ReconcileRoutes::attribution),
                list(edits, "payments", ReconcileRoutes::payment));
    }

    private static <T> List<T> list(JsonNode edits, String field, BiFunction<String, JsonNode, T> parser) {
        String path = BodyFields.child(EDITS, field);
        BodyFields.require(!edits.has(field) || edits.get(field).isArray(), path, "must be a list");
        List<T> lines = new ArrayList<>();
        edits.path(field).forEach(line -> lines.add(parser.apply(path + "[" + lines.size() + "]", line)));
        return lines;
    }

    private static AccountEdit account(String path, JsonNode line) {
        BodyFields.requireObject(path, line, List.of("account", "correction", "part"));
        return new AccountEdit(
                BodyFields.text(path, line, "account"),
                Objects.requireNonNullElse(amount(path, line, "correction"), 0L),
                amount(path, line, "part"));
    }

    private static TransactionEdit transaction(String path, JsonNode line) {
        BodyFields.requireObject(path, line, List.of("txid", "kind", "account"));
        String word = BodyFields.text(path, line, "kind");
        Kind kind = Calls.parsed(() -> Kind.valueOf(word))
                .orElseThrow(() ->
                        BodyFields.invalid(BodyFields.child(path, "kind"), "must be one of " + List.of(Kind.values())));
        return new TransactionEdit(
                BodyFields.text(path, line, "txid"),
                kind,
                line.has("account") ? BodyFields.text(path, line, "account") : "");
    }

    private static Attribution attribution(String path, JsonNode line) {
        BodyFields.requireObject(path, line, List.of("address", "account", "amount"));
        return new Attribution(
                BodyFields.text(path, line, "address"),
                BodyFields.text(path, line, "account"),
                amount(path, line, "amount"));
    }

    private static ManualPayment payment(String path, JsonNode line) {
        BodyFields.requireObject(path, line, List.of("txid", "account", "amount"));
        Long amount = amount(path, line, "amount");
        if (amount == null) {
            throw BodyFields.invalid(BodyFields.child(path, "amount"), "is required");
        }
        return new ManualPayment(BodyFields.text(path, line, "txid"), BodyFields.text(path, line, "account"), amount);
    }

    private static @Nullable Long amount(String path, JsonNode line, String field) {
        if (!line.hasNonNull(field)) {
            return null;
        }
        JsonNode amount = line.get(field);
        BodyFields.require(
                amount.isIntegralNumber() && amount.canConvertToLong(),
                BodyFields.child(path, field),
                "must be a whole number of base units");
        return amount.longValue();
    }
}
