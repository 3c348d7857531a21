package io.otedama.internal;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/** The error for a missing library names the real cause. */
class LibrariesTest {
    /** A class of a named module that cannot see Netty, like an adapter on the module path. */
    private static final Class<?> ON_MODULE_PATH = java.sql.Date.class;

    @Test
    void onTheModulePathTheRemedyIsToResolveTheModules() {
        assertThatThrownBy(() -> Libraries.requireNetty(ON_MODULE_PATH))
                .hasMessageContainingAll("module path", "--add-modules ALL-MODULE-PATH");
        assertThatThrownBy(() -> Libraries.requireNoise(ON_MODULE_PATH))
                .hasMessageContainingAll("module path", "secp256k1");
    }
}
