package io.otedama.gateway.view;

import io.otedama.spi.StoredWork;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** The periods that a hashrate chart offers, each with a resolution that yields a few hundred points. */
public enum ChartRange {
    DAY(Duration.ofDays(1), Duration.ofMinutes(5)),
    WEEK(Duration.ofDays(7), Duration.ofHours(1)),
    MONTH(Duration.ofDays(30), Duration.ofHours(4)),
    /** As far back as history is kept. */
    ALL(Duration.ofDays(StoredWork.KEPT_DAYS), Duration.ofDays(1));

    /** The values that the query parameter accepts. */
    public static final List<String> PARAMETER_VALUES = Arrays.stream(values())
            .map(range -> range.name().toLowerCase(Locale.ROOT))
            .toList();

    private final long millis;
    private final long bucketMillis;

    ChartRange(Duration length, Duration bucket) {
        this.millis = length.toMillis();
        this.bucketMillis = bucket.toMillis();
    }

    public static ChartRange of(String name) {
        return valueOf(name.toUpperCase(Locale.ROOT));
    }

    /** Returns the range with the finest resolution that covers a history of this age. */
    static ChartRange covering(long ageMillis) {
        return Arrays.stream(values())
                .filter(range -> ageMillis < range.millis)
                .findFirst()
                .orElse(ALL);
    }

    long bucketMillis() {
        return bucketMillis;
    }

    int buckets() {
        return (int) (millis / bucketMillis);
    }

    /** Returns the start of the first bucket of the range that ends now. */
    long start(long nowMillis) {
        return (nowMillis / bucketMillis - buckets() + 1) * bucketMillis;
    }
}
