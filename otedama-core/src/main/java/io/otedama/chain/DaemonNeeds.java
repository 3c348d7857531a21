package io.otedama.chain;

import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the file of a chain knows of its daemons beside the {@linkplain ChainRules#oldestDaemon oldest safe one}, and since when.
 *
 * @param checked day on which the file was last compared with the daemon's release notes; null: it does not say
 * @param coming newer versions that will be needed
 * @param leftBy daemons that refuse the chain's landmark and what to take instead, for people; the first word is in their names.
 *     Empty: none are known
 */
public record DaemonNeeds(@Nullable LocalDate checked, List<Upgrade> coming, String leftBy) {
    /** Of a file that says none of it. */
    public static final DaemonNeeds NONE = new DaemonNeeds(null, List.of(), "");

    /**
     * A version that is needed from a day on, or from a height.
     *
     * @param day in UTC; null: the height counts
     * @param height of the first block that needs it
     */
    public record Upgrade(@Nullable LocalDate day, int height, DaemonVersion version) {}

    public DaemonNeeds {
        coming = List.copyOf(coming);
    }
}
