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
 *   {"name": …, "date": "2026-01-31T12:00:00Z", "commit": …, "machine": {…}, "parameters": {…}, "numbers": {…}, "failed": why, if it did}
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
     * @param name of the benchmark
     */
    public BenchResult(String name) {
        this.name = name;
    }

    /**
     * @param value number, text, truth value, or a map or list of such
     */
    public BenchResult parameter(String key, Object value) {
        parameters.put(key, value);
        return this;
    }

    /**
     * @param value number, text, truth value, or a map or list of such
     */
    public BenchResult number(String key, Object value) {
        numbers.put(key, value);
        return this;
    }

    /** A list among the numbers, to be filled: what is in it stays when the run fails later. */
    public ArrayNode list(String key) {
        ArrayNode list = JSON.createArrayNode();
        numbers.put(key, list);
        return list;
    }

    /** The run has failed; what was measured before stays. */
    public void failed(Throwable why) {
        failure = why.getMessage() == null ? why.toString() : why.getMessage();
    }

    /** The numbers so far, in the order they came. */
    public Map<String, Object> numbers() {
        return Map.copyOf(numbers);
    }

    /** Everything; the date is that of its beginning, in UTC. */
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

    /** For numbers that belong together. */
    public static ObjectNode object() {
        return JSON.createObjectNode();
    }

    /** Of the tree in which this program was built, as git says. Empty where there is no repository, or no git. */
    static String commitOf(Path directory) {
        try {
            return Programs.output(List.of("git", "-C", directory.toString(), "rev-parse", "--verify", "HEAD"))
                    .strip();
        } catch (IOException e) {
            return "";
        }
    }

    /** One line per number, for people. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(name).append(" on ").append(machine);
        parameters.forEach((key, value) ->
                text.append("\n  ").append(key).append(' ').append(value).append(" (given)"));
        numbers.forEach(
                (key, value) -> text.append("\n  ").append(key).append(' ').append(value));
        return text.toString();
    }

    /** Three significant decimals are more than any of these numbers is worth. */
    public static double round(double value) {
        return Double.isFinite(value) ? Double.parseDouble(String.format(Locale.ROOT, "%.3f", value)) : -1;
    }
}
