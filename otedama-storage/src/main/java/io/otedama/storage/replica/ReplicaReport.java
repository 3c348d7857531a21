package io.otedama.storage.replica;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The status that a follower sends to the leader every second, and that the leader returns about itself. It is encoded
 * as {@link Properties} text, and unknown keys from later versions are ignored.
 *
 * @param applied index of the last applied Raft entry
 * @param trouble the node's problem, null if it has none
 * @param settings the settings that must match on all nodes; empty on a witness
 */
record ReplicaReport(String name, long applied, ClusterProblem.@Nullable Case trouble, Map<String, String> settings) {
    private static final String SETTING = "setting.";
    private static final String UNSET = "not set";

    static ReplicaReport parse(String text) throws IOException {
        Properties said = new Properties();
        said.load(new StringReader(text));
        Map<String, String> settings = new HashMap<>();
        said.stringPropertyNames().stream()
                .filter(key -> key.startsWith(SETTING))
                .forEach(key -> settings.put(key.substring(SETTING.length()), said.getProperty(key)));
        return new ReplicaReport(
                said.getProperty("name", ""),
                Long.parseLong(said.getProperty("applied", "-1")),
                Arrays.stream(ClusterProblem.values())
                        .filter(known -> known.name().equals(said.getProperty("trouble")))
                        .map(known -> known.with(said.getProperty("detail", "")))
                        .findFirst()
                        .orElse(null),
                settings);
    }

    String toText() throws IOException {
        Properties said = new Properties();
        said.setProperty("name", name);
        said.setProperty("applied", Long.toString(applied));
        if (trouble != null) {
            said.setProperty("trouble", trouble.trouble().name());
            said.setProperty("detail", trouble.detail());
        }
        settings.forEach((key, value) -> said.setProperty(SETTING + key, value));
        StringWriter text = new StringWriter();
        said.store(text, null);
        return text.toString();
    }

    /**
     * Returns a problem that lists the settings in which this node differs from the leader, or null if there are none.
     * Keys that only one of them has are ignored.
     */
    ClusterProblem.@Nullable Case differenceTo(ReplicaReport leader) {
        String differences = settings.keySet().stream()
                .sorted()
                .filter(key -> leader.settings.containsKey(key) && !setting(key).equals(leader.setting(key)))
                .map(key -> key + " is " + setting(key) + " on " + name + " and " + leader.setting(key) + " on "
                        + leader.name)
                .collect(Collectors.joining("; "));
        return differences.isEmpty() ? null : ClusterProblem.OTHER_SETTINGS.with(differences);
    }

    private String setting(String key) {
        String value = settings.getOrDefault(key, "");
        return value.isEmpty() ? UNSET : value;
    }
}
