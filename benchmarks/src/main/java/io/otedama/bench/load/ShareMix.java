package io.otedama.bench.load;

import io.otedama.bench.miner.ShareKind;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/** The proportions in which the load generator sends valid shares and each kind of invalid share. Immutable. */
public record ShareMix(Map<ShareKind, Integer> weights, int sum) {
    private static final int MAX_WEIGHT = 1_000_000;
    private static final List<String> KINDS = List.of("good", "low", "duplicate", "stale", "malformed");

    /**
     * Parses a mix such as {@code good=95,stale=5}.
     *
     * @throws IllegalArgumentException describing the problem
     */
    static ShareMix parse(String text) {
        Map<ShareKind, Integer> weights = new EnumMap<>(ShareKind.class);
        for (String part : text.split(",", -1)) {
            String[] pair = part.trim().split("=", -1);
            if (!KINDS.contains(pair[0].toLowerCase(Locale.ROOT))) {
                throw new IllegalArgumentException("'" + pair[0] + "' is none of " + String.join(", ", KINDS));
            }
            if (pair.length != 2 || !pair[1].matches("\\d{1,7}") || Integer.parseInt(pair[1]) > MAX_WEIGHT) {
                throw new IllegalArgumentException(
                        "'" + part + "' is not KIND=WEIGHT with a weight of 0 to " + MAX_WEIGHT);
            }
            weights.put(ShareKind.valueOf(pair[0].toUpperCase(Locale.ROOT)), Integer.parseInt(pair[1]));
        }
        weights.values().removeIf(weight -> weight == 0);
        if (weights.isEmpty()) {
            throw new IllegalArgumentException("a mix needs a kind with a weight above 0, for example good=1");
        }
        return new ShareMix(
                weights, weights.values().stream().mapToInt(Integer::intValue).sum());
    }

    /** Returns whether no share is meant to be rejected. */
    public boolean isOnlyGood() {
        return weights.size() == 1 && weights.containsKey(ShareKind.GOOD);
    }

    ShareKind draw(SplittableRandom random) {
        int remaining = random.nextInt(sum);
        for (Map.Entry<ShareKind, Integer> entry : weights.entrySet()) {
            remaining -= entry.getValue();
            if (remaining < 0) {
                return entry.getKey();
            }
        }
        throw new IllegalStateException("weights do not add up");
    }

    @Override
    public String toString() {
        return weights.entrySet().stream()
                .map(entry -> entry.toString().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(","));
    }
}
