package io.otedama.pool.settings;

import io.otedama.chain.Difficulty;
import io.otedama.pool.input.Section;
import io.otedama.session.PoissonVardiff;
import io.otedama.session.VardiffConfig;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The {@code difficulty} setting: either one fixed share difficulty, or vardiff within bounds.
 *
 * @param fixed the difficulty of every miner; null for vardiff
 * @param min lowest share difficulty
 * @param max highest share difficulty; the network's is a ceiling in any case
 */
public record ShareDifficulty(@Nullable Difficulty fixed, VardiffConfig vardiff, Difficulty min, Difficulty max) {
    private static final String KEY = "difficulty";

    /** Vardiff with its defaults. */
    public static final ShareDifficulty DEFAULT = of(VardiffConfig.defaults(), null, Difficulty.MAX);

    /** Returns vardiff settings. Without {@code min}, the policy's own floor applies. */
    public static ShareDifficulty of(VardiffConfig vardiff, @Nullable Difficulty min, Difficulty max) {
        Difficulty floor = min == null ? new PoissonVardiff(vardiff).floorDifficulty() : min;
        return new ShareDifficulty(null, vardiff, floor, max);
    }

    public static ShareDifficulty fixed(Difficulty difficulty) {
        return new ShareDifficulty(difficulty, VardiffConfig.defaults(), difficulty, difficulty);
    }

    /** The keys of the {@code difficulty} section, as they appear in the settings. */
    private record Terms(
            @Nullable Difficulty fixed,
            @Nullable Difficulty start,
            @Nullable Difficulty min,
            @Nullable Difficulty max,
            Duration interval) {}

    /**
     * Reads {@code difficulty}. A number is a fixed difficulty for all miners; a section has either {@code start},
     * {@code min}, {@code max} and {@code interval}, or {@code fixed}.
     */
    static ShareDifficulty read(Section root, VardiffConfig defaults) {
        if (root.isSection(KEY)) {
            return fromSection(root.section(KEY), defaults);
        }
        Difficulty fixed = root.difficulty(KEY);
        return fixed == null ? of(defaults, null, Difficulty.MAX) : ShareDifficulty.fixed(fixed);
    }

    private static ShareDifficulty fromSection(Section section, VardiffConfig defaults) {
        Terms terms = section.record(new Terms(null, null, null, null, defaults.interval()));
        Difficulty max = terms.max() == null ? Difficulty.MAX : terms.max();
        for (String other : new String[] {"start", "min", "max", "interval"}) {
            if (section.has("fixed") && section.has(other)) {
                section.addProblem(other, "cannot be combined with " + section.key("fixed"), "Remove one of the two");
            }
        }
        if (terms.min() != null && terms.min().compareTo(max) > 0) {
            section.addProblem("min", terms.min() + " is above " + section.key("max") + " " + max, "Swap them");
        }
        VardiffConfig vardiff = section.attempt(
                "interval",
                () -> new VardiffConfig(
                        terms.interval(), terms.start() == null ? defaults.startDifficulty() : terms.start()));
        if (terms.fixed() != null) {
            return ShareDifficulty.fixed(terms.fixed());
        }
        ShareDifficulty read = ShareDifficulty.of(vardiff == null ? defaults : vardiff, terms.min(), max);
        if (terms.min() == null && read.min().compareTo(max) > 0) {
            section.addProblem(
                    "max",
                    max + " is far below the starting difficulty, "
                            + read.vardiff().startDifficulty(),
                    "Write " + section.key("start") + " too, at most " + max);
        }
        return read;
    }
}
