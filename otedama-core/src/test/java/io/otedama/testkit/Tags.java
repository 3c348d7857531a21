package io.otedama.testkit;

/**
 * The JUnit tags of Otedama's tests, as in {@code @Tag(Tags.DAEMON)}. The root POM builds the tiers from them, and
 * {@code docs/contributing/testing.md} describes those. A test without a tag runs in every tier.
 */
public final class Tags {
    // The profile ci adds the tests with these tags.

    /** Needs only a JDK, but takes more than about half a second. */
    public static final String SLOW = "slow";

    /** Starts another JVM, or a cluster of pools. */
    public static final String PROCESS = "process";

    /** Needs a coin daemon or Monero's RandomX library. */
    public static final String DAEMON = "daemon";

    /** Needs Chromium. */
    public static final String BROWSER = "browser";

    /** Starts a PostgreSQL server. */
    public static final String POSTGRES = "postgres";

    /** Starts a Kafka broker. */
    public static final String KAFKA = "kafka";

    /** Starts an S3 server. */
    public static final String S3 = "s3";

    /** Follows a page of the manual. */
    public static final String GUIDE = "guide";

    /** Runs a benchmark briefly, to see that it works. */
    public static final String BENCHMARK = "benchmark";

    /** Runs a simulation of whole pools. */
    public static final String SIMULATION = "simulation";

    /** Takes too long for every change. The profile {@code long-runs} adds it. */
    public static final String LONG = "long";

    /** A check or measurement that is in no tier. It runs when a profile selects it or a command names it. */
    public static final String MANUAL = "manual";

    // Each of these is what one profile selects. They take no test out of a tier.

    public static final String ALL_COINS = "all-coins";
    public static final String DEBIAN = "debian";
    public static final String FOREIGN_POOL = "foreign-pool";
    public static final String FRESH_SEEDS = "fresh-seeds";
    public static final String GROWTH = "growth";
    public static final String JMH = "jmh";
    public static final String KILL = "kill";
    public static final String MERGED_HOUR = "merged-hour";
    public static final String PACKAGES = "packages";
    public static final String RESTART = "restart";
    public static final String ROUTES = "routes";
    public static final String SV2_REFERENCE = "sv2-reference";
    public static final String SYSTEMS = "systems";

    private Tags() {}
}
