package io.otedama.contract.internal;

import io.otedama.chain.Hash256;
import io.otedama.event.PoolEvent;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Creates sample events by reflection, so that new event types are tested automatically. */
public final class SampleEvents {
    private SampleEvents() {}

    /** Returns one event of every type, with the given text in every text field. */
    public static List<PoolEvent> with(String text) throws ReflectiveOperationException {
        List<PoolEvent> events = new ArrayList<>();
        for (Class<?> type : types()) {
            RecordComponent[] parts = type.getRecordComponents();
            Class<?>[] types =
                    Arrays.stream(parts).map(RecordComponent::getType).toArray(Class<?>[]::new);
            events.add((PoolEvent) type.getDeclaredConstructor(types)
                    .newInstance(
                            Arrays.stream(types).map(part -> sample(part, text)).toArray()));
        }
        return events;
    }

    /** Returns the record of every event, including those below a sealed group such as {@code PaymentEvent}. */
    public static List<Class<?>> types() {
        return recordsBelow(PoolEvent.class).toList();
    }

    private static Stream<Class<?>> recordsBelow(Class<?> type) {
        return type.isSealed()
                ? Arrays.stream(type.getPermittedSubclasses()).flatMap(SampleEvents::recordsBelow)
                : Stream.of(type);
    }

    private static Object sample(Class<?> type, String text) {
        if (type == String.class) {
            return text;
        }
        if (type == Hash256.class) {
            return Hash256.ofDisplay("ab".repeat(32));
        }
        if (type == boolean.class) {
            return false;
        }
        if (type == Map.class) {
            return Map.of(text, 7L);
        }
        if (type.isEnum()) {
            return type.getEnumConstants()[0];
        }
        return type == List.class ? List.of(text) : type == int.class ? (Object) 7 : (Object) 7L;
    }
}
