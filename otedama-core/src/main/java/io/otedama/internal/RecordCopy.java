package io.otedama.internal;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Copies a settings record with one component changed, so that its {@code with} methods need not list every component.
 */
public final class RecordCopy {
    private RecordCopy() {}

    /**
     * Returns a copy of a record with the named components replaced. Uses reflection and is slow, so use it only for
     * settings. Exceptions from the record's constructor propagate.
     *
     * @throws IllegalArgumentException if the record has no such component
     */
    @SuppressWarnings("unchecked")
    public static <T extends Record> T with(T original, Map<String, ? extends @Nullable Object> changes) {
        RecordComponent[] components = original.getClass().getRecordComponents();
        Map<String, @Nullable Object> unapplied = new HashMap<>(changes);
        @Nullable Object[] values = new @Nullable Object[components.length];
        for (int i = 0; i < values.length; i++) {
            String name = components[i].getName();
            values[i] = unapplied.containsKey(name) ? unapplied.remove(name) : value(components[i], original);
        }
        if (!unapplied.isEmpty()) {
            throw new IllegalArgumentException(original.getClass().getSimpleName() + " has no " + unapplied.keySet()
                    + " among its record components");
        }
        Class<?>[] types =
                Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        try {
            Constructor<?> constructor = original.getClass().getDeclaredConstructor(types);
            constructor.setAccessible(true);
            return (T) constructor.newInstance(values);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new IllegalStateException(e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    public static @Nullable Object value(RecordComponent component, Record source) {
        try {
            component.getAccessor().setAccessible(true);
            return component.getAccessor().invoke(source);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
