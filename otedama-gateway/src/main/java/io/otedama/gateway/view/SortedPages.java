package io.otedama.gateway.view;

import io.otedama.WorkerSnapshot;
import io.otedama.internal.ClientText;
import io.otedama.security.WorkerNames;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keyset pagination of workers and accounts. A cursor holds the sort key and name of the last row, so it keeps its place while
 * rows come and go. A row whose key changes between pages may appear twice or be missed.
 */
public final class SortedPages {
    /** The sort orders of the account list, as written in a query: highest hashrate first, or by name. */
    public static final List<String> MINER_SORTS = List.of("hashrate", "account");

    private SortedPages() {}

    /**
     * Returns a page of workers.
     *
     * @param filter selects the workers to list
     * @param cursor the cursor from the previous page, or null for the first page
     * @throws IllegalArgumentException if the cursor belongs to another sort order
     */
    public static Page<WorkerSnapshot> ofWorkers(
            List<WorkerSnapshot> ascending,
            WorkerOrder order,
            boolean descending,
            Predicate<WorkerSnapshot> filter,
            @Nullable String cursor,
            int limit,
            long nowMillis) {
        List<String> last =
                cursor == null ? null : Cursor.keyAndName(cursor, order.queryName(), String.valueOf(descending));
        long key = last == null ? 0 : Long.parseLong(last.get(0));
        int direction = descending ? -1 : 1;
        Stream<WorkerSnapshot> rows = after(
                        ascending.size(),
                        i -> ascending.get(descending ? ascending.size() - 1 - i : i),
                        worker -> last == null || direction * order.compare(worker, key, last.get(1), nowMillis) > 0)
                .filter(filter);
        Function<WorkerSnapshot, String> cursorAfter = row -> Cursor.of(
                order.queryName(), String.valueOf(descending), Long.toString(order.key(row, nowMillis)), row.name());
        return Page.first(rows, limit, cursorAfter);
    }

    /** Returns the rows from the first one that follows the cursor, which a binary search finds. */
    private static <T> Stream<T> after(int size, IntFunction<T> rowAt, Predicate<T> followsCursor) {
        int low = 0;
        int high = size;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (followsCursor.test(rowAt.apply(middle))) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return IntStream.range(low, size).mapToObj(rowAt);
    }

    /** Returns a test for a case-insensitive substring of an account's name. An empty one matches all. */
    public static Predicate<String> matchingAccount(String search) {
        String searchTerm = ClientText.lowerCase(search);
        return account ->
                searchTerm.isEmpty() || account.toLowerCase(Locale.ROOT).contains(searchTerm);
    }

    /** Returns a test for a case-insensitive substring of the worker or account name. An empty one matches all. */
    public static Predicate<WorkerSnapshot> matching(String search) {
        String searchTerm =
                ClientText.lowerCase(WorkerNames.withAsciiWorker("." + search).substring(1));
        return worker -> searchTerm.isEmpty()
                || worker.name().toLowerCase(Locale.ROOT).contains(searchTerm)
                || worker.account().toLowerCase(Locale.ROOT).contains(searchTerm);
    }

    /**
     * Returns a page of accounts.
     *
     * @param filter selects the accounts to list
     * @throws IllegalArgumentException if the cursor belongs to another sort order
     */
    public static Page<MinerView.Row> ofMiners(
            PoolPicture picture, Predicate<String> filter, String sort, @Nullable String cursor, int limit) {
        MinerOrder order = sort.equals("account") ? MinerOrder.ACCOUNT : MinerOrder.HASHRATE;
        List<String> last = cursor == null ? null : Cursor.keyAndName(cursor, sort);
        double hashrate = last == null ? 0 : Double.parseDouble(last.get(0));
        List<MinerTotals> sorted = picture.miners(order);
        Stream<MinerView.Row> rows = after(
                        sorted.size(),
                        sorted::get,
                        miner -> last == null || order.compare(miner, hashrate, last.get(1)) > 0)
                .filter(miner -> filter.test(miner.account()))
                .map(MinerTotals::row);
        return Page.first(rows, limit, row -> Cursor.of(sort, Double.toString(row.hashrate()), row.account()));
    }
}
