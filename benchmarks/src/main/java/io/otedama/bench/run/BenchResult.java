package io.otedama.bench.run;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The result of one benchmark run: its parameters and the measured numbers, whose names include their units. Not
 * thread-safe.
 *
 * <pre>
 *   {"name": …, "date": "2026-01-31T12:00:00Z", "commit": …, "machine": {…}, "parameters": {…}, "numbers": {…},
 *    "failed": the reason, only if the run failed}
 * </pre>
 */
public final class BenchResult {
    static final ObjectMapper JSON = new ObjectMapper();

    private final String name;
    private final String date = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    private final Machine machine = Machine.ofThisProcess();
    private final Map<String, Object> parameters = new LinkedHashMap<>();
    private final Map<String, Object> numbers = new LinkedHashMap<>();

    private @Nullable String failure;

    /**
     * Creates an empty result.
     *
     * @param name the benchmark's name
     */
    public BenchResult(String name) {
        this.name = name;
    }

    /**
     * Records a parameter of the run.
     *
     * @param value a number, string or boolean, or a map or list of these
     */
    public BenchResult parameter(String key, Object value) {
        parameters.put(key, value);
        return this;
    }

    /**
     * Records a measured value.
     *
     * @param value a number, string or boolean, or a map or list of these
     */
    public BenchResult number(String key, Object value) {
        numbers.put(key, value);
        return this;
    }

    /**
     * Adds an empty list to the measured values, for the caller to fill. Its content is kept if the run fails later.
     */
    public ArrayNode list(String key) {
        ArrayNode list = JSON.createArrayNode();
        numbers.put(key, list);
        return list;
    }

    /** Marks the run as failed. Earlier measurements are kept. */
    public void markFailed(Throwable cause) {
        failure = cause.getMessage() == null ? cause.toString() : cause.getMessage();
    }

    /** Returns a copy of the values measured so far. */
    public Map<String, Object> numbers() {
        return Map.copyOf(numbers);
    }

    /** Returns the complete result. Its date is the start of the run, in UTC. */
    public ObjectNode toJson() {
        ObjectNode json = object().put("name", name).put("date", date);
        URL program = BenchResult.class.getProtectionDomain().getCodeSource().getLocation();
        String commit = commitOf(Path.of(URI.create(program.toString())).resolveSibling(""));
        if (!commit.isEmpty()) {
            json.put("commit", commit);
        }
        json.set("machine", JSON.valueToTree(machine));
        json.set("parameters", JSON.valueToTree(parameters));
        json.set("numbers", JSON.valueToTree(numbers));
        return failure == null ? json : json.put("failed", failure);
    }

    /** Creates a JSON object for a group of related values. */
    public static ObjectNode object() {
        return JSON.createObjectNode();
    }

    /**
     * Returns the Git commit of the tree in which this program was built. Empty without a repository or without Git.
     */
    static String commitOf(Path directory) {
        try {
            return Programs.output(List.of("git", "-C", directory.toString(), "rev-parse", "--verify", "HEAD"))
                    .strip();
        } catch (IOException e) {
            return "";
        }
    }

    /** Formats the result for people to read, with one line per value. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(name).append(" on ").append(machine);
        parameters.forEach((key, value) ->
                text.append("\n  ").append(key).append(' ').append(value).append(" (given)"));
        numbers.forEach(
                (key, value) -> text.append("\n  ").append(key).append(' ').append(value));
        return text.toString();
    }

    /**
     * Rounds to three decimals, which is more than the accuracy of any of these measurements. Returns -1 for a value
     * that is not finite.
     */
    public static double round(double value) {
        return Double.isFinite(value) ? Double.parseDouble(String.format(Locale.ROOT, "%.3f", value)) : -1;
    }
}
