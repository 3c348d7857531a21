package io.otedama.gateway.view;

import io.otedama.WorkerSnapshot;
import io.otedama.security.WorkerNames;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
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

    private static final Comparator<MinerView.Row> BY_ACCOUNT = Comparator.comparing(MinerView.Row::account);
    private static final Comparator<MinerView.Row> BY_HASHRATE =
            Comparator.comparingDouble(MinerView.Row::hashrate).reversed().thenComparing(MinerView.Row::account);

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
        Stream<WorkerSnapshot> rows = IntStream.range(0, ascending.size())
                .mapToObj(i -> ascending.get(descending ? ascending.size() - 1 - i : i))
                .filter(worker -> last == null || direction * order.compare(worker, key, last.get(1), nowMillis) > 0)
                .filter(filter);
        Function<WorkerSnapshot, String> cursorAfter = row -> Cursor.of(
                order.queryName(), String.valueOf(descending), Long.toString(order.key(row, nowMillis)), row.name());
        return Page.first(rows, limit, cursorAfter);
    }

    /** Returns a test for a case-insensitive substring of the worker or account name. An empty one matches all. */
    public static Predicate<WorkerSnapshot> matching(String search) {
        String searchTerm =
                WorkerNames.withAsciiWorker("." + search).substring(1).toLowerCase(Locale.ROOT);
        return worker -> searchTerm.isEmpty()
                || worker.name().toLowerCase(Locale.ROOT).contains(searchTerm)
                || worker.account().toLowerCase(Locale.ROOT).contains(searchTerm);
    }

    /**
     * Returns a page of accounts.
     *
     * @param listed selects the accounts that the caller may see
     * @param search a case-insensitive substring of the account name; empty to match all
     * @throws IllegalArgumentException if the cursor belongs to another sort order
     */
    public static Page<MinerView.Row> ofMiners(
            PoolPicture picture,
            Predicate<String> listed,
            String sort,
            String search,
            @Nullable String cursor,
            int limit) {
        Comparator<MinerView.Row> order = sort.equals("account") ? BY_ACCOUNT : BY_HASHRATE;
        List<String> last = cursor == null ? null : Cursor.keyAndName(cursor, sort);
        MinerView.Row after =
                last == null ? null : new MinerView.Row(last.get(1), 0, 0, Double.parseDouble(last.get(0)), 0, 0, null);
        String searchTerm = search.toLowerCase(Locale.ROOT);
        Stream<MinerView.Row> rows = picture.miners().values().stream()
                .filter(miner -> listed.test(miner.account()))
                .filter(miner -> miner.account().toLowerCase(Locale.ROOT).contains(searchTerm))
                .map(MinerTotals::row)
                .filter(row -> after == null || order.compare(row, after) > 0)
                .sorted(order);
        return Page.first(rows, limit, row -> Cursor.of(sort, Double.toString(row.hashrate()), row.account()));
    }
}
