package io.otedama.watch.outcome;

import io.otedama.spi.ComponentHealth;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The latest findings of one check for one coin. Immutable.
 *
 * @param summary the health detail to show when there are no findings
 */
record CheckResult(Check check, CheckedCoin coin, String summary, List<Finding> findings) {
    /** Returns the base units at stake in all findings that degrade health. */
    long atStake() {
        return findings.stream()
                .filter(Finding::degrades)
                .mapToLong(Finding::atStake)
                .sum();
    }

    /** Describes every finding, with the cause and remedy of the one that has the most at stake. */
    ComponentHealth health() {
        String name = check.label() + coin.suffix();
        List<Finding> worstFirst = findings.stream()
                .sorted(Comparator.comparing(Finding::degrades)
                        .thenComparingLong(Finding::atStake)
                        .reversed())
                .toList();
        if (worstFirst.isEmpty()) {
            return ComponentHealth.up(name, summary);
        }
        String detail = worstFirst.stream().map(Finding::detail).collect(Collectors.joining(". "));
        Finding worst = worstFirst.get(0);
        if (!worst.degrades()) {
            return ComponentHealth.up(name, detail);
        }
        long accounts = findings.stream()
                .flatMap(finding -> finding.accounts().keySet().stream())
                .distinct()
                .count();
        return worst.problem()
                .explain(ComponentHealth.degraded(name, detail), coin.chain())
                .with("atStake", atStake())
                .with("affectedAccounts", accounts);
    }
}
