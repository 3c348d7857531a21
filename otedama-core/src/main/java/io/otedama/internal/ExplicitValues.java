package io.otedama.internal;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which components of a settings record its caller set, so that the others can come from a settings file or
 * from the chain. The values cannot show that: a caller may set one to its default on purpose. Thread-safe.
 *
 * <p>The factories, builders and {@code with} methods of a record report here. A record that comes straight from its
 * constructor is unknown, and all its values count as set. The names are kept beside the records, weakly and by
 * identity, because another component would change the constructor, equality and JSON form of a published record.
 */
public final class ExplicitValues {
    private static final Map<Key, Set<String>> NAMES = new ConcurrentHashMap<>();
    private static final ReferenceQueue<Record> COLLECTED = new ReferenceQueue<>();

    private ExplicitValues() {}

    /** Records that a new record holds nothing but defaults, and returns it. */
    public static <T extends Record> T none(T settings) {
        return only(settings, Set.of());
    }

    /**
     * Records which components the caller set in a new record, and returns it.
     *
     * @param names the component names; {@code a.b} names one component or map entry of the component {@code a}
     */
    public static <T extends Record> T only(T settings, Collection<String> names) {
        for (Reference<?> collected = COLLECTED.poll(); collected != null; collected = COLLECTED.poll()) {
            NAMES.remove(collected);
        }
        NAMES.put(new Key(settings, COLLECTED), Set.copyOf(names));
        return settings;
    }

    /** Records that a new copy has these components set, in addition to those of its original, and returns it. */
    public static <T extends Record> T derived(T original, T copy, Collection<String> names) {
        Set<String> all = new HashSet<>(namesOf(original));
        all.addAll(names);
        return only(copy, all);
    }

    /** Records that a component of a new record counts as not set, although its caller had to pass a value. */
    public static void unset(Record settings, String name) {
        Set<String> rest = new HashSet<>(namesOf(settings));
        rest.remove(name);
        only(settings, rest);
    }

    /** Returns whether the caller set this component as a whole, or this part of one by itself. */
    public static boolean isSet(Record settings, String name) {
        return namesOf(settings).contains(name);
    }

    /**
     * Returns a copy that has the specific default wherever the caller left the generic one unset.
     *
     * @param generic the defaults that apply when nothing more specific is known
     * @param specific the defaults of a chain, for example
     */
    public static <T extends Record> T withDefaults(T settings, T generic, T specific) {
        Map<String, @Nullable Object> changes = new HashMap<>();
        for (RecordComponent component : settings.getClass().getRecordComponents()) {
            if (!isSet(settings, component.getName())
                    && Objects.equals(RecordCopy.value(component, settings), RecordCopy.value(component, generic))) {
                changes.put(component.getName(), RecordCopy.value(component, specific));
            }
        }
        return derived(settings, RecordCopy.with(settings, changes), List.of());
    }

    private static Set<String> namesOf(Record settings) {
        Set<String> names = NAMES.get(new Key(settings, null));
        return names != null
                ? names
                : Stream.of(settings.getClass().getRecordComponents())
                        .map(RecordComponent::getName)
                        .collect(Collectors.toSet());
    }

    private static final class Key extends WeakReference<Record> {
        private final int hash;

        Key(Record settings, @Nullable ReferenceQueue<Record> queue) {
            super(settings, queue);
            hash = System.identityHashCode(settings);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            Record settings = get();
            return this == other || (settings != null && other instanceof Key key && key.refersTo(settings));
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }
}
