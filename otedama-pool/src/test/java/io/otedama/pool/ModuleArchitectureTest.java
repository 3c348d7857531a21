package io.otedama.pool;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.otedama.PoolState;
import io.otedama.internal.Log;
import io.otedama.security.detect.AlarmKind;
import io.otedama.testkit.HouseRules;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.event.Level;

/** Checks the dependencies between modules. The core's internal structure has its own architecture test. */
@Tag(Tags.SLOW)
class ModuleArchitectureTest {
    private static final String ROOT = "io.otedama";
    private static final String CORE = "core";
    private static final String POOL = "pool";

    /** A module of its own, though its package lies below that of the node. */
    private static final String REGTEST = "node.regtest";

    /** The modules other than the core, by the package that each owns. */
    private static final List<String> ADAPTERS =
            List.of("gateway", "kafka", "monero", "node", "p2p", REGTEST, "s3", "storage", "stratum");

    /** Every package outside the core. Add a new package here first. */
    private static final Set<String> PACKAGES = Set.of(
            "io.otedama.contract",
            "io.otedama.contract.internal",
            "io.otedama.gateway",
            "io.otedama.gateway.auth",
            "io.otedama.gateway.csv",
            "io.otedama.gateway.http",
            "io.otedama.gateway.metrics",
            "io.otedama.gateway.notify",
            "io.otedama.gateway.alert",
            "io.otedama.gateway.remote",
            "io.otedama.gateway.route",
            "io.otedama.gateway.view",
            "io.otedama.gateway.ws",
            "io.otedama.jmh",
            "io.otedama.kafka",
            "io.otedama.monero",
            "io.otedama.monero.chain",
            "io.otedama.monero.node",
            "io.otedama.monero.protocol",
            "io.otedama.monero.randomx",
            "io.otedama.monero.rpc",
            "io.otedama.monero.wallet",
            "io.otedama.node",
            "io.otedama.node.notify",
            "io.otedama.node.regtest",
            "io.otedama.node.regtest.rpc",
            "io.otedama.node.rpc",
            "io.otedama.node.wallet",
            "io.otedama.p2p",
            "io.otedama.p2p.dht",
            "io.otedama.p2p.gossip",
            "io.otedama.p2p.link",
            "io.otedama.p2p.service",
            "io.otedama.p2p.wire",
            "io.otedama.s3",
            "io.otedama.signer",
            "io.otedama.signer.policy",
            "io.otedama.storage",
            "io.otedama.storage.backup",
            "io.otedama.storage.chronicle",
            "io.otedama.storage.guard",
            "io.otedama.storage.internal",
            "io.otedama.storage.jdbc",
            "io.otedama.storage.journal",
            "io.otedama.storage.replica",
            "io.otedama.storage.session",
            "io.otedama.storage.snapshot",
            "io.otedama.stratum",
            "io.otedama.stratum.client",
            "io.otedama.stratum.client.sv2",
            "io.otedama.stratum.family",
            "io.otedama.stratum.loop",
            "io.otedama.stratum.proxy",
            "io.otedama.stratum.template",
            "io.otedama.stratum.transport",
            "io.otedama.stratum.upstream",
            "io.otedama.stratum.v1",
            "io.otedama.stratum.v2",
            "io.otedama.stratum.v2.frame",
            "io.otedama.stratum.client.link",
            "io.otedama.stratum.v2.message",
            "io.otedama.stratum.v2.noise",
            "io.otedama.test",
            "io.otedama.pool",
            "io.otedama.pool.backup",
            "io.otedama.pool.check",
            "io.otedama.pool.console",
            "io.otedama.pool.data",
            "io.otedama.pool.data.account",
            "io.otedama.pool.data.amounts",
            "io.otedama.pool.data.text",
            "io.otedama.pool.demo",
            "io.otedama.pool.drill",
            "io.otedama.pool.embed",
            "io.otedama.pool.files",
            "io.otedama.pool.init",
            "io.otedama.pool.input",
            "io.otedama.pool.data.payout",
            "io.otedama.pool.data.simulate",
            "io.otedama.pool.run",
            "io.otedama.pool.replica",
            "io.otedama.pool.request",
            "io.otedama.pool.status",
            "io.otedama.pool.settings",
            "io.otedama.pool.signer",
            "io.otedama.pool.signer.command",
            "io.otedama.pool.store",
            "io.otedama.pool.tls");

