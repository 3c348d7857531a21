package io.otedama.storage.replica;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The status that a follower sends to the leader every second, and that the leader returns about itself. It is encoded
 * as {@link Properties} text, and unknown keys from later versions are ignored.
 *
 * @param applied index of the last applied Raft entry
 * @param problem the node's problem, null if it has none
 * @param settings the settings that must match on all nodes; empty on a witness
 * @param backedUpMark see {@link io.otedama.storage.journal.BackedUpMark#export}; null from a witness or an earlier version
 * @param readiness null from a node that runs no such checks: a witness, or an earlier version
 * @param ports the ports that it binds as the leader; null from a witness or an earlier version
 */
record ReplicaReport(
        String name,
        long applied,
        ClusterProblem.@Nullable Occurrence problem,
        Map<String, String> settings,
        @Nullable String backedUpMark,
        @Nullable Readiness readiness,
        @Nullable List<Integer> ports) {
    private static final String SETTING_PREFIX = "setting.";
    private static final String UNSET = "not set";

    static ReplicaReport parse(String text) throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(text));
        Map<String, String> settings = new HashMap<>();
        properties.stringPropertyNames().stream()
                .filter(key -> key.startsWith(SETTING_PREFIX))
                .forEach(key -> settings.put(key.substring(SETTING_PREFIX.length()), properties.getProperty(key)));
        return new ReplicaReport(
                properties.getProperty("name", ""),
                Long.parseLong(properties.getProperty("applied", "-1")),
                Arrays.stream(ClusterProblem.values())
                        .filter(candidate -> candidate.name().equals(properties.getProperty("trouble")))
                        .map(candidate -> candidate.withDetail(properties.getProperty("detail", "")))
                        .findFirst()
                        .orElse(null),
                settings,
                properties.getProperty("backedUp"),
                properties.containsKey("canMine")
                        ? new Readiness(
                                Boolean.parseBoolean(properties.getProperty("canMine")),
                                properties.getProperty("failure", ""),
                                Integer.parseInt(properties.getProperty("height", "0")))
                        : null,
                properties.containsKey("ports")
                        ? Arrays.stream(properties.getProperty("ports", "").split(","))
                                .map(Integer::valueOf)
                                .toList()
                        : null);
    }

    ReplicaReport withBackedUpMark(String mark) {
        return new ReplicaReport(name, applied, problem, settings, mark, readiness, ports);
    }

    String toText() throws IOException {
        Properties properties = new Properties();
        properties.setProperty("name", name);
        properties.setProperty("applied", Long.toString(applied));
        if (problem != null) {
            properties.setProperty("trouble", problem.problem().name());
            properties.setProperty("detail", problem.detail());
        }
        if (backedUpMark != null) {
            properties.setProperty("backedUp", backedUpMark);
        }
        if (readiness != null) {
            properties.setProperty("canMine", Boolean.toString(readiness.canMine()));
            properties.setProperty("failure", readiness.failure());
            properties.setProperty("height", Integer.toString(readiness.height()));
        }
        if (ports != null && !ports.isEmpty()) {
            properties.setProperty("ports", ports.stream().map(String::valueOf).collect(Collectors.joining(",")));
        }
        settings.forEach((key, value) -> properties.setProperty(SETTING_PREFIX + key, value));
        StringWriter text = new StringWriter();
        properties.store(text, null);
        return text.toString();
    }

    /**
     * Returns a problem that lists the settings in which this node differs from the leader, or null if there are none.
     * Keys that only one of them has are ignored.
     */
    ClusterProblem.@Nullable Occurrence settingsMismatch(ReplicaReport leader) {
        String differences = settings.keySet().stream()
                .sorted()
                .filter(key -> leader.settings.containsKey(key) && !setting(key).equals(leader.setting(key)))
                .map(key -> key + " is " + setting(key) + " on " + name + " and " + leader.setting(key) + " on "
                        + leader.name)
                .collect(Collectors.joining("; "));
        return differences.isEmpty() ? null : ClusterProblem.OTHER_SETTINGS.withDetail(differences);
    }

    private String setting(String key) {
        String value = settings.getOrDefault(key, "");
        return value.isEmpty() ? UNSET : value;
    }
}
