package io.otedama.gateway.view;

import io.otedama.PoolHealth;
import io.otedama.Trouble;
import io.otedama.health.HealthCode;
import io.otedama.ledger.HistoryGap;
import io.otedama.spi.ComponentHealth;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A notice that tells miners how a current problem of the pool affects them. It leaves out the cause and the remedy,
 * which only the operator needs.
 *
 * @param sinceAt when it began, in epoch milliseconds; null if unknown
 */
public record MinerNotice(
        ComponentHealth.Status status,
        String text,
        @Nullable Long sinceAt) {
    private static final String RESTORE_OPEN = HealthCode.RESTORE_OPEN.name();
    private static final Set<String> FAILED_TRIAL_CODES = Set.of(
            HealthCode.TRIAL_BLOCK_REJECTED.name(),
            HealthCode.TRIAL_OUTPUTS_DIFFER.name(),
            HealthCode.TRIAL_REWARD_UNCLAIMED.name());

    private static final String NO_WORK =
            "The pool has no work for miners at the moment. Miners with a backup pool switch to it automatically.";

    /** Returns one notice per effect, worst first. Issues that do not affect miners produce none. */
    public static List<MinerNotice> of(PoolHealth health) {
        Map<String, MinerNotice> byText = new LinkedHashMap<>();
        for (Trouble issue : health.troubles()) {
            String effect = issue.code().equals(RESTORE_OPEN) ? restoreNotice(health) : effect(issue, health);
            if (effect != null) {
                byText.putIfAbsent(effect, new MinerNotice(issue.status(), effect, issue.sinceMillis()));
            }
        }
        return List.copyOf(byText.values());
    }

    private static String restoreNotice(PoolHealth health) {
        String period = health.components().stream()
                .filter(component -> component.code().equals(RESTORE_OPEN))
                .map(ComponentHealth::facts)
                .map(facts ->
                        new HistoryGap(Long.parseLong(facts.get("fromMillis")), Long.parseLong(facts.get("toMillis"))))
                .findFirst()
                .map(HistoryGap::describe)
                .orElse("since that backup");
        return "The pool was restored from a backup. Shares, earnings and statements " + period + " are incomplete.";
    }

    private static String noWork(PoolHealth health) {
        if (health.components().stream()
                .anyMatch(component -> component.component().equals("upstreams"))) {
            return NO_WORK + " The cause lies with the pool or its upstream, not with your miners.";
        }
        return health.components().stream()
                .filter(component -> component.component().equals("node"))
                .flatMap(node -> node.parts().stream())
                .filter(daemon -> Boolean.parseBoolean(daemon.facts().get("initialBlockDownload")))
                .max(Comparator.comparingLong(daemon -> number(daemon, "height")))
                .map(daemon -> NO_WORK + " " + syncProgress(daemon))
                .orElse(NO_WORK);
    }

    private static String syncProgress(ComponentHealth daemon) {
        long height = number(daemon, "height");
        if (number(daemon, "headersAhead") == 0) {
            return String.format(Locale.ROOT, "The pool's node is still synchronising, and is at block %,d.", height);
        }
        return String.format(
                Locale.ROOT,
                "The pool's node is still downloading the block chain: block %,d of %,d.",
                height,
                height + number(daemon, "headersAhead"));
    }

    private static long number(ComponentHealth daemon, String fact) {
        return Long.parseLong(daemon.facts().getOrDefault(fact, "0"));
    }

    private static @Nullable String effect(Trouble issue, PoolHealth health) {
        boolean hasWork = health.hasWork();
        boolean down = issue.status() == ComponentHealth.Status.DOWN;
        // The component of a merged coin ends in its ticker: "payments DOGE".
        String[] name = issue.component().split(" (?=[A-Z0-9]+$)", 2);
        return switch (name[0]) {
            case "payments" ->
                (name.length > 1 ? name[1] + " payouts" : "Payouts") + " are delayed. Your balance is safe.";
            case "payout scheme" ->
                "This pool has stopped paying miners: it keeps every block reward, and new shares earn nothing.";
            case "unpaid balances" ->
                "This pool has no wallet to pay " + (name.length > 1 ? name[1] + " balances" : "balances")
                        + " from. They stay owed until the operator pays them.";
            case "store", "report" -> "Statistics and balances shown here may be out of date.";
            case RegionalRole.COMPONENT ->
                down ? "This server is not accepting miners at the moment. Use another region." : null;
            case "outcomes" ->
                FAILED_TRIAL_CODES.contains(issue.code())
                        ? "The pool's trial blocks fail, so a block that you find now may be lost or misdirected. Consider your backup pool."
                        : null;
            case "merged" -> "Merged mining is interrupted. The main coin is mined as usual.";
            case "node", "work", "upstreams" -> hasWork ? null : noWork(health);
            case "stratum" ->
                down ? (hasWork ? "The pool is not accepting new connections at the moment." : noWork(health)) : null;
            case "journal", "pipeline", "reserve" ->
                down
                        ? "The pool cannot accept shares at the moment. Shares that it has already accepted are safe."
                        : null;
            default -> null;
        };
    }
}
