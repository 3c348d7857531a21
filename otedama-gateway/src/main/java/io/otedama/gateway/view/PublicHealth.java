package io.otedama.gateway.view;

import io.otedama.spi.ComponentHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * What those without a credential are told of a component: which part is how, its figures, and the fixed words of cause and remedy. What else it says may be of
 * addresses, paths and the operator's reasons.
 */
public final class PublicHealth {
    private static final Pattern FIGURE = Pattern.compile("-?[0-9]+(\\.[0-9]+)?|[0-9a-f]{64}|true|false");

    /** Of a kind of part, and not of one machine or file. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9 -]*");

    private PublicHealth() {}

    public static ComponentHealth of(ComponentHealth health) {
        return of(health, health.component());
    }

    private static ComponentHealth of(ComponentHealth health, String name) {
        Map<String, String> figures = new TreeMap<>(health.facts());
        figures.values().removeIf(value -> !FIGURE.matcher(value).matches());
        List<ComponentHealth> inside = new ArrayList<>();
        for (ComponentHealth part : health.parts()) {
            boolean named = NAME.matcher(part.component()).matches();
            inside.add(of(part, named ? part.component() : name + " " + (inside.size() + 1)));
        }
        return new ComponentHealth(name, health.status(), "", figures, inside, health.cause(), health.remedy());
    }
}
