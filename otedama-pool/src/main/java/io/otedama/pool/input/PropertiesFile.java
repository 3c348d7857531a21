package io.otedama.pool.input;

import io.otedama.chain.SavedText;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.BoundedFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/** Reads a Java properties file as editors save it. No message repeats its content, which may hold passwords. */
@SuppressWarnings("removal")
public final class PropertiesFile {
    private PropertiesFile() {}

    /**
     * Returns the properties, without white space around their values.
     *
     * @param key the setting that names the file
     * @throws ConfigurationException if the file is unreadable or malformed
     */
    public static Map<String, String> read(String key, Path file) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(SavedText.decode(BoundedFile.readConfig(file))));
        } catch (IOException | IllegalArgumentException e) {
            throw new ConfigurationException(key, file + " cannot be read", "Name a file of key=value lines");
        }
        Map<String, String> values = new TreeMap<>();
        properties.forEach(
                (name, value) -> values.put(name.toString(), value.toString().strip()));
        return values;
    }
}
