package io.otedama.health;

import java.util.List;

/** The combinations of notification topics that a health code can have. */
@SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
enum Topics {
    COMPONENTS("components"),
    PAYMENTS("payments"),
    COMPONENTS_PAYMENTS("components", "payments"),
    COMPONENTS_BLOCKS("components", "blocks"),
    COMPONENTS_BLOCKS_PAYMENTS("components", "blocks", "payments");

    private final List<String> names;

    Topics(String... names) {
        this.names = List.of(names);
    }

    List<String> names() {
        return names;
    }
}
