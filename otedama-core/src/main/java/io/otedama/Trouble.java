package io.otedama;

import io.otedama.health.HealthCode;
import io.otedama.operation.PrintedCommand;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A health problem of the pool, with its cause and remedy. The dashboard, health endpoint, metrics, alerts and
 * notifications all report problems in this form. Immutable.
 *
 * @param component the first affected top-level component; never a subcomponent, whose name may be an address
 * @param status the worst status among the affected components
 * @param cause a fixed text that is safe to show publicly
 * @param remedy what the operator should do; a fixed text that is safe to show publicly
 * @param detail the messages of all affected components, for the operator only
 * @param sinceMillis when the problem began, in epoch milliseconds; null if unknown
 * @param code identifies the issue for alerts and programs, and does not change between versions. An issue whose
 *     component names no code has {@code COMPONENT_DOWN} or {@code COMPONENT_DEGRADED}.
 */
public record Trouble(
        String component,
        Status status,
        String cause,
        String remedy,
        String detail,
        @Nullable Long sinceMillis,
        String code) {
    private static final String DEFAULT_REMEDY =
            "See the log, or request the pool's health with an API key, for details.";

    /** Creates an issue without a code of its own. */
    public Trouble(
            String component, Status status, String cause, String remedy, String detail, @Nullable Long sinceMillis) {
        this(component, status, cause, remedy, detail, sinceMillis, defaultCode(status));
    }

    private static String defaultCode(Status status) {
        return status == Status.DOWN ? HealthCode.COMPONENT_DOWN.name() : HealthCode.COMPONENT_DEGRADED.name();
    }

    /** Merges the components' reports of the same issue, most severe first. */
    static List<Trouble> of(List<ComponentHealth> components) {
        Map<String, Trouble> byIssue = new LinkedHashMap<>();
        for (ComponentHealth component : components) {
            problemsOf(component.component(), component)
                    .forEach(problem -> byIssue.merge(
                            HealthCode.identity(problem.code, problem.cause), problem, Trouble::mergedWith));
        }
        return byIssue.values().stream()
                .sorted(Comparator.comparing(Trouble::status).reversed())
                .toList();
    }

    /** Returns a component's problem or, if it names no cause, those of its subcomponents. */
    private static List<Trouble> problemsOf(String name, ComponentHealth health) {
        boolean isUp = health.status() == Status.UP;
        List<Trouble> found = new ArrayList<>();
        if (isUp || health.cause().isEmpty()) {
            health.parts().forEach(part -> found.addAll(problemsOf(name, part)));
        }
        if (!isUp && found.isEmpty()) {
            String defaultCause = name + (health.status() == Status.DOWN ? " is down" : " is degraded");
            String since = health.facts().get(ComponentHealth.SINCE);
            found.add(new Trouble(
                    name,
                    health.status(),
                    health.cause().isEmpty() ? defaultCause : health.cause(),
                    health.remedy().isEmpty() ? DEFAULT_REMEDY : health.remedy(),
                    health.component() + ": " + health.detail(),
                    since == null ? null : Long.valueOf(since),
                    health.code().isEmpty() ? defaultCode(health.status()) : health.code()));
        }
        return found;
    }

    private Trouble mergedWith(Trouble later) {
        Status worst = later.status == Status.DOWN ? later.status : status;
        String mergedCode = code.equals(defaultCode(status)) ? defaultCode(worst) : code;
        return new Trouble(component, worst, cause, remedy, detail + "; " + later.detail, sinceMillis, mergedCode);
    }

    /** Returns a copy for public display, without the detail, which may contain addresses, paths and operator notes. */
    public Trouble withoutDetail() {
        return new Trouble(component, status, cause, PrintedCommand.withoutPaths(remedy), "", sinceMillis, code);
    }
}
