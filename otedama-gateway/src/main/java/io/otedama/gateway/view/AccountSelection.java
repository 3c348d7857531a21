package io.otedama.gateway.view;

import io.otedama.account.Payout;
import io.otedama.account.RegisteredAccount;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Filters, sorts and pages the registered accounts. A page costs one pass over all of them, and only its own rows are
 * sorted. Cursors work as in {@link SortedPages}.
 *
 * @param search a case-insensitive part of a name or of a payout address; empty to match all
 */
public record AccountSelection(String search, Filter filter, Sort sort, boolean descending, long nowMillis) {
    /** The accounts to list. */
    public enum Filter {
        ALL,
        OFFLINE,
        MINING,
        NOT_MINING,
        UNPAID,
        HELD,
        CLOSED,
        ADDRESS_CHANGE
    }

    /** The figure to sort by. Ties are in name order. */
    public enum Sort {
        NAME,
        BALANCE,
        HASHRATE,
        OFFLINE
    }

    /** An account with its figures. */
    public record Row(RegisteredAccount account, AccountStats stats) {}

    /** @param matched the number of selected accounts on all pages */
    public record Result(Page<Row> page, int matched) {}

    /** A place in the order of the list. */
    private record Position(long key, String name) {}

    /** Converts the search to lower case. */
    public AccountSelection {
        search = search.toLowerCase(Locale.ROOT);
    }

    /** Returns whether the selection or its order reveals anything about balances or workers. */
    public boolean usesStats() {
        return sort != Sort.NAME
                || List.of(Filter.OFFLINE, Filter.MINING, Filter.NOT_MINING, Filter.UNPAID)
                        .contains(filter);
    }

    /** Returns all selected accounts, sorted. */
    public List<RegisteredAccount> all(Collection<RegisteredAccount> accounts, Function<String, AccountStats> stats) {
        return selected(accounts, stats).sorted(this::compare).map(Row::account).toList();
    }

    /**
     * Returns a page of the selected accounts.
     *
     * @throws IllegalArgumentException if the cursor belongs to another sort order
     */
    public Result page(
            Collection<RegisteredAccount> accounts,
            Function<String, AccountStats> stats,
            @Nullable String cursor,
            int limit) {
        Position last = cursor == null ? null : position(cursor);
        FirstRows first = new FirstRows(limit + 1, this::compare);
        int matched = 0;
        for (RegisteredAccount account : accounts) {
            Row row = select(account, stats);
            if (row != null) {
                matched++;
                if (last == null || compare(row, last.key(), last.name()) > 0) {
                    first.offer(row);
                }
            }
        }
        return new Result(Page.first(first.sorted().stream(), limit, this::cursorAfter), matched);
    }

    private Stream<Row> selected(Collection<RegisteredAccount> accounts, Function<String, AccountStats> stats) {
        return accounts.stream().flatMap(account -> Stream.ofNullable(select(account, stats)));
    }

    private @Nullable Row select(RegisteredAccount account, Function<String, AccountStats> statsByName) {
        if (!search.isEmpty() && !matchesSearch(account)) {
            return null;
        }
        AccountStats stats = statsByName.apply(account.name());
        boolean isSelected = switch (filter) {
            case ALL -> true;
            case OFFLINE -> stats.offlineWorkers() > 0;
            case MINING -> stats.onlineWorkers() > 0;
            case NOT_MINING -> stats.onlineWorkers() == 0;
            case UNPAID -> stats.payable() > 0;
            case HELD -> account.settings().held();
            case CLOSED -> account.settings().closed();
            case ADDRESS_CHANGE ->
                !account.addressChanges().isEmpty()
                        && !account.pendingChanges(nowMillis).isEmpty();
        };
        return isSelected ? new Row(account, stats) : null;
    }

    private boolean matchesSearch(RegisteredAccount account) {
        for (Payout payout : account.settings().payouts().values()) {
            for (Payout.Part part : payout.payTo()) {
                if (containsSearch(part.address())) {
                    return true;
                }
            }
        }
        return containsSearch(account.name());
    }

    private boolean containsSearch(String text) {
        return text.toLowerCase(Locale.ROOT).contains(search);
    }

    private long key(Row row) {
        return switch (sort) {
            case NAME -> 0;
            case BALANCE -> row.stats().payable();
            // The bits of a double that is not negative have the same order as its value.
            case HASHRATE -> Double.doubleToLongBits(row.stats().hashrate());
            case OFFLINE -> row.stats().offlineWorkers();
        };
    }

    private int compare(Row first, Row second) {
        return compare(first, key(second), second.account().name());
    }

    private int compare(Row row, long otherKey, String otherName) {
        int direction = descending ? -1 : 1;
        int byKey = Long.compare(key(row), otherKey);
        return byKey != 0
                ? direction * byKey
                : (sort == Sort.NAME ? direction : 1) * row.account().name().compareTo(otherName);
    }

    private String cursorAfter(Row row) {
        return Cursor.of(
                sort.name(),
                String.valueOf(descending),
                Long.toString(key(row)),
                row.account().name());
    }

    private Position position(String cursor) {
        List<String> parts = Cursor.keyAndName(cursor, sort.name(), String.valueOf(descending));
        return new Position(Long.parseLong(parts.get(0)), parts.get(1));
    }

    /** Keeps the first rows in an order. Unlike a heap, it stays cheap when the rows arrive in the reverse order. */
    private static final class FirstRows {
        private final int count;
        private final Comparator<Row> order;
        private final List<Row> rows = new ArrayList<>();
        private @Nullable Row lastKept;

        FirstRows(int count, Comparator<Row> order) {
            this.count = count;
            this.order = order;
        }

        void offer(Row row) {
            if (lastKept == null || order.compare(row, lastKept) < 0) {
                rows.add(row);
                if (rows.size() == 2 * count) {
                    sorted().subList(count, rows.size()).clear();
                    lastKept = rows.get(count - 1);
                }
            }
        }

        List<Row> sorted() {
            rows.sort(order);
            return rows;
        }
    }
}
