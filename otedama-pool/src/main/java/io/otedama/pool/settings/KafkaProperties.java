package io.otedama.pool.settings;

import io.otedama.chain.SavedText;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.BoundedFile;
import io.otedama.pool.input.EnvironmentText;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads a file of Kafka client properties as editors save it. No message repeats its content, which may hold passwords. */
final class KafkaProperties {
    private static final Pattern NAME = Pattern.compile("[\\w.-]+");

    /** What the lines of a JAAS entry turn into if they are not continued. */
    private static final Pattern JAAS_PART = Pattern.compile("username|password|KafkaClient|.*LoginModule");

    private static final Pattern QUOTED_OR_NO_BREAK_SPACE =
            Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*+\"|'[^']*+'|\\u00a0");

    private static final String FORM = "Write one key=value per line, such as security.protocol=SASL_SSL";

    private KafkaProperties() {}

    /**
     * Returns the properties, without white space around their values.
     *
     * @param key the setting that names the file
     * @throws ConfigurationException if the file is unreadable or malformed
     */
    static Map<String, String> read(String key, Path file) {
        Map<String, String> values = new TreeMap<>();
        load(key, file).forEach((name, value) -> values.put(name.toString(), clean(name.toString(), value.toString())));
        if (values.keySet().stream().anyMatch(JAAS_PART.asMatchPredicate())) {
            throw new ConfigurationException(
                    key,
                    file + " has a login outside sasl.jaas.config",
                    "Write that property on one line, or end each of its lines but the last with a backslash and no space after it");
        }
        if (!values.keySet().stream().allMatch(NAME.asMatchPredicate())) {
            throw new ConfigurationException(key, file + " has a line that is not a property", FORM);
        }
        return values;
    }

    /** Removes the quotes and no-break spaces that come with copied text, except where they may be part of a secret. */
    private static String clean(String name, String value) {
        if (name.matches(".*\\.(protocol|mechanism|location|type)")) {
            return EnvironmentText.unquoted(value.replace('\u00a0', ' ').strip());
        }
        if (name.equals("sasl.jaas.config")) {
            return QUOTED_OR_NO_BREAK_SPACE
                    .matcher(value)
                    .replaceAll(found -> found.group().length() == 1 ? " " : "$0")
                    .strip();
        }
        return value.strip();
    }

    private static Properties load(String key, Path file) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(decode(BoundedFile.readConfig(file))));
            return properties;
        } catch (IOException e) {
            throw new ConfigurationException(
                    key,
                    file.toAbsolutePath() + (Files.notExists(file) ? " does not exist" : " cannot be read"),
                    "Name a properties file that the pool's user can read");
        } catch (IllegalArgumentException e) {
            throw new ConfigurationException(
                    key, file + " has an invalid escape sequence", "Write each backslash in a path or password twice");
        }
    }

    /** Kafka's own tools read ISO 8859-1, so a file that is not valid Unicode was probably written for them. */
    private static String decode(byte[] bytes) {
        String text = SavedText.decode(bytes);
        return text.indexOf('\ufffd') < 0 ? text : new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
