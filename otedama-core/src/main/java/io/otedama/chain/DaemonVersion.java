package io.otedama.chain;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A coin daemon's program name and version, parsed from a user agent such as {@code /LitecoinCore:0.21.5.7/}. Only
 * versions of the same program are comparable.
 *
 * @param program {@code LitecoinCore}; {@code Satoshi} is Bitcoin Core
 * @param numbers the version components, most significant first
 */
public record DaemonVersion(String program, List<Integer> numbers) {
    private static final Pattern USER_AGENT =
            Pattern.compile("/?([^/:]{1,40}):(\\d{1,9}(?:\\.\\d{1,9}){0,5}).*", Pattern.DOTALL);

    public DaemonVersion {
        numbers = List.copyOf(numbers);
    }

    /** Parses the first program in a user agent; any that follow are derived from it. */
    public static Optional<DaemonVersion> of(String text) {
        Matcher matcher = USER_AGENT.matcher(text);
        return matcher.matches()
                ? Optional.of(new DaemonVersion(
                        matcher.group(1),
                        Arrays.stream(matcher.group(2).split("\\.", -1))
                                .map(Integer::valueOf)
                                .toList()))
                : Optional.empty();
    }

    /** Returns whether this is an older version of the same program; false for a different program. */
    public boolean isOlderThan(DaemonVersion other) {
        if (!program.equals(other.program)) {
            return false;
        }
        for (int i = 0; i < Math.max(numbers.size(), other.numbers.size()); i++) {
            int difference = Integer.compare(number(i), other.number(i));
            if (difference != 0) {
                return difference < 0;
            }
        }
        return false;
    }

    private int number(int index) {
        return index < numbers.size() ? numbers.get(index) : 0;
    }

    @Override
    public String toString() {
        return program + ':' + numbers.stream().map(String::valueOf).collect(Collectors.joining("."));
    }
}
