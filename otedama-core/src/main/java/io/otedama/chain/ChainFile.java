package io.otedama.chain;

import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses a chain file; {@link Chains} documents the format. Not thread-safe. */
final class ChainFile {
    private static final List<String> COINS = List.of(
            "bitcoin",
            "bitcoin-testnet5",
            "bitcoin-signet",
            "litecoin",
            "dogecoin",
            "pepecoin",
            "namecoin",
            "bitcoin-cash",
            "digibyte",
            "bells",
            "luckycoin",
            "junkcoin",
            "dingocoin",
            "fractal",
            "ecash",
            "dash");

    /** Keys that the next chain in the same file does not inherit. */
    private static final Set<String> NOT_INHERITED =
            Set.of(ChainFields.NAME, "genesis", "block", "daemon", "coming", "leftBy");

    private static final int MAX_CHAINS = 1_000;

    private static final Pattern COMMENT = Pattern.compile("#.*");

    /** Invisible characters that editors and web pages insert. */
    private static final Pattern INVISIBLE_CHARS = Pattern.compile("[\u200b\ufeff]");

    private static final Pattern HORIZONTAL_SPACE = Pattern.compile("\\h");

    private final String file;
    private final List<Network> known;
    private final List<ConfigProblem> problems = new ArrayList<>();
    private final List<Network> parsed = new ArrayList<>();

    /**
     * @param file the file name, for error messages
     * @param known the chains whose names are already taken
     */
    ChainFile(String file, List<Network> known) {
        this.file = file;
        this.known = new ArrayList<>(known);
    }

    /** Loads the built-in chains from the resources next to this class. */
    static List<Network> builtIn() {
        List<Network> all = new ArrayList<>();
        for (String coin : COINS) {
            String name = coin + ".txt";
            try (InputStream in = Objects.requireNonNull(ChainFile.class.getResourceAsStream(name), name)) {
                all.addAll(new ChainFile(name, all).parse(new String(in.readAllBytes(), StandardCharsets.UTF_8)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return List.copyOf(all);
    }

    /**
     * Parses all chains in a text.
     *
     * @throws ConfigurationException naming each invalid line
     */
    List<Network> parse(String text) {
        Map<String, String> values = new HashMap<>();
        // The line on which each value was set; a chain inherits values from the previous one.
        Map<String, Integer> lines = new HashMap<>();
        Set<String> seenKeys = new HashSet<>(); // The keys set for the current chain.
        int startLine = 0;
        int lineNumber = 0;
        for (String line : INVISIBLE_CHARS.matcher(text).replaceAll("").lines().toList()) {
            lineNumber++;
            String stripped = stripComment(line);
            if (problems.size() >= SavedText.MAX_PROBLEMS) {
                throw new ConfigurationException(problems);
            }
            if (stripped.isEmpty()) {
                continue;
            }
            if (stripped.length() > SavedText.MAX_LINE_CHARS) {
                problem(
                        lineNumber,
                        "has " + stripped.length() + " characters",
                        "Use at most " + SavedText.MAX_LINE_CHARS + " per line");
                continue;
            }
            int colon = stripped.indexOf(':');
            String key = colon < 0 ? stripped : stripped.substring(0, colon);
            if (colon < 0 || !ChainFields.KEYS.contains(key)) {
                problem(
                        lineNumber,
                        "'" + key + "' is not a known key",
                        "Write one of " + String.join(", ", ChainFields.KEYS));
                continue;
            }
            if (key.equals(ChainFields.NAME)) {
                finish(startLine, values, lines);
                values.keySet().removeAll(NOT_INHERITED);
                lines.keySet().removeAll(NOT_INHERITED);
                seenKeys.clear();
                startLine = lineNumber;
            } else if (startLine == 0) {
                problem(
                        lineNumber,
                        key + " appears before the first name: line",
                        "Begin with name: and the name of the chain");
                startLine = lineNumber;
            }
            if (!seenKeys.add(key)) {
                problem(lineNumber, key + " appears twice", "Remove one, or start another chain with name:");
            }
            lines.put(key, lineNumber);
            values.put(key, value(key, stripped.substring(colon + 1).strip()));
        }
        if (startLine == 0) {
            problem(1, "defines no chain", "Begin with name: and the name of the chain");
        }
        finish(startLine, values, lines);
        if (!problems.isEmpty()) {
            throw new ConfigurationException(problems);
        }
        return List.copyOf(parsed);
    }

    private static String stripComment(String line) {
        String text = COMMENT.matcher(line).replaceFirst("");
        return HORIZONTAL_SPACE.matcher(text).replaceAll(" ").strip();
    }

    /** Normalises a value: hex digits may be upper case. */
    private static String value(String key, String text) {
        return key.equals("versionMask") || key.equals("forbiddenParentBits") ? text.toLowerCase(Locale.ROOT) : text;
    }

    private void finish(int line, Map<String, String> values, Map<String, Integer> lines) {
        if (line == 0) {
            return;
        }
        if (parsed.size() >= MAX_CHAINS) {
            problem(line, "is chain number " + (parsed.size() + 1), "Describe at most " + MAX_CHAINS + " in one file");
            throw new ConfigurationException(problems);
        }
        int problemsBefore = problems.size();
        Network network = new ChainFields(
                        values, (key, problem, remedy) -> problem(lines.getOrDefault(key, line), problem, remedy))
                .network(known);
        if (network == null || problems.size() > problemsBefore) {
            return;
        }
        Network other = find(network.name());
        Network valid = other == null ? network : newer(other, network);
        if (valid == null) {
            problem(
                    line,
                    network.name() + " is already defined with different values",
                    "Choose another name, or add checked: with a newer date to replace the existing definition");
            return;
        }
        parsed.add(valid);
        if (other == null) {
            known.add(network);
        }
    }

    /** Picks the definition that wins among two with the same name; null if they conflict. */
    private static @Nullable Network newer(Network known, Network parsed) {
        LocalDate knownChecked = known.rules().needs().checked();
        LocalDate checked = parsed.rules().needs().checked();
        if (checked != null && known.id().equals(parsed.id())) {
            return knownChecked == null || !checked.isBefore(knownChecked) ? parsed : known;
        }
        ChainRules rules = parsed.rules();
        ChainRules dated = rules.with(
                rules.coinbaseMaturity(), known.rules().needs(), known.rules().fees());
        return known.equals(parsed.with(parsed.algorithm(), dated)) ? known : null;
    }

    private @Nullable Network find(String name) {
        return known.stream().filter(n -> n.name().equals(name)).findFirst().orElse(null);
    }

    private void problem(int line, String problem, String remedy) {
        problems.add(new ConfigProblem(file + ":" + line, problem, remedy));
    }
}
