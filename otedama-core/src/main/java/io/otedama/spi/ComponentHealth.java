package io.otedama.spi;

import io.otedama.annotation.Internal;
import io.otedama.health.HealthCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The result of a component's health check. Immutable.
 *
 * @param component the name under which health reports list it
 * @param status how well it works
 * @param detail one sentence for the operator, without secrets
 * @param facts named values for monitoring, with the unit as a suffix ({@code height}, {@code tipAgeSeconds}); no
 *     secrets
 * @param parts subcomponents that can fail individually, such as a node's daemons
 * @param cause why it is not up (see {@link #because}); empty if it is up or gives no cause
 * @param remedy one sentence on what the operator should do; empty if there is nothing to do
 * @param code identifies the cause for programs, such as {@code DISK_NEARLY_FULL}; empty if the cause has none
 */
public record ComponentHealth(
        String component,
        Status status,
        String detail,
        Map<String, String> facts,
        List<ComponentHealth> parts,
        String cause,
        String remedy,
        String code) {
    /** The key of the fact that the pool adds to record when a component stopped being up, in epoch milliseconds. */
    public static final String SINCE = "sinceMillis";

    public ComponentHealth {
        facts = Collections.unmodifiableMap(new LinkedHashMap<>(facts));
        parts = List.copyOf(parts);
        cause = Objects.requireNonNullElse(cause, ""); // Reports from older versions lack these three.
        remedy = Objects.requireNonNullElse(remedy, "");
        code = Objects.requireNonNullElse(code, "");
    }

    /** Creates a result without a code. */
    public ComponentHealth(
            String component,
            Status status,
            String detail,
            Map<String, String> facts,
            List<ComponentHealth> parts,
            String cause,
            String remedy) {
        this(component, status, detail, facts, parts, cause, remedy, "");
    }

    /** Creates a result without cause and remedy. */
    public ComponentHealth(
            String component, Status status, String detail, Map<String, String> facts, List<ComponentHealth> parts) {
        this(component, status, detail, facts, parts, "", "");
    }

    /** A component's health. {@code DEGRADED} means that it still works correctly, but with reduced capability. */
    public enum Status {
        /** It works fully. */
        UP,
        /** It works, but needs the operator's attention. */
        DEGRADED,
        /** It cannot do its job. */
        DOWN
    }

    /** Reports a component that works fully, with one sentence for the operator. */
    public static ComponentHealth up(String component, String detail) {
        return of(component, Status.UP, detail);
    }

    /** Reports a component that works with reduced capability. Add the cause and remedy with {@link #because}. */
    public static ComponentHealth degraded(String component, String detail) {
        return of(component, Status.DEGRADED, detail);
    }

    /** Reports a component that does not work. Add the cause and remedy with {@link #because}. */
    public static ComponentHealth down(String component, String detail) {
        return of(component, Status.DOWN, detail);
    }

    /** Creates a result without facts or subcomponents. */
    public static ComponentHealth of(String component, Status status, String detail) {
        return new ComponentHealth(component, status, detail, Map.of(), List.of());
    }

    /** Returns a copy with an additional fact. */
    public ComponentHealth with(String fact, Object value) {
        Map<String, String> extended = new LinkedHashMap<>(facts);
        extended.put(fact, String.valueOf(value));
        return new ComponentHealth(component, status, detail, extended, parts, cause, remedy, code);
    }

    /** Returns a copy with an additional subcomponent. */
    public ComponentHealth with(ComponentHealth part) {
        List<ComponentHealth> extended = new ArrayList<>(parts);
        extended.add(part);
        return new ComponentHealth(component, status, detail, facts, extended, cause, remedy, code);
    }

    /** Returns a copy with the given remedy. */
    public ComponentHealth withRemedy(String remedy) {
        return because(code, cause, remedy);
    }

    /**
     * Returns a copy with a cause and a remedy. Both must be fixed texts without addresses, paths, names or amounts,
     * because they are shown publicly and used as metric labels. Put variable data in the detail.
     *
     * @param cause for example "the disk is nearly full"
     */
    public ComponentHealth because(String cause, String remedy) {
        return because("", cause, remedy);
    }

    /**
     * Like {@link #because(String, String)}, with a code that alerts and programs can match.
     *
     * @param code upper-case words joined by underscores. It stays the same when the cause is reworded.
     */
    public ComponentHealth because(String code, String cause, String remedy) {
        return new ComponentHealth(component, status, detail, facts, parts, cause, remedy, code);
    }

    /** Returns a copy that reports one of Otedama's own issues, with the cause that its code declares. */
    @Internal
    @SuppressWarnings("exports") // for Otedama's own modules, to which that package is exported
    public ComponentHealth dueTo(HealthCode issue, String remedy) {
        return dueTo(issue, issue.cause(), remedy);
    }

    /** Like {@link #dueTo(HealthCode, String)}, for a component that can name the cause more precisely. */
    @Internal
    @SuppressWarnings("exports") // for Otedama's own modules, to which that package is exported
    public ComponentHealth dueTo(HealthCode issue, String cause, String remedy) {
        return because(issue.name(), cause, remedy);
    }

    /** Returns a copy with the code, cause and remedy of another component, whose problem explains this one's. */
    public ComponentHealth becauseOf(ComponentHealth other) {
        return because(other.code, other.cause, other.remedy);
    }

    /** Returns a copy with another component name. */
    public ComponentHealth named(String component) {
        return new ComponentHealth(component, status, detail, facts, parts, cause, remedy, code);
    }

    /** Returns a copy with another status and detail. */
    public ComponentHealth saying(Status status, String detail) {
        return new ComponentHealth(component, status, detail, facts, parts, cause, remedy, code);
    }

    /** Returns a copy with its subcomponents replaced. */
    public ComponentHealth withParts(List<ComponentHealth> parts) {
        return new ComponentHealth(component, status, detail, facts, parts, cause, remedy, code);
    }
}
