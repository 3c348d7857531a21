package io.otedama.pool.settings;

import io.otedama.chain.Network;
import io.otedama.error.ConfigProblem;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.Section;
import io.otedama.pool.input.WrittenAmount;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The units in which the settings were written, which their parsed values no longer show.
 *
 * @param amounts those with a unit, by key
 * @param warnings about fees without a percent sign
 */
public record WrittenUnits(Map<String, WrittenAmount> amounts, List<ConfigProblem> warnings) {
    static final WrittenUnits NONE = new WrittenUnits(Map.of(), List.of());

    /** Call this after every amount has been read. */
    static WrittenUnits of(Section root) {
        String payout = root.text("payout");
        return new WrittenUnits(root.amountsWithUnit(), payout == null ? List.of() : PayoutText.warnings(payout));
    }

    /**
     * Returns the amounts that are written in another coin than the one that they apply to.
     *
     * @param primary null while it is unknown
     */
    public List<ConfigProblem> problems(@Nullable Network primary, List<MergedSettings> merged) {
        Problems problems = new Problems(key -> key);
        new TreeMap<>(amounts).forEach((key, amount) -> {
            Network chain = merged.stream()
                    .filter(coin -> key.startsWith(coin.key() + "."))
                    .map(MergedSettings::chain)
                    .findFirst()
                    .orElse(primary);
            if (chain != null) {
                problems.attempt(unused -> key, () -> amount.on(chain, key));
            }
        });
        return problems.list();
    }
}
