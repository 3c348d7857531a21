package io.otedama.pool;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaClasses;
import io.otedama.testkit.HouseRules;

/** The main classes of all modules as ArchUnit sees them, imported once per JVM because that takes seconds. */
final class MainClasses {
    static {
        // Class names suffice to check the use of a library, so its classes need not be loaded.
        ArchConfiguration.get().setResolveMissingDependenciesFromClassPath(false);
    }

    static final JavaClasses ALL = HouseRules.mainClasses();

    private MainClasses() {}
}