    /** Classes that create an unbounded queue, each with the reason why it stays short. */
    private static final Map<String, String> UNBOUNDED_ALLOWED = Map.of(
            "io.otedama.gateway.metrics.SeriesMeters",
            "one entry per open series with the same ID, removed when it closes",
            "io.otedama.stratum.transport.LoopGroup",
            "one entry per event-loop thread, all made at start",
            "io.otedama.stratum.transport.RegistrationQueue",
            "one entry per accepted socket, so the limit on open files bounds it",
            "io.otedama.contract.ShareJournalContract",
            "one reader for each run of a test");

    private static final JavaClasses CLASSES = MainClasses.ALL;
    private static final JavaClasses OUTSIDE_CORE =
            CLASSES.that(DescribedPredicate.describe("outside the core", type -> !belongsTo(CORE, type)));

    @Test
    void packageListMatchesTheClasses() {
        Set<String> found = new TreeSet<>();
        OUTSIDE_CORE.forEach(type -> found.add(type.getPackageName()));
        assertThat(found).isEqualTo(new TreeSet<>(PACKAGES));
        assertThat(CLASSES.stream().filter(type -> belongsTo(CORE, type)))
                .as("classes of the core")
                .isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {CORE, "gateway", "kafka", "monero", "node", "p2p", REGTEST, "s3", "storage", "stratum"})
    void moduleDependsOnlyOnItselfAndTheCore(String module) {
        noClasses()
                .that(DescribedPredicate.describe("are of " + module, type -> belongsTo(module, type)))
                .should()
                .dependOnClassesThat(DescribedPredicate.describe(
                        "are of another module",
                        type -> isOtedamaClass(type) && !belongsTo(module, type) && !belongsTo(CORE, type)))
                .check(CLASSES);
    }

