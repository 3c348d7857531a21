package io.otedama.error;

import io.otedama.annotation.Internal;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/**
 * Suggests the known key closest to a misspelled one, by edit distance.
 */
@Internal
public final class NearestKey {
    private NearestKey() {}

    /** Returns the closest of the {@code known} keys, or empty if none is close. */
    public static Optional<String> of(String input, Collection<String> known) {
        String lower = input.toLowerCase(Locale.ROOT);
        int tolerance = Math.max(1, input.length() / 3);
        return known.stream()
                .sorted()
                .filter(key -> distance(lower, key.toLowerCase(Locale.ROOT)) <= tolerance)
                .min(Comparator.comparingInt(key -> distance(lower, key.toLowerCase(Locale.ROOT))));
    }

    /** Computes the edit distance, counting a swap of two adjacent characters as one edit. */
    static int distance(String a, String b) {
        int[][] cost = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                cost[i][j] = i == 0 || j == 0 ? i + j : cheapest(cost, a, b, i, j);
            }
        }
        return cost[a.length()][b.length()];
    }

    private static int cheapest(int[][] cost, String a, String b, int i, int j) {
        int substitution = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
        // Deletion or insertion.
        int best = Math.min(Math.min(cost[i - 1][j] + 1, cost[i][j - 1] + 1), cost[i - 1][j - 1] + substitution);
        boolean swapped = i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1);
        return swapped ? Math.min(best, cost[i - 2][j - 2] + 1) : best;
    }
}
