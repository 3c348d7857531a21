package io.otedama.bench.summary;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The JSON result files in one directory. */
record Results(Path directory) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * One result file. Paths are JSON pointers without the leading slash; a missing number causes an {@link
     * IllegalStateException}.
     */
    record Result(Path file, JsonNode json) {
        double number(String path) {
            return required(json.at("/numbers/" + path), path);
        }

        boolean hasNumber(String path) {
            return json.at("/numbers/" + path).isNumber();
        }

        /** Returns a number divided by 1,000: for example milliseconds where the file has microseconds. */
        double thousands(String path) {
            return number(path) / 1e3;
        }

        double parameter(String key) {
            return required(json.at("/parameters/" + key), key);
        }

        String text(String path) {
            return json.at("/" + path).asText();
        }

        /**
         * Returns a score from JMH's result file.
         *
         * @param benchmark the end of the benchmark's name
         * @param parameters the values that must match, for those parameters that the benchmark has
         */
        Score score(String benchmark, Map<String, String> parameters) {
            for (JsonNode result : json) {
                boolean matches = parameters.entrySet().stream()
                        .allMatch(p -> result.at("/params/" + p.getKey())
                                .asText(p.getValue())
                                .equals(p.getValue()));
                if (matches && result.path("benchmark").asText().endsWith("." + benchmark)) {
                    return new Score(
                            required(result.at("/primaryMetric/score"), benchmark),
                            result.at("/primaryMetric/scoreError").asDouble(Double.NaN));
                }
            }
            throw new IllegalStateException(file + " has no " + benchmark + " with " + parameters);
        }

        /** Returns whether JMH's result file has a benchmark whose name ends with the given text. */
        boolean hasScore(String benchmark) {
            return json.valueStream()
                    .anyMatch(result -> result.path("benchmark").asText().endsWith("." + benchmark));
        }

        private double required(JsonNode value, String name) {
            if (!value.isNumber()) {
                throw new IllegalStateException(file + " has no number at " + name);
            }
            return value.doubleValue();
        }
    }

    /**
     * Returns the sorted names of all result files.
     *
     * @throws IllegalStateException if the directory does not exist
     */
    List<String> names() {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.toFile().getName())
                    .filter(name -> name.endsWith(".json"))
                    .map(name -> name.substring(0, name.length() - ".json".length()))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new IllegalStateException(directory + " cannot be listed: " + e, e);
        }
    }

    /**
     * Returns a Markdown list of the day and host of each result, as a warning that results from several are not
     * comparable. Empty if all are from the same day and host.
     */
    String origins() {
        Map<String, List<String>> files = new TreeMap<>();
        for (String name : names()) {
            Result result = get(name);
            String date = result.text("date"); // JMH's result file has no date.
            if (!date.isEmpty()) {
                String origin = date.substring(0, date.indexOf('T')) + ", " + result.text("machine/cores")
                        + " cores of " + result.text("machine/cpuModel");
                files.computeIfAbsent(origin, first -> new ArrayList<>()).add(name);
            }
        }
        StringBuilder text = new StringBuilder("These results are of several days or machines:\n\n");
        files.forEach((origin, names) -> text.append("- " + origin + ": " + String.join(", ", names) + "\n"));
        return files.size() < 2 ? "" : text + "\n";
    }

    /** Returns a result; empty if it is missing or its run failed. */
    Optional<Result> find(String name) {
        return Optional.of(name).filter(names()::contains).map(this::get).filter(result -> !result.json.has("failed"));
    }

    /** Returns the results whose names start with this, without those whose runs failed. */
    List<Result> startingWith(String prefix) {
        return names().stream()
                .filter(name -> name.startsWith(prefix))
                .flatMap(name -> find(name).stream())
                .toList();
    }

    /**
     * Reads a result.
     *
     * @param name the file name without {@code .json}
     */
    Result get(String name) {
        Path file = directory.resolve(name + ".json");
        try {
            return new Result(file, JSON.readTree(file.toFile()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
