package io.otedama.activity;

import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Builds the details of a {@link Change}, such as {@code from=pool:fee, amount=0.5 BTC}. Not thread-safe. */
public final class Details {
    private static final int MAX_LISTED = 20;

    private final StringJoiner text = new StringJoiner(", ");

    /** Adds a value, unless it is null or empty. */
    public Details add(String name, @Nullable Object value) {
        if (value != null && !value.toString().isEmpty()) {
            text.add(name + "=" + value);
        }
        return this;
    }

    /** Adds an option if it is set. */
    public Details flag(String name, boolean isSet) {
        return add(name, isSet ? "yes" : null);
    }

    /** Adds an amount in coins, unless it is null. */
    public Details amount(String name, @Nullable Long baseUnits, Network chain) {
        return add(name, baseUnits == null ? null : coins(baseUnits, chain));
    }

    /** Adds a list of accounts with their amounts. */
    public Details amounts(String name, Map<String, Long> baseUnits, Network chain) {
        return add(name, list(baseUnits.entrySet(), entry -> entry.getKey() + " " + coins(entry.getValue(), chain)));
    }

    public static String coins(long baseUnits, Network chain) {
        return CoinUnit.of(chain).format(baseUnits, chain.rules().ticker());
    }

    /** Describes the first items, and counts the others. */
    public static <T> String list(Collection<T> items, Function<T, String> describe) {
        return list(items.stream().limit(MAX_LISTED).map(describe).toList(), items.size());
    }

    /** Lists the first of {@code total} items, and counts the others. */
    public static String list(List<String> first, int total) {
        List<String> listed = first.subList(0, Math.min(first.size(), MAX_LISTED));
        return String.join(", ", listed) + (total > listed.size() ? " and " + (total - listed.size()) + " more" : "");
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
