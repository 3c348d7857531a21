package io.otedama.pool.settings;

import io.otedama.chain.Difficulty;
import io.otedama.pool.input.Section;
import io.otedama.pool.settings.PoolSettings.ShareDifficulty;
import io.otedama.session.VardiffConfig;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code difficulty}: a number is fixed for everybody; a section has {@code start}, {@code min}, {@code max} and
 * {@code interval}, or {@code fixed}.
 */
final class DifficultyReader {
    private static final String KEY = "difficulty";

    private DifficultyReader() {}

    /** The section as it is written. */
    private record Terms(
            @Nullable Difficulty fixed,
            @Nullable Difficulty start,
            @Nullable Difficulty min,
            @Nullable Difficulty max,
            Duration interval) {
        static final Terms UNSET = new Terms(null, null, null, null, VardiffConfig.DEFAULT_INTERVAL);
    }

    static ShareDifficulty read(Section root) {
        if (root.isSection(KEY)) {
            return fromSection(root.section(KEY));
        }
        Difficulty fixed = root.difficulty(KEY);
        return fixed == null ? ShareDifficulty.DEFAULT : ShareDifficulty.fixed(fixed);
    }

    private static ShareDifficulty fromSection(Section section) {
        Terms terms = section.record(Terms.UNSET);
        Difficulty max = terms.max() == null ? Difficulty.MAX : terms.max();
        for (String other : new String[] {"start", "min", "max", "interval"}) {
            if (section.has("fixed") && section.has(other)) {
                section.wrong(other, "stands beside " + section.key("fixed"), "Remove one of the two");
            }
        }
        if (terms.min() != null && terms.min().compareTo(max) > 0) {
            section.wrong("min", terms.min() + " is above " + section.key("max") + " " + max, "Swap them");
        }
        VardiffConfig vardiff = section.attempt(
                "interval",
                () -> new VardiffConfig(
                        terms.interval(), terms.start() == null ? VardiffConfig.DEFAULT_START : terms.start()));
        if (terms.fixed() != null) {
            return ShareDifficulty.fixed(terms.fixed());
        }
        ShareDifficulty read =
                ShareDifficulty.of(vardiff == null ? VardiffConfig.defaults() : vardiff, terms.min(), max);
        if (terms.min() == null && read.min().compareTo(max) > 0) {
            section.wrong(
                    "max",
                    max + " is far below the difficulty that miners start with, "
                            + read.vardiff().startDifficulty(),
                    "Write " + section.key("start") + " too, at most " + max);
        }
        return read;
    }
}
