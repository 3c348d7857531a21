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

/** Lets the running service check settings that refer to a secret which was added after its start. */
final class ServiceSecrets {
    private static final Path FILE = Path.of("/etc/otedama/secrets");
    private static final Pattern ASSIGNMENT = Pattern.compile("(\\w+)\\s*=\\s*(.*)");

    private ServiceSecrets() {}

    /** Returns this process's variables, and those that a reload would add. */
    static Map<String, String> withEnvironment() {
        try {
            Map<String, String> variables = parse(ServiceUser.isCurrent() ? Files.readAllLines(FILE) : List.of());
            variables.putAll(System.getenv());
            return variables;
        } catch (IOException e) {
            return System.getenv(); // The file is optional, and may be root's alone.
        }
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