    /** The signer must not repeat the pool's bugs, and its rules must be readable on their own. */
    @Test
    void signerUsesNoneOfThePoolAndItsPolicyDoesNoIo() {
        noClasses()
                .that()
                .resideInAPackage("io.otedama.signer..")
                .should()
                .dependOnClassesThat(JavaClass.Predicates.resideInAPackage("io.otedama..")
                        .and(JavaClass.Predicates.resideOutsideOfPackages(
                                "io.otedama.signer..",
                                "io.otedama.chain",
                                "io.otedama.error",
                                "io.otedama.internal",
                                "io.otedama.node.rpc",
                                "io.otedama.operation",
                                "io.otedama.spi")))
                .check(CLASSES);
        noClasses()
                .that()
                .resideInAPackage("io.otedama.signer.policy")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "java.io..",
                        "java.net..",
                        "java.nio.file..",
                        "java.time..",
                        "com..",
                        "org.slf4j..",
                        "io.otedama.node..",
                        "io.otedama.spi")
                .orShould()
                .dependOnClassesThat()
                .belongToAnyOf(Log.class)
                .check(CLASSES);
    }

    /** Users copy from the samples. They are separate modules, so this test reads their sources. */
    @Test
    void samplesUseNoInternalPackages() throws IOException {
        for (String sample : List.of("", "custom-family", "custom-payout", "plain-java", "wasm-algorithm")) {
            try (Stream<Path> files = Files.walk(Path.of("..", "examples", sample, "src", "main"))) {
                assertThat(files.filter(file -> file.toString().endsWith(".java")))
                        .isNotEmpty()
                        .allSatisfy(file -> assertThat(file).content().doesNotContain("io.otedama.internal"));
            }
        }
    }

    /** In the tests of a modular plug-in, the core is a named module that opens no package. */
    @ParameterizedTest
    @ValueSource(strings = {"contract", "jmh"})
    void fixturesUseOnlyExportedPackagesAndNoReflectiveComparison(String module) throws IOException {
        String descriptor = Files.readString(Path.of("../otedama-core/src/main/java/module-info.java"));
        noClasses()
                .that(DescribedPredicate.describe("are of " + module, type -> belongsTo(module, type)))
                .should()
                .dependOnClassesThat(DescribedPredicate.describe(
                        "the core does not export",
                        type -> belongsTo(CORE, type) && !descriptor.contains("exports " + packageName(type) + ";")))
                .orShould()
                .callMethodWhere(DescribedPredicate.describe(
                        "AssertJ reads private fields", call -> call.getName().startsWith("usingRecursive")))
                .check(CLASSES);
    }

    @Test
    void onlyTheCoreDependsOnTheAccountingPackage() {
        noClasses()
                .that(DescribedPredicate.describe("are outside the core", type -> !belongsTo(CORE, type)))
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.otedama.accounting..")
                .check(CLASSES);
    }

    /**
     * The core's root package holds both the facades over its implementation and the values that the implementation
     * returns. The core's own architecture test ranks the two separately.
     */
    @Test
    void noPackageCyclesAnywhere() {
        slices().assignedFrom(new ByPackage())
                .should()
                .beFreeOfCycles()
                .ignoreDependency(
                        JavaClass.Predicates.resideInAPackage(ROOT),
                        JavaClass.Predicates.resideInAnyPackage(
                                ROOT + ".engine", ROOT + ".operator", ROOT + ".offline", ROOT + ".region"))
                .ignoreDependency(
                        JavaClass.Predicates.resideInAPackage("io.otedama.event"),
                        DescribedPredicate.describe(
                                "the released enums that events return, which cannot move",
                                (JavaClass type) ->
                                        type.isEquivalentTo(PoolState.class) || type.isEquivalentTo(AlarmKind.class)))
                .check(CLASSES);
    }

    /** The console package configures the runnable pool's own Logback. */
    @Test
    void everythingLogsThroughTheLogThatNeverThrows() {
        noClasses()
                .that()
                .doNotBelongToAnyOf(Log.class)
                .and()
                .resideOutsideOfPackage("io.otedama.pool.console")
                .should()
                .accessClassesThat(JavaClass.Predicates.resideInAPackage("org.slf4j..")
                        .and(DescribedPredicate.not(JavaClass.Predicates.equivalentTo(Level.class))))
                .because("an application's logging can throw; use io.otedama.internal.Log")
                .check(CLASSES);
    }

    @Test
    void classNamesFollowTheNamingRules() {
        assertThat(HouseRules.badlyNamed(CLASSES)).isEmpty();
    }

    @Test
    void queuesAreBounded() {
        assertThat(HouseRules.offenders(OUTSIDE_CORE, HouseRules.makesUnboundedQueue()))
                .as("classes with an unbounded queue; an entry that is no longer needed leaves the list")
                .isEqualTo(new TreeSet<>(UNBOUNDED_ALLOWED.keySet()));
    }

    /** The JDK timer's thread would pin an application's class loader forever. Use {@code Timeouts} instead. */
    @Test
    void nothingUsesTheCompletableFutureTimer() {
        Set<String> calls = Set.of("completeOnTimeout", "orTimeout", "delayedExecutor");
        assertThat(HouseRules.offenders(
                        CLASSES,
                        DescribedPredicate.describe("use that timer", access -> calls.contains(access.getName()))))
                .isEmpty();
    }

    @Test
    void onlyThePoolModuleSleepsOrPrints() {
        JavaClasses modules = CLASSES.that(DescribedPredicate.describe("of a module", type -> !belongsTo(POOL, type)));
        assertThat(HouseRules.offenders(modules, HouseRules.sleepsOrPrints()))
                .as("the contracts print seeds, their child process its progress, and the log its own failure")
                .containsExactly(
                        "io.otedama.contract.SessionStoreProcess",
                        "io.otedama.contract.internal.Seeds",
                        "io.otedama.internal.Log");
    }

    private static boolean belongsTo(String module, JavaClass type) {
        if (!isOtedamaClass(type)) {
            return false;
        }
        Set<String> named = new HashSet<>(ADAPTERS);
        named.addAll(List.of(POOL, "signer", "test", "contract", "jmh"));
        String name = packageName(type);
        String first =
                name.equals(ROOT) ? "" : name.substring(ROOT.length() + 1).replaceFirst("\\..*", "");
        if (name.startsWith(ROOT + "." + REGTEST)) {
            first = REGTEST;
        }
        return module.equals(CORE) ? !named.contains(first) : module.equals(first);
    }

    private static boolean isOtedamaClass(JavaClass type) {
        String name = packageName(type);
        return name.equals(ROOT) || name.startsWith(ROOT + ".");
    }

    private static String packageName(JavaClass type) {
        return type.getBaseComponentType().getPackageName();
    }

    /** Treats every package as its own slice, including the modules' top-level packages. */
    private static final class ByPackage implements SliceAssignment {
        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            return isOtedamaClass(type) ? SliceIdentifier.of(packageName(type)) : SliceIdentifier.ignore();
        }

        @Override
        public String getDescription() {
            return "packages of Otedama";
        }
    }
}
