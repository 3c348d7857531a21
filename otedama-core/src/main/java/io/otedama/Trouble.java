package io.otedama;

import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One thing that is wrong with a pool, as the page, health, metrics, alerts and news all tell it. Immutable.
 *
 * @param component the first that suffers from it; never the name of a part, which may be an address
 * @param status the worst of all that suffer from it
 * @param cause fixed words that everybody may read
 * @param remedy what the operator does, in fixed words that everybody may read
 * @param detail what all that suffer from it say, for the operator alone
 * @param sinceMillis milliseconds since 1970; null when it is not known
 */
public record Trouble(
        String component,
        Status status,
        String cause,
        String remedy,
        String detail,
        @Nullable Long sinceMillis) {
    private static final String READ_THE_DETAIL = "Read what it says in the pool's health, with a key, and in the log.";

    /** One for each cause, the worst first. */
    static List<Trouble> of(List<ComponentHealth> components) {
        Map<String, Trouble> byCause = new LinkedHashMap<>();
        for (ComponentHealth component : components) {
            in(component.component(), component).forEach(one -> byCause.merge(one.cause, one, Trouble::and));
        }
        return byCause.values().stream()
                .sorted(Comparator.comparing(Trouble::status).reversed())
                .toList();
    }

    /** A component that names no cause lets its parts speak. */
    private static List<Trouble> in(String name, ComponentHealth health) {
        boolean well = health.status() == Status.UP;
        List<Trouble> found = new ArrayList<>();
        if (well || health.cause().isEmpty()) {
            health.parts().forEach(part -> found.addAll(in(name, part)));
        }
        if (!well && found.isEmpty()) {
            String unnamed = name + (health.status() == Status.DOWN ? " is down" : " is degraded");
            String since = health.facts().get(ComponentHealth.SINCE);
            found.add(new Trouble(
                    name,
                    health.status(),
                    health.cause().isEmpty() ? unnamed : health.cause(),
                    health.remedy().isEmpty() ? READ_THE_DETAIL : health.remedy(),
                    health.component() + ": " + health.detail(),
                    since == null ? null : Long.valueOf(since)));
        }
        return found;
    }

    private Trouble and(Trouble later) {
        Status worst = later.status == Status.DOWN ? later.status : status;
        return new Trouble(component, worst, cause, remedy, detail + "; " + later.detail, sinceMillis);
    }

    /** For those who may not read addresses, paths and the operator's reasons. */
    public Trouble withoutDetail() {
        return new Trouble(component, status, cause, remedy, "", sinceMillis);
    }
}
