package io.otedama.gateway.view;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One page of a list.
 *
 * @param next the cursor of the next page; null on the last page
 */
public record Page<T>(List<T> items, @Nullable String next) {
    public Page {
        items = List.copyOf(items);
    }

    /** Returns a single page that holds all items. */
    public static <T> Page<T> whole(List<T> items) {
        return new Page<>(items, null);
    }

    /**
     * Returns the first rows as a page, with a cursor if more follow.
     *
     * @param cursorAfter builds the cursor from the last row of the page
     */
    public static <T> Page<T> first(Stream<T> rows, int limit, Function<T, String> cursorAfter) {
        List<T> found = rows.limit(limit + 1L).toList();
        return found.size() <= limit
                ? whole(found)
                : new Page<>(found.subList(0, limit), cursorAfter.apply(found.get(limit - 1)));
    }

    public <V> Page<V> map(Function<T, V> view) {
        return new Page<>(items.stream().map(view).toList(), next);
    }
}
