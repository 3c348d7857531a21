package io.otedama.payout;

import io.otedama.error.ConfigurationException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The payout schemes that applications have passed as objects. The journal refers to a scheme by name, so a name can
 * have only one meaning in a JVM for as long as any pool uses it. Thread-safe.
 */
final class RegisteredSchemes {
    /** One entry per open registration. */
    private final List<PayoutScheme> schemes = new ArrayList<>();

    /**
     * Registers a scheme.
     *
     * @throws ConfigurationException if a scheme that may behave differently is registered under the same name
     */
    synchronized void add(PayoutScheme scheme) {
        PayoutScheme other = byName().get(scheme.name());
        if (other != null && !isInterchangeable(scheme, other)) {
            throw new ConfigurationException(
                    "payout",
                    "another pool in this JVM uses a different scheme object named '" + scheme.name() + "'",
                    "Pass both pools the same object, implement equals, or rename one scheme");
        }
        schemes.add(scheme);
    }

    synchronized void remove(PayoutScheme scheme) {
        schemes.remove(scheme);
    }

    synchronized Map<String, PayoutScheme> byName() {
        Map<String, PayoutScheme> byName = new LinkedHashMap<>();
        schemes.forEach(scheme -> byName.putIfAbsent(scheme.name(), scheme));
        return byName;
    }

    private static boolean isInterchangeable(PayoutScheme one, PayoutScheme other) {
        return one.equals(other) || (one.getClass() == other.getClass() && hasNoFields(one.getClass()));
    }

    private static boolean hasNoFields(Class<?> type) {
        return Stream.<Class<?>>iterate(type, each -> each != Object.class, Class::getSuperclass)
                .flatMap(each -> Arrays.stream(each.getDeclaredFields()))
                .allMatch(field -> Modifier.isStatic(field.getModifiers()));
    }
}
