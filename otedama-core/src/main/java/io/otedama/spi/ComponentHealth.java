package io.otedama.spi;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * How a component is. Immutable.
 *
 * @param detail one sentence for the operator, without secrets
 * @param facts single numbers and words for monitoring, by name, the unit last ({@code height}, {@code tipAgeSeconds}); no secrets
 * @param parts of which it consists and which may fail one by one, such as the daemons of a node
 * @param cause why it is not up, see {@link #because}; empty when it is, or does not say
 * @param remedy what the operator does about it, in one sentence; empty when there is nothing to do
 */
public record ComponentHealth(
        String component,
        Status status,
        String detail,
        Map<String, String> facts,
        List<ComponentHealth> parts,
        String cause,
        String remedy) {
    /** The fact that says since when a component is not up, milliseconds since 1970. The pool adds it. */
    public static final String SINCE = "sinceMillis";

    public ComponentHealth {
        facts = Collections.unmodifiableMap(new LinkedHashMap<>(facts));
        parts = List.copyOf(parts);
        cause = Objects.requireNonNullElse(cause, ""); // what older pools report has neither
        remedy = Objects.requireNonNullElse(remedy, "");
    }

    /** Without cause and remedy. */
    public ComponentHealth(
            String component, Status status, String detail, Map<String, String> facts, List<ComponentHealth> parts) {
        this(component, status, detail, facts, parts, "", "");
    }

    /** Degraded is not dead: the component keeps what it promised but not everything it could. */
    public enum Status {
        UP,
        DEGRADED,
        DOWN
    }

    public static ComponentHealth up(String component, String detail) {
        return of(component, Status.UP, detail);
    }

    public static ComponentHealth degraded(String component, String detail) {
        return of(component, Status.DEGRADED, detail);
    }

    public static ComponentHealth down(String component, String detail) {
        return of(component, Status.DOWN, detail);
    }

    /** Without facts and parts. */
    public static ComponentHealth of(String component, Status status, String detail) {
        return new ComponentHealth(component, status, detail, Map.of(), List.of());
    }

    /** The same with one fact more. */
    public ComponentHealth with(String fact, Object value) {
        Map<String, String> more = new LinkedHashMap<>(facts);
        more.put(fact, String.valueOf(value));
        return new ComponentHealth(component, status, detail, more, parts, cause, remedy);
    }

    /** The same with one part more. */
    public ComponentHealth with(ComponentHealth part) {
        List<ComponentHealth> more = new ArrayList<>(parts);
        more.add(part);
        return new ComponentHealth(component, status, detail, facts, more, cause, remedy);
    }

    /** The same with what the operator does about it. */
    public ComponentHealth withRemedy(String remedy) {
        return because(cause, remedy);
    }

    /**
     * The same with why it is not up and what the operator does about it. Both are fixed words, without an address, a path, a name or an
     * amount: everybody may read them, and they are labels of metrics. What varies belongs into the detail.
     *
     * @param cause such as "no node gives work"
     */
    public ComponentHealth because(String cause, String remedy) {
        return new ComponentHealth(component, status, detail, facts, parts, cause, remedy);
    }

    /** The same under another name. */
    public ComponentHealth named(String component) {
        return new ComponentHealth(component, status, detail, facts, parts, cause, remedy);
    }

    /** The same with another status and sentence. */
    public ComponentHealth saying(Status status, String detail) {
        return new ComponentHealth(component, status, detail, facts, parts, cause, remedy);
    }

    /** The same with these parts in place of its own. */
    public ComponentHealth withParts(List<ComponentHealth> parts) {
        return new ComponentHealth(component, status, detail, facts, parts, cause, remedy);
    }
}
