package io.otedama.pool;

import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the components of records with a signature file. SigTest accepts a further component beside the old constructor,
 * although it breaks every record pattern.
 */
final class PromisedRecords {
    private PromisedRecords() {}

    /** Returns the names of the listed records whose components are not the released ones. */
    static List<String> changed(String signatures) {
        return Stream.of(signatures.split("\n\n"))
                .filter(entry -> entry.contains("\nsupr java.lang.Record"))
                .flatMap(entry -> NewTypes.declaredBy(entry)
                        .filter(name ->
                                !hasListedComponents(MainClasses.ALL.get(name).reflect(), entry)))
                .toList();
    }

    /** Checks both the accessors and the canonical constructor, since a new component may reuse a released one of either. */
    private static boolean hasListedComponents(Class<?> record, String entry) {
        List<RecordComponent> components = List.of(record.getRecordComponents());
        String constructor = components.stream()
                .map(component -> component.getGenericType().getTypeName())
                .collect(Collectors.joining(",", " init(", ")"))
                .replace(", ", ",");
        return withNamedVariables(record, entry).contains(constructor)
                && components.stream().allMatch(component -> entry.contains(" " + component.getName() + "()"));
    }

    /** SigTest numbers the type variables. */
    private static String withNamedVariables(Class<?> record, String entry) {
        String named = entry;
        for (int i = 0; i < record.getTypeParameters().length; i++) {
            named = named.replace("{" + record.getName() + "%" + i + "}", record.getTypeParameters()[i].getName());
        }
        return named;
    }
}
