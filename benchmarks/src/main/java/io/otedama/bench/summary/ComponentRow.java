package io.otedama.bench.summary;

import io.otedama.bench.summary.Results.Result;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A summary row for one benchmark of the stores or the federation. Their scores are in microseconds per operation.
 *
 * @param baselineName describes the method {@code baseline} of the same suite
 */
record ComponentRow(String description, String suite, String method, String baseline, String baselineName) {
    /** The parameters that the descriptions state, and with which {@code performance.sh} runs the suites. */
    static final Map<String, String> PARAMETERS = Map.of(
            "storedWorkers",
            "100000",
            "storedAccounts",
            "1000",
            "peerMessage",
            "COMPACT_BLOCK",
            "federationPools",
            "250");

    static final List<ComponentRow> ALL = List.of(
            load("default session store", "file"),
            load("Chronicle Map", "chronicle"),
            save("default session store", "file"),
            save("Chronicle Map, which does not fsync", "chronicle"),
            sql("one batch that changes 1,000 accounts", "StoreWrite", "batch"),
            sql("one balance", "StoreBalance", "uncached"),
            sql("one balance from the cache", "StoreBalance", "cached"),
            sql("one account's chart for a day", "StoreChart", "day"),
            new ComponentRow(
                    "federation: encoding and decoding a compact block of 4,000 transactions",
                    "FederationCodec",
                    "roundTrip",
                    "baselineCopy",
                    "copying its bytes"),
            new ComponentRow(
                    "federation: finding one of 250 pools, without the network",
                    "FederationLookup",
                    "find",
                    "baselineOneRequest",
                    "one request"));

    private static ComponentRow load(String store, String method) {
        return new ComponentRow(
                "loading one of 100,000 workers, " + store, "SessionLoad", method, "baselineHashMap", "a `HashMap`");
    }

    private static ComponentRow save(String store, String method) {
        return new ComponentRow(
                "saving 100,000 workers, " + store, "SessionSave", method, "baselineFsync", "a write and fsync");
    }

    private static ComponentRow sql(String operation, String suite, String method) {
        return new ComponentRow("SQLite query store: " + operation, suite, method, "baselineJdbc", "plain JDBC");
    }

    String figure(Result jmh) {
        return time(micros(jmh, method).value());
    }

    String comparison(Result jmh) {
        Score reference = micros(jmh, baseline);
        return micros(jmh, method).dividedBy(reference).times() + " the time of " + baselineName + " ("
                + time(reference.value()) + ")";
    }

    private Score micros(Result jmh, String name) {
        return jmh.score(suite + "Benchmark." + name, PARAMETERS);
    }

    private static String time(double micros) {
        return micros < 1_000
                ? String.format(Locale.ROOT, micros < 10 ? "%.2f µs" : "%.0f µs", micros)
                : String.format(Locale.ROOT, "%.1f ms", micros / 1e3);
    }
}
