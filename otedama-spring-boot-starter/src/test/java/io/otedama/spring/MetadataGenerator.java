package io.otedama.spring;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.pool.testkit.SettingsProbe;
import io.otedama.pool.testkit.SettingsProbe.Leaf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the starter's {@code spring-configuration-metadata.json} during the build. Keys, types and allowed values come
 * from the settings reader itself, and descriptions from the settings page, so there is no list to maintain.
 */
public final class MetadataGenerator {
    private static final String BOOLEAN = "java.lang.Boolean";
    private static final String STRING = "java.lang.String";
    private static final String ELEMENT = "[].";
    private static final Pattern CELL_END = Pattern.compile("(?<!\\\\)\\|");
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final Pattern LINK = Pattern.compile("\\[([^]\\[]+)]\\([^)]*\\)");

    private final SortedMap<String, Leaf> keys = SettingsProbe.keys();
    private final Map<String, Row> rows = new HashMap<>();
    private final ObjectNode metadata = new ObjectMapper().createObjectNode();
    private final ArrayNode properties = metadata.putArray("properties");
    private final ArrayNode hints = metadata.putArray("hints");

    /** The cells of a key's row on the settings page, in Markdown. */
    private record Row(String meaning, String defaultValue, String example) {
        static final Row NONE = new Row("", "", "");
    }

    private MetadataGenerator(Path settingsPage) throws IOException {
        for (String line : Files.readAllLines(settingsPage)) {
            List<String> cells =
                    Stream.of(CELL_END.split(line)).map(String::strip).toList();
            if (line.startsWith("| `") && cells.size() > 3) {
                Row row = new Row(cells.get(2), cells.get(3), cells.size() > 4 ? cells.get(4) : "");
                codeSpans(cells.get(1)).forEach(key -> rows.put(key, row));
            }
        }
    }

    /** Takes the path of the settings page and that of the file to write. */
    public static void main(String[] args) throws IOException {
        Path output = Path.of(args[1]);
        Files.createDirectories(output.getParent());
        Files.writeString(output, new MetadataGenerator(Path.of(args[0])).generate());
    }

    private String generate() {
        addSwitch(SpringSettings.ENABLED, "Whether to run the mining pool.");
        addSwitch("management.health.otedama.enabled", "Whether to enable the pool's health indicator.");
        addSwitch("management.info.otedama.enabled", "Whether to publish the pool's ports and Stratum V2 key.");
        keys.keySet().stream()
                .map(key -> key.replaceFirst("\\[].*", ""))
                .distinct()
                .forEach(this::addKey);
        return metadata.toPrettyString().replace(System.lineSeparator(), "\n") + "\n";
    }

    private void addSwitch(String name, String description) {
        add(name, BOOLEAN, description).put("defaultValue", true);
    }

    private ObjectNode add(String name, String type, String description) {
        return properties.addObject().put("name", name).put("type", type).put("description", description);
    }

    private void addKey(String key) {
        String name = "otedama." + kebabCase(key);
        Row row = rows.getOrDefault(key, Row.NONE);
        String elementKeys = keys.keySet().stream()
                .filter(other -> other.startsWith(key + ELEMENT))
                .map(other -> kebabCase(other.substring(key.length() + ELEMENT.length())))
                .collect(Collectors.joining(", "));
        if (!elementKeys.isEmpty()) { // The metadata format cannot describe the keys of a list's elements.
            String description = plainText(row.meaning()) + " Keys of an entry: " + elementKeys + ".";
            add(name, "java.util.List<java.lang.Object>", description.strip());
            return;
        }
        String type = type(key, row);
        String defaultValue = plainText(row.defaultValue());
        boolean isLiteral = row.defaultValue().matches("`[^`]+`|[\\d/]+");
        String description = plainText(row.meaning()).replaceFirst("[^.]$", "$0.");
        ObjectNode property = add(
                name,
                type,
                isLiteral || defaultValue.isEmpty() ? description : description + describeDefault(defaultValue));
        if (isLiteral) {
            property.put("defaultValue", type.endsWith("Duration") ? defaultValue + unit(key) : defaultValue);
        }
        if (type.equals(STRING)) {
            addHint(name, key, row);
        }
    }

    private static String describeDefault(String defaultValue) {
        return defaultValue.equals("required") ? " Required." : " Default: " + defaultValue + ".";
    }

    private String type(String key, Row row) {
        if (row.example().startsWith("`{")) {
            return "java.util.Map<java.lang.String,java.lang.String>";
        }
        Leaf leaf = keys.get(key);
        return switch (leaf.kind()) {
            case "true or false" -> BOOLEAN;
            case "a number" -> "java.math.BigDecimal";
            case "a list of texts" -> "java.util.List<java.lang.String>";
            case "a whole number" ->
                SettingsProbe.accepts(key, leaf.defaultValue() + unit(key)) ? "java.time.Duration" : "java.lang.Long";
            default -> STRING;
        };
    }

    private static String unit(String key) {
        return key.endsWith("Millis") ? "ms" : "s";
    }

    /** Adds as hints the words of the description that the key accepts, unless it accepts any word. */
    private void addHint(String name, String key, Row row) {
        List<String> words = codeSpans(row.meaning() + row.defaultValue()).stream()
                .filter(word -> word.matches("[a-z][a-z0-9-]*"))
                .distinct()
                .filter(word -> SettingsProbe.accepts(key, word))
                .toList();
        if (!words.isEmpty() && !SettingsProbe.accepts(key, "no-such-value")) {
            ObjectNode hint = hints.addObject().put("name", name);
            ArrayNode values = hint.putArray("values");
            words.forEach(word -> values.addObject().put("value", word));
            hint.putArray("providers").addObject().put("name", "any"); // Parameters and plugin names are valid too.
        }
    }

    static String kebabCase(String key) {
        return key.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
    }

    private static List<String> codeSpans(String markdown) {
        return CODE.matcher(markdown).results().map(found -> found.group(1)).toList();
    }

    private static String plainText(String markdown) {
        return LINK.matcher(markdown).replaceAll("$1").replace("`", "").replace("\\|", "|");
    }
}
