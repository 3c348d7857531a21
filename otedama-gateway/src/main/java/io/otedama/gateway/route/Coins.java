package io.otedama.gateway.route;

import io.otedama.gateway.http.ApiRequest;
import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.http.ProblemException;
import io.otedama.gateway.http.ProblemType;
import io.otedama.gateway.view.CoinList;
import io.otedama.gateway.view.CoinViews;
import io.otedama.gateway.view.Cursor;
import io.otedama.gateway.view.Page;
import io.otedama.spi.PoolQuery;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** The coin that a query is about, and pages of its store. */
final class Coins {
    private Coins() {}

    /** Rows newest first, from before a number. */
    @FunctionalInterface
    interface Question<T> {
        List<T> ask(long before, int limit);
    }

    /**
     * By ticker or chain; the pool's own when the query names none.
     *
     * @throws ProblemException when the pool does not earn it; names those that it mines along
     */
    static CoinViews of(CoinList coins, ApiRequest request) {
        return request.text(ApiRoute.COIN)
                .map(name -> named(name, coins.all(), coins))
                .orElseGet(coins::own);
    }

    /**
     * @throws ProblemException when it is not among these
     */
    static CoinViews named(String name, List<CoinViews> among, CoinList coins) {
        return among.stream()
                .filter(coin -> coin.name().isCalled(name))
                .findFirst()
                .orElseThrow(() -> unknown(coins, name));
    }

    private static ProblemException unknown(CoinList coins, String name) {
        List<String> tickers =
                coins.merged().stream().map(coin -> coin.name().ticker()).toList();
        return ApiRequest.notFound("No coin '" + name + "' is mined along"
                + (tickers.isEmpty() ? "" : ", only " + String.join(", ", tickers))
                + "; leave coin out for the pool's own");
    }

    /**
     * @throws ProblemException when there is none for the coin
     */
    static PoolQuery store(CoinViews coin) {
        return coin.query()
                .orElseThrow(() -> new ProblemException(
                        ProblemType.NO_STORE, "This is told from the pool's store, and it keeps none (--data)"));
    }

    /**
     * @param number that pages go by
     */
    static <T, V> Page<V> page(
            ApiRequest request, Question<T> question, ToLongFunction<T> number, Function<T, V> view) {
        String cursor = request.cursor();
        long before = cursor == null ? PoolQuery.NEWEST : ApiRequest.page(() -> Cursor.number(cursor));
        int limit = request.limit();
        List<T> rows = question.ask(before, limit);
        List<V> items = rows.stream().map(view).toList();
        // a full last page is followed by an empty one: asking for one row more would double the pages that are cached
        return rows.size() < limit
                ? Page.whole(items)
                : new Page<>(items, Cursor.ofNumber(number.applyAsLong(rows.get(rows.size() - 1))));
    }
}
