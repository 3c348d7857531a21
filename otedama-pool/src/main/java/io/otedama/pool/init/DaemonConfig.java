package io.otedama.pool.init;

import io.otedama.chain.SavedText;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.BoundedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A daemon's configuration file and the files that it includes, interpreted by the rules of Bitcoin Core's {@code
 * doc/bitcoin-conf.md}: a network's section or prefix takes precedence over the top level, the first of several values
 * wins, and {@code noOPTION=1} cancels the values before it.
 *
 * <p>Reading never fails, because the daemon may be running regardless. Anything suspicious becomes a {@linkplain
 * #warnings warning}. Immutable once read.
 */
final class DaemonConfig {
    private static final String TOP_LEVEL = "";

    /** Options that apply only to the main network when they are set at the top level. */
    private static final Set<String> NETWORK_SPECIFIC_OPTIONS = Set.of("rpcport", "rpcbind");

    /** The options that select a network, with that network's section. */
    private static final List<Map.Entry<String, String>> NETWORK_SWITCHES = List.of(
            Map.entry("regtest", "regtest"),
            Map.entry("signet", "signet"),
            Map.entry("testnet", "test"),
            Map.entry("testnet4", "testnet4"),
            Map.entry("testnet5", "testnet5"));

    private static final Pattern QUOTED = Pattern.compile("[^=]*=\\s*([\"']).*\\1");

    private final DaemonKind kind;

    /** The values by {@code section.option} or {@code option}. An empty list means that the option is negated. */
    private final Map<String, List<String>> options = new HashMap<>();

    private final List<String> warnings = new ArrayList<>();

    private DaemonConfig(DaemonKind kind) {
        this.kind = kind;
    }

    static DaemonConfig read(Installation daemon) {
        DaemonConfig config = new DaemonConfig(daemon.kind());
        Path file = daemon.configFile();
        Path savedAsText = file.resolveSibling(file.getFileName() + ".txt");
        if (Files.exists(file)) {
            config.addFile(file);
        } else if (Files.exists(savedAsText)) {
            config.warnings.add("The daemon does not read " + savedAsText + ". Rename it to " + file.getFileName());
        }
        // The list is a snapshot, because included files cannot include further ones.
        for (String included : config.values(config.network(), "includeconf")) {
            resolve(daemon.directory(), included).ifPresent(config::addFile);
        }
        return config;
    }

    /** Returns the section of the network that the file selects. The daemon's command line can select another. */
    String network() {
        return NETWORK_SWITCHES.stream()
                .filter(option -> isTrue(lastValue(option.getKey()).orElse("0")))
                .map(Map.Entry::getValue)
                .findFirst()
                .or(() -> value(TOP_LEVEL, "chain"))
                .orElse(DaemonKind.MAIN);
    }

    /** Returns the value that applies on a network; empty if the option is absent, negated or has no text. */
    Optional<String> value(String network, String option) {
        return values(network, option).stream().findFirst().filter(value -> !value.isEmpty());
    }

    /** Returns all values of a repeatable option on a network, those of its own section first. */
    List<String> values(String network, String option) {
        List<String> sectionValues = options.get(network + "." + option);
        boolean inherits =
                network.equals(DaemonKind.MAIN) || !kind.hasSections() || !NETWORK_SPECIFIC_OPTIONS.contains(option);
        List<String> inherited = inherits ? options.getOrDefault(option, List.of()) : List.of();
        if (sectionValues == null) {
            return List.copyOf(inherited);
        }
        return sectionValues.isEmpty()
                ? List.of()
                : Stream.concat(sectionValues.stream(), inherited.stream()).toList();
    }

    boolean isNegated(String network, String option) {
        List<String> values = options.getOrDefault(network + "." + option, options.get(option));
        return values != null && values.isEmpty();
    }

    /** Returns a path option, resolved against {@code base} if it is relative. */
    Optional<Path> path(String network, String option, Path base) {
        return value(network, option).flatMap(text -> resolve(base, text));
    }

    /**
     * Returns warnings that may explain why the daemon does not behave as its owner intends. They never contain an
     * option's value.
     */
    List<String> warnings() {
        return List.copyOf(warnings);
    }

    private static Optional<Path> resolve(Path base, String text) {
        try {
            return Optional.of(base.resolve(text));
        } catch (InvalidPathException e) {
            return Optional.empty(); // The daemon cannot open this path either.
        }
    }

    private Optional<String> lastValue(String option) {
        return options.getOrDefault(option, List.of()).stream().reduce((earlier, later) -> later);
    }

    /** Parses a boolean as the daemon does: as a number, so {@code true} and {@code yes} are false. */
    private static boolean isTrue(String value) {
        return value.isEmpty() || value.matches("[+-]?0*[1-9].*");
    }

    private void addFile(Path file) {
        byte[] bytes;
        try {
            bytes = BoundedFile.readConfig(file);
        } catch (IOException e) {
            warnings.add(file + (Files.exists(file) ? " cannot be read by this user" : " does not exist"));
            return;
        } catch (ConfigurationException e) {
            warnings.add(file + " " + e.problems().get(0).problem());
            return;
        }
        String text = SavedText.decode(bytes);
        if (!text.isEmpty() && bytes[0] < 0 && text.charAt(0) < 0x80) {
            warnings.add(file + " begins with a byte order mark, so the daemon may misread it. Save it as UTF-8"
                    + " without BOM");
        }
        String prefix = TOP_LEVEL;
        int lineNumber = 0;
        for (String rawLine : text.lines().toList()) {
            lineNumber++;
            int comment = rawLine.indexOf('#');
            String line = (comment < 0 ? rawLine : rawLine.substring(0, comment)).strip();
            int equals = line.indexOf('=');
            if (line.startsWith("[") && line.endsWith("]")) {
                prefix = section(line.substring(1, line.length() - 1), file, lineNumber) + ".";
            } else if (equals > 0 && !line.startsWith("-")) {
                put(
                        prefix + line.substring(0, equals).strip(),
                        line.substring(equals + 1).strip());
                if (QUOTED.matcher(line).matches()) {
                    warnings.add(file + ", line " + lineNumber + ": the daemon reads quotes as part of the value");
                }
            } else if (!line.isEmpty()) {
                warnings.add(file + ", line " + lineNumber + ": write OPTION=VALUE, without a leading hyphen");
            }
        }
    }

    private String section(String name, Path file, int line) {
        List<String> knownSections =
                kind.networks().stream().map(DaemonKind.Net::section).toList();
        if (!knownSections.contains(name)) {
            warnings.add(file + ", line " + line + ": this section is none of " + knownSections + ", so it is ignored");
        }
        return name;
    }

    private void put(String key, String value) {
        int nameStart = key.indexOf('.') + 1;
        if (!key.startsWith("no", nameStart)) {
            options.computeIfAbsent(key, unused -> new ArrayList<>()).add(value);
            return;
        }
        String negated = key.substring(0, nameStart) + key.substring(nameStart + "no".length());
        if (isTrue(value)) {
            options.put(negated, new ArrayList<>());
        } else {
            put(negated, "1");
        }
    }
}
