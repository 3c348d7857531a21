package io.otedama.gateway.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BinaryNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.chain.Network;
import io.otedama.gateway.auth.Caller;
import io.otedama.gateway.auth.Scope;
import io.otedama.gateway.view.CoinList;
import io.otedama.gateway.view.CoinViews;
import io.otedama.gateway.view.Cursor;
import io.otedama.gateway.view.Page;
import io.otedama.internal.Calls;
import io.otedama.spi.PoolQuery;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * An authenticated and authorized request, with helpers that parse its parameters and throw a {@link ProblemException} for
 * invalid ones.
 *
 * @param path the decoded path parameters
 * @param query the decoded query parameters
 * @param body a JSON object; null if the route takes no body
 * @param bodySchema the name of the body's schema
 * @param coins the pool's coins, one of which the query may select
 */
public record ApiRequest(
        Map<String, String> path,
        Map<String, String> query,
        @Nullable JsonNode body,
        String bodySchema,
        Caller caller,
        AccessRule access,
        CoinList coins) {
    /** The default page size. */
    public static final int DEFAULT_LIMIT = 50;

    /** The maximum length of a search term or reason in a query or body. */
    public static final int MAX_TEXT_CHARS = 256;

    public ApiRequest {
        path = Map.copyOf(path);
        query = Map.copyOf(query);
    }

    /** Returns whether the caller may read health details, which can contain addresses, paths and the operator's notes. */
    public boolean mayReadHealthDetails() {
        return caller.has(Scope.READ) || caller.has(Scope.ADMIN_READ);
    }

    /** See {@link AccessRule#isConfined}. */
    public boolean isConfined() {
        return access.isConfined(caller);
    }

    /** Returns whether a block or ranking may name this account to the caller. */
    public boolean showsName(String account) {
        return access.showsName(caller, account);
    }

    /** Returns a path parameter, which the route must declare. */
    public String param(String name) {
        return Objects.requireNonNull(path.get(name), () -> "the route has no parameter " + name);
    }

    public Optional<String> text(String name) {
        String value = query.get(name);
        if (value != null && value.length() > MAX_TEXT_CHARS && !name.equals("cursor")) {
            throw badRequest(name + " has more than " + MAX_TEXT_CHARS + " characters");
        }
        return Optional.ofNullable(value).filter(v -> !v.isEmpty());
    }

    /** Returns a query parameter that must be one of the given choices. The first choice is the default. */
    public String choice(String name, List<String> choices) {
        String value = text(name).orElse(choices.get(0));
        if (!choices.contains(value)) {
            throw badRequest(name + " must be one of " + String.join(", ", choices));
        }
        return value;
    }

    public Optional<Long> number(String name) {
        return text(name)
                .map(value -> Calls.parsed(() -> Long.valueOf(value))
                        .orElseThrow(() -> badRequest(name + " is not a whole number")));
    }

    /** Returns the requested page size. */
    public int limit() {
        return limit(DEFAULT_LIMIT, PoolQuery.MAX_PAGE);
    }

    /** Returns the requested page size of a list with its own default and maximum. */
    public int limit(int defaultLimit, int maxLimit) {
        long limit = number("limit").orElse((long) defaultLimit);
        if (limit < 1 || limit > maxLimit) {
            throw badRequest("limit must be 1 to " + maxLimit);
        }
        return (int) limit;
    }

    public @Nullable String cursor() {
        return text("cursor").orElse(null);
    }

    /**
     * Returns the coin that the query names by ticker or chain, or the pool's main coin if it names none.
     *
     * @throws ProblemException if the pool does not mine that coin; the message lists the merge-mined ones
     */
    public CoinViews coin() {
        return coinAmong(coins.all()).orElseGet(coins::own);
    }

    /**
     * Returns the candidate that the query names, or empty if it names no coin.
     *
     * @throws ProblemException if the named coin is not among the candidates
     */
    public Optional<CoinViews> coinAmong(List<CoinViews> candidates) {
        return text(ApiRoute.COIN)
                .map(name -> candidates.stream()
                        .filter(coin -> coin.name().isCalled(name))
                        .findFirst()
                        .orElseThrow(() -> unknownCoin(name)));
    }

    private ProblemException unknownCoin(String name) {
        List<String> tickers =
                coins.merged().stream().map(coin -> coin.name().ticker()).toList();
        return notFound("No coin '" + name + "' is merge-mined"
                + (tickers.isEmpty() ? "" : ", only " + String.join(", ", tickers))
                + "; leave coin out for the pool's own");
    }

    /**
     * Returns the query store of {@link #coin}.
     *
     * @throws ProblemException if there is none
     */
    public PoolQuery store() {
        return coin().query()
                .orElseThrow(() -> new ProblemException(
                        ProblemType.NO_STORE, "This route needs the query store; start the pool with --data"));
    }

    /**
     * Returns the requested page of a store's rows.
     *
     * @param fetchRows fetches rows newest first, given an exclusive upper key and a limit
     * @param keyOf extracts the key that pages are ordered by
     */
    public <T> Page<T> rows(BiFunction<Long, Integer, List<T>> fetchRows, ToLongFunction<T> keyOf) {
        String cursor = cursor();
        long before = cursor == null
                ? PoolQuery.NEWEST
                : page(() -> Long.parseLong(Cursor.parts(cursor, 1).get(0)));
        int limit = limit();
        List<T> rows = fetchRows.apply(before, limit);
        // A full last page is followed by an empty one, because fetching one extra row would double the number of
        // cached pages.
        return rows.size() < limit
                ? Page.whole(rows)
                : new Page<>(rows, Cursor.of(Long.toString(keyOf.applyAsLong(rows.get(rows.size() - 1)))));
    }

    /** Runs a paging operation, and reports an invalid or foreign cursor as a bad request. */
    public static <T> T page(Supplier<T> list) {
        // The original error describes the cursor's content, which is internal.
        return Calls.parsed(list)
                .orElseThrow(() -> badRequest(
                        "The cursor does not belong to this list and sort order: leave it out for the first page"));
    }

    /** Runs an action, and reports its IllegalArgumentException as a bad request. */
    public static <T> T validated(Supplier<T> action) {
        try {
            return action.get();
        } catch (IllegalArgumentException e) {
            throw badRequest(String.valueOf(e.getMessage()));
        }
    }

    /** Like {@link #validated(Supplier)}, for an action that only this field of the body can make fail. */
    public static <T> T validated(String field, Supplier<T> action) {
        try {
            return action.get();
        } catch (IllegalArgumentException e) {
            throw ProblemException.invalid(field, String.valueOf(e.getMessage()));
        }
    }

    /** Returns the body as a record that has a component for each field of its schema, apart from {@code dryRun}. */
    public <T extends Record> T bodyAs(Class<T> type) {
        BodyAmounts amounts = new BodyAmounts(() -> Network.named(coin().name().chain()));
        return BodyBinder.bind(Objects.requireNonNull(body), Schemas.named(bodySchema), type, amounts);
    }

    /** Returns whether the body asks only for a preview. */
    public boolean isDryRun() {
        if (body instanceof ObjectNode fields && fields.has(ApiRoute.DRY_RUN)) {
            BodyShape.checkField("", fields, ApiRoute.DRY_RUN, Schemas.named(bodySchema));
            return fields.get(ApiRoute.DRY_RUN).booleanValue();
        }
        return false;
    }

    /** Returns the value of a body's {@code seconds} field as a duration. */
    public static Duration seconds(long seconds, Duration max) {
        if (seconds < 1 || seconds > max.toSeconds()) {
            throw badRequest("'seconds' must be 1 to " + max.toSeconds());
        }
        return Duration.ofSeconds(seconds);
    }

    /** Returns the uploaded file, and removes it from the body, which is logged afterwards. */
    public byte[] takeBodyFile() {
        JsonNode file = body instanceof ObjectNode fields ? fields.remove(ApiRoute.FILE) : null;
        byte[] content = file instanceof BinaryNode decoded
                ? decoded.binaryValue()
                : Optional.ofNullable(file)
                        .filter(JsonNode::isTextual)
                        .flatMap(text -> Calls.parsed(() -> Base64.getDecoder().decode(text.textValue())))
                        .orElseThrow(() -> badRequest("the body needs '" + ApiRoute.FILE
                                + "': the file's bytes in Base64, without line breaks"));
        if (content.length > Uploads.MAX_FILE_BYTES) {
            throw new ProblemException(ProblemType.BODY_TOO_LARGE, Uploads.TOO_LARGE);
        }
        return content;
    }

    /** Creates a 400 Bad Request error. */
    public static ProblemException badRequest(String detail) {
        return new ProblemException(ProblemType.BAD_REQUEST, detail);
    }

    public static ProblemException notStarted() {
        return new ProblemException(ProblemType.UNAVAILABLE, "The pool has not started yet", 2);
    }

    public static ProblemException notFound(String detail) {
        return new ProblemException(ProblemType.NOT_FOUND, detail);
    }
}
