package io.otedama.simulation.world;

import io.otedama.PoolHealth;
import io.otedama.accounting.PayoutPause;
import io.otedama.accounting.SafetyHold;
import io.otedama.health.HealthCode;
import io.otedama.payment.context.Obstacle;
import io.otedama.spi.ComponentHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A problem that the pool's health reports.
 *
 * @param component the path of the component, such as {@code payments/wallet}
 * @param code the stable code of its cause, which excuses and the operator's procedures match
 */
public record Issue(String component, String code, Map<String, String> facts, String detail) {
    public static List<Issue> of(PoolHealth health) {
        List<Issue> issues = new ArrayList<>();
        health.components().forEach(component -> collect(component.component(), component, issues));
        return issues;
    }

    /** A component that names a cause speaks for its subcomponents, as it does on the dashboard. */
    private static void collect(String path, ComponentHealth health, List<Issue> issues) {
        boolean isUp = health.status() == ComponentHealth.Status.UP;
        // Only an issue of the regions may concern every coin.
        if ((health.remedy() + health.detail()).contains("--coin COIN")
                && !health.code().matches("(REGION|MAIN_POOL)_.*")) {
            throw new AssertionError("a command does not name its coin: " + health);
        }
        int before = issues.size();
        if (isUp || health.cause().isEmpty()) {
            health.parts().forEach(part -> collect(path + "/" + part.component(), part, issues));
        }
        if (!isUp && issues.size() == before) {
            issues.add(new Issue(path, health.code(), health.facts(), health.detail()));
        }
    }

    public boolean isAnyOf(Set<HealthCode> codes) {
        return HealthCode.find(code).filter(codes::contains).isPresent();
    }

    public boolean awaitsSheet() {
        return Boolean.parseBoolean(facts.get(Obstacle.AWAITS_SHEET));
    }

    /** Returns whether the pool has placed this hold on the issue's coin. */
    public boolean isHeldFor(SafetyHold hold, World world) {
        return hold.isIn(world.ask(world.coinOf(this), PayoutPause::of));
    }

    /** Returns the commands of one kind that the issue offers, such as {@code payout cancel}. */
    public List<Action> actions(String command) {
        return Action.in(detail).stream().filter(action -> action.is(command)).toList();
    }

    /** Returns a fact that is in base units. */
    public long amount(String fact) {
        return Long.parseLong(facts.get(fact));
    }

    /** Returns what stays the same for as long as the problem lasts. */
    public String key() {
        return component + ": " + code;
    }
}
