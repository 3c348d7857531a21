package io.otedama.pool;

import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.settings.ServiceUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lets the running service check settings that refer to a secret which was added or changed after its start. */
final class ServiceSecrets {
    private static final Path FILE = Path.of("/etc/otedama/secrets");
    private static final Pattern ASSIGNMENT = Pattern.compile("(\\w+)\\s*=\\s*(.*)");

    private ServiceSecrets() {}

    /** Returns this process's variables, with the secrets that a reload would read. */
    static Map<String, String> withEnvironment() {
        try {
            return merge(ServiceUser.isCurrent() ? Files.readAllLines(FILE) : List.of(), System.getenv());
        } catch (IOException e) {
            return System.getenv(); // The file is optional, and may be root's alone.
        }
    }

    /** The file wins under the unit, which has a runtime directory. In a shell, the package's wrapper lets the caller's variables win. */
    static Map<String, String> merge(List<String> lines, Map<String, String> environment) {
        Map<String, String> variables = new HashMap<>(environment);
        parse(lines).forEach(environment.containsKey("RUNTIME_DIRECTORY") ? variables::put : variables::putIfAbsent);
        return variables;
    }

    /** Follows systemd's rules for values of one line, like the package's wrapper. */
    static Map<String, String> parse(List<String> lines) {
        Map<String, String> variables = new HashMap<>();
        for (String line : lines) {
            Matcher assignment = ASSIGNMENT.matcher(line.strip());
            if (assignment.matches()) {
                variables.put(assignment.group(1), valueOf(String.valueOf(assignment.group(2))));
            }
        }
        return variables;
    }

    private static String valueOf(String written) {
        String text = EnvironmentText.unquoted(written);
        if (text.equals(written)) {
            return text.replaceAll("\\\\(.)", "$1");
        }
        return written.startsWith("'") ? text : text.replaceAll("\\\\([\"\\\\$`])", "$1");
    }
}
