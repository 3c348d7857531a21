package io.otedama.error;

import java.util.List;
import java.util.stream.Collectors;

/** Thrown if a configuration is invalid. It lists every error found, not just the first. Nothing has been started. */
public class ConfigurationException extends PoolException {
    private static final long serialVersionUID = 1L;

    private final transient List<ConfigProblem> problems;

    /** Reports several problems at once. The message lists them all. */
    public ConfigurationException(List<ConfigProblem> problems) {
        super(describe(problems));
        this.problems = List.copyOf(problems);
    }

    /** Reports one problem: the setting's key, what is wrong with it, and how to correct it. */
    public ConfigurationException(String key, String problem, String remedy) {
        this(List.of(new ConfigProblem(key, problem, remedy)));
    }

    /** Returns all errors, in the order of the settings. */
    public List<ConfigProblem> problems() {
        return problems;
    }

    private static String describe(List<ConfigProblem> problems) {
        String count = problems.size() + (problems.size() == 1 ? " problem" : " problems");
        return problems.stream()
                .map(ConfigProblem::toString)
                .collect(Collectors.joining("\n  ", "configuration has " + count + ":\n  ", ""));
    }
}
