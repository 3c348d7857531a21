package io.otedama.pool;

import org.junit.platform.suite.api.SelectClasses;
import org.junit.platform.suite.api.Suite;

/**
 * The checks of the project's structure, its promises and its manual. Maven gives a suite to a single JVM, so they import
 * the {@linkplain MainClasses classes} and read the {@linkplain SourceTree sources} only once. The module's POM excludes the
 * members, which would otherwise run twice.
 */
@Suite(failIfNoTests = false) // They are all slow, so verify selects none.
@SelectClasses({
    DeprecationsTest.class,
    ExtensionChecklistTest.class,
    GeneratedReferenceTest.class,
    HealthCodesTest.class,
    LinksTest.class,
    ManualNamesTest.class,
    ManualSettingsTest.class,
    ManualTablesTest.class,
    ModuleArchitectureTest.class,
    PromisedApiTest.class,
    PromisedListsTest.class,
    RecordChecklistTest.class,
    ReferenceTablesTest.class,
    SettingsPageTest.class,
    ShownApiTest.class,
    SnippetsTest.class,
    TestTiersTest.class,
    TidyTest.class
})
class StructureTest {}
