package io.otedama.watch.outcome;

import io.otedama.health.HealthCode;
import io.otedama.operation.Reload;
import io.otedama.spi.AccountIssue;
import io.otedama.spi.ComponentHealth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The results of one evaluation of all checks. Immutable.
 *
 * @param issuesByTicker the issues shown to the affected miners, by coin and account
 * @param atStake by check, in base units of the primary coin
 */
public record OutcomeReport(
        ComponentHealth health, Map<String, Map<String, List<AccountIssue>>> issuesByTicker, Map<Check, Long> atStake) {
    private static final String COMPONENT = "outcomes";

    /**
     * Combines the results into a report. The parent component has no cause of its own, so that each failed check is
     * reported with its own cause.
     */
    static OutcomeReport of(List<CheckResult> results) {

        Map<String, Map<String, List<AccountIssue>>> issues = new HashMap<>();
        Map<Check, Long> atStake = new EnumMap<>(Check.class);
        for (CheckResult result : results) {
            Map<String, List<AccountIssue>> coinIssues =
                    issues.computeIfAbsent(result.coin().ticker(), key -> new HashMap<>());
            result.findings()
                    .forEach(finding -> finding.accounts()
                            .forEach((account, issue) -> coinIssues
                                    .computeIfAbsent(account, key -> new ArrayList<>(1))
                                    .add(issue)));
            if (result.coin().suffix().isEmpty()) {
                atStake.put(result.check(), result.atStake());
            }
        }
        issues.replaceAll((ticker, coinIssues) -> Collections.unmodifiableMap(coinIssues));
        return new OutcomeReport(
                healthOf(results.stream().map(CheckResult::health).toList()), Map.copyOf(issues), atStake);
    }

    private static ComponentHealth healthOf(List<ComponentHealth> checks) {
        String failed = checks.stream()
                .filter(check -> check.status() != ComponentHealth.Status.UP)
                .map(ComponentHealth::component)
                .collect(Collectors.joining(", "));
        ComponentHealth health = failed.isEmpty()
                ? ComponentHealth.up(COMPONENT, "no outcome check fails")
                : ComponentHealth.degraded(COMPONENT, "failed checks: " + failed);
        return health.withParts(checks);
    }

    /** Returns the health of these checks together with one that runs on its own schedule. */
    public ComponentHealth healthWith(ComponentHealth check) {
        ComponentHealth combined = health.with(check);
        return health.code().isEmpty() ? healthOf(combined.parts()) : combined;
    }

    /** Returns a copy of this report, marked as outdated because a later evaluation failed. */
    OutcomeReport outdatedBy(Throwable failure) {
        ComponentHealth failed = health.saying(
                        ComponentHealth.Status.DEGRADED, "the last evaluation failed: " + failure)
                .dueTo(HealthCode.OUTCOME_CHECKS_FAILING, "Look up the error in the log, and " + Reload.advice() + ".");
        return new OutcomeReport(failed, issuesByTicker, atStake);
    }
}
