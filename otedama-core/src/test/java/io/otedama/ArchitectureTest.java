package io.otedama;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.RestoreOffsets;
import io.otedama.health.HealthCode;
import io.otedama.pipeline.BooksGate;
import io.otedama.recovery.frozen.payment.PayoutAccess;
import io.otedama.security.detect.AlarmKind;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.RecordView;
import io.otedama.spi.Wallet;
import io.otedama.testkit.HouseRules;
import io.otedama.testkit.Tags;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Enforces the package layering of the core, and keeps its domain logic deterministic and free of I/O. */
class ArchitectureTest {
    private static final String ROOT = "io.otedama";

    /** The rank of the classes of {@code io.otedama} that applications call, and that delegate to the implementation. */
    private static final String FACADES = "(facades)";

    /** The rank of the records, enums and interfaces of {@code io.otedama}, which the implementation takes and returns. */
    private static final String VALUES = "(values)";

    /** Records that also run a tool, and the interfaces that start a pool. They count as facades. */
    private static final Set<Class<?>> OTHER_FACADES =
            Set.of(LedgerAudit.class, OfflineCoin.class, PoolLauncher.class, PoolLauncher.Instance.class);

    /** The only top-level types of {@code io.otedama} that are not public: logic that its public records share. */
    private static final Set<Class<?>> VALUE_LOGIC = Set.of(RequestChecks.class, WorkerSnapshots.class);

    /** A package may depend only on itself and on packages of lower rank. Add every new package here. */
    private static final List<Set<String>> RANKS = List.of(
            Set.of("annotation"),
            Set.of("error"),
            Set.of("internal"),
            Set.of("chain", "account"),
            Set.of("operation"),
            Set.of("health"),
            Set.of("pow", "spi", "event", "traits"),
            Set.of("job", "security", "ledger", "metrics", "plugin", "activity"),
            Set.of("share", "block", "payout", "memory"),
            Set.of("recovery.frozen.accounting", "registry"),
            Set.of("accounting", "session", "merged"),
            Set.of("pipeline", "family", "simulator", "watch.fleet"),
            Set.of("snapshot", "history", "watch", "upstream"),
            Set.of("recovery.frozen.payment"),
            Set.of("payment.context"),
            Set.of("payment.repair"),
            Set.of("payment"),
            Set.of("funds"),
            Set.of("recovery.frozen.coin"),
            Set.of("coin"),
            Set.of("host", "watch.outcome", "watch.trial"),
            Set.of(VALUES),
            Set.of("recovery", "recovery.sheet", "watch.status"),
            Set.of("operator", "region"),
            Set.of("engine", "offline"),
            Set.of(FACADES));

    /** The domain logic packages: they receive time and randomness as parameters, and do no I/O. */
    private static final Set<String> DOMAIN_PACKAGES =
            Set.of("chain", "pow", "share", "ledger", "payout", "accounting", "registry", "recovery.frozen.accounting");

    /** Packages that handle money, targets and credited work, and so must not use floating point. */
    private static final Set<String> NO_FLOATING_POINT = Set.of(
            "chain",
            "pow",
            "spi",
            "job",
            "ledger",
            "share",
            "block",
            "payout",
            "accounting",
            "recovery.frozen.accounting",
            "registry",
            "merged",
            "payment",
            "payment.context",
            "payment.repair",
            "recovery.frozen.payment",
            "funds");

    /** Classes that create an unbounded queue, each with the reason why it stays short. */
    private static final Map<String, String> UNBOUNDED_ALLOWED = Map.of(
            "io.otedama.internal.Threads",
            "its timer holds one task for each call that is in progress",
            "io.otedama.internal.WatchedScheduler",
            "schedulers have a few periodic tasks, and at most one look at a waiting template");

    /** Events return these released enums, which cannot move to a lower package. */
    private static final DescribedPredicate<JavaClass> ENUMS_OF_EVENTS = describe(
            "are enums of events",
            type -> Stream.of(PoolState.class, AlarmKind.class, BlockRecord.Status.class)
                    .anyMatch(type::isEquivalentTo));

    /** An IDE may take the contracts from their own module, where they are main classes. */
    private static final JavaClasses CLASSES =
            HouseRules.mainClasses().that(JavaClass.Predicates.resideOutsideOfPackage("io.otedama.contract.."));

    static Stream<String> packages() {
        return RANKS.stream().flatMap(Set::stream);
    }

    @Test
    void everyPackageHasOneRankAndEveryRankedPackageHasClasses() {
        Set<String> found = new TreeSet<>();
        CLASSES.forEach(type -> found.add(packageOf(type)));
        assertThat(found).containsExactlyInAnyOrderElementsOf(packages().toList());
        assertThat(found).containsAll(DOMAIN_PACKAGES).containsAll(NO_FLOATING_POINT);
    }

    @ParameterizedTest(name = "io.otedama.{0}")
    @MethodSource("packages")
    void packagesDependOnlyOnLowerRanks(String name) {
        Set<String> visible = new HashSet<>(Set.of(name));
        RANKS.stream().takeWhile(rank -> !rank.contains(name)).forEach(visible::addAll);
        noClasses()
                .that(areIn(Set.of(name)))
                .should()
                .dependOnClassesThat(describe(
                        "are of the core and not in " + visible,
                        type -> isCoreClass(type)
                                && !visible.contains(packageOf(type))
                                && !(name.equals("event") && ENUMS_OF_EVENTS.test(type))))
                .check(CLASSES);
    }

    @Test
    void theRootPackageHoldsOnlyApi() {
        assertThat(CLASSES.that(areIn(Set.of(VALUES, FACADES))))
                .filteredOn(
                        type -> type.isTopLevelClass() && !type.getSimpleName().equals("package-info"))
                .filteredOn(type -> !type.getModifiers().contains(JavaModifier.PUBLIC))
                .as("wiring belongs in engine, the operator's rules in operator, and tools for stored data in offline")
                .extracting(JavaClass::getName)
                .containsExactlyInAnyOrderElementsOf(
                        VALUE_LOGIC.stream().map(Class::getName).toList());
    }

    @Test
    void apiValueTypesDoNotDependOnEngine() {
        noClasses()
                .that(areIn(Set.of(VALUES)))
                .should()
                .dependOnClassesThat(areIn(Set.of(
                        "accounting",
                        "recovery.frozen.accounting",
                        "coin",
                        "recovery.frozen.coin",
                        "payment.context",
                        "payment.repair",
                        "recovery.frozen.payment",
                        "registry",
                        "memory",
                        "history",
                        "host",
                        "watch.outcome",
                        "watch.trial")))
                .check(CLASSES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"engine", "operator", "offline", "payment", "payment.repair"})
    void noCyclesAmongTheClassesBehindTheFacades(String name) {
        SliceAssignment byTopLevelClass = new SliceAssignment() {
            @Override
            public SliceIdentifier getIdentifierOf(JavaClass type) {
                return isCoreClass(type) && packageOf(type).equals(name)
                        ? SliceIdentifier.of(topLevel(type).getSimpleName())
                        : SliceIdentifier.ignore();
            }

            @Override
            public String getDescription() {
                return "the classes of " + name;
            }
        };
        slices().assignedFrom(byTopLevelClass).should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    @Tag(Tags.SLOW)
    void theFrozenOffsetsHaveOneCaller() {
        noClasses()
                .that(describe(
                        "are neither in recovery.frozen.accounting nor RestoreOffsets",
                        type -> !packageOf(type).equals("recovery.frozen.accounting")
                                && !topLevel(type).isEquivalentTo(RestoreOffsets.class)))
                .should()
                .dependOnClassesThat(areIn(Set.of("recovery.frozen.accounting")))
                .check(CLASSES);
    }

    /** Any of these would let the frozen code ask or change whatever it likes. */
    @Test
    void theRestorePackagesGetNoOpenAccess() {
        noClasses()
                .that(areIn(Set.of("recovery.frozen.payment", "recovery.frozen.coin")))
                .should()
                .dependOnClassesThat(JavaClass.Predicates.equivalentTo(BooksGate.class)
                        .or(JavaClass.Predicates.equivalentTo(Wallet.class)))
                .check(CLASSES);
        assertThat(CLASSES.get(PayoutAccess.class).getMethods())
                .flatExtracting(JavaCodeUnit::getAllInvolvedRawTypes)
                .noneMatch(type -> type.isEquivalentTo(Accounting.class) || type.isEquivalentTo(RecordView.class));
    }

    @Test
    @Tag(Tags.SLOW)
    void domainLogicUsesNoClockOrRandomness() {
        noClasses()
                .that(areIn(DOMAIN_PACKAGES))
                .should()
                .accessTargetWhere(ArchitectureTest.<JavaAccess<?>>describe(
                        "read a clock or draw a random number", access -> usesClockOrRandom(access.getTarget())))
                .check(CLASSES);
    }

    private static boolean usesClockOrRandom(AccessTarget target) {
        String owner = target.getOwner().getName();
        String member = target.getName();
        return switch (owner) {
            case "java.lang.System" -> member.equals("currentTimeMillis") || member.equals("nanoTime");
            case "java.lang.Math", "java.lang.StrictMath" -> member.equals("random");
            case "java.util.UUID" -> member.equals("randomUUID");
            case "java.util.Date", "java.util.GregorianCalendar" -> member.equals("<init>");
            default ->
                (owner.startsWith("java.time.") && (member.equals("now") || owner.equals("java.time.Clock")))
                        || (owner.endsWith("Random") && owner.startsWith("java."))
                        || owner.startsWith("java.util.random.")
                        || owner.equals("io.otedama.spi.PoolClock");
        };
    }

    @Test
    void domainLogicUsesNoIoLoggingOrFrameworks() {
        noClasses()
                .that(areIn(DOMAIN_PACKAGES))
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "java.net..",
                        "javax.net..",
                        "java.nio.channels..",
                        "java.nio.file..",
                        "java.sql..",
                        "javax.sql..",
                        "java.util.logging..",
                        "org.slf4j..",
                        "io.netty..",
                        "com.fasterxml..",
                        "com.lmax..")
                .orShould()
                .dependOnClassesThat()
                .haveNameMatching(
                        "io\\.otedama\\.internal\\.Log|java\\.lang\\.System\\$Logger|java\\.io\\.(File|Random).*")
                .check(CLASSES);
    }

    @Test
    void exactNumbersAreNeverFloatingPoint() {
        List<String> found = new ArrayList<>();
        for (JavaClass type : CLASSES) {
            if (NO_FLOATING_POINT.contains(packageOf(type))) {
                type.getFields().stream()
                        .filter(f -> isFloating(f.getRawType()))
                        .map(JavaField::getFullName)
                        .forEach(found::add);
                type.getCodeUnits().stream()
                        .filter(c -> isFloating(c.getRawReturnType(), c.getRawParameterTypes()))
                        .map(JavaCodeUnit::getFullName)
                        .forEach(found::add);
                type.getAccessesFromSelf().stream()
                        .filter(a -> computesFloating(a.getTarget()))
                        .map(JavaAccess::getDescription)
                        .forEach(found::add);
            }
        }
        assertThat(found).isEmpty();
    }

    private static boolean computesFloating(AccessTarget target) {
        return target instanceof CodeUnitAccessTarget call
                && isFloating(call.getRawReturnType(), call.getRawParameterTypes());
    }

    private static boolean isFloating(JavaClass result, List<JavaClass> parameters) {
        return isFloating(result) || parameters.stream().anyMatch(ArchitectureTest::isFloating);
    }

    private static boolean isFloating(JavaClass type) {
        return Set.of("double", "float", "java.lang.Double", "java.lang.Float")
                .contains(type.getBaseComponentType().getName());
    }

    @Test
    void spiSignaturesUseOnlyJdkValueAndErrorTypes() {
        Set<String> foreign = new TreeSet<>();
        for (JavaClass type : CLASSES) {
            if (packageOf(type).equals("spi")) {
                signatureTypes(type)
                        .flatMap(t -> t.getAllInvolvedRawTypes().stream())
                        .map(JavaClass::getBaseComponentType)
                        .filter(t -> !isAllowedInSpi(t))
                        // For the hidden dueTo, which no plug-in calls or implements.
                        .filter(t ->
                                !(type.isEquivalentTo(ComponentHealth.class) && t.isEquivalentTo(HealthCode.class)))
                        .forEach(t -> foreign.add(type.getName() + " names " + t.getName()));
            }
        }
        assertThat(foreign).isEmpty();
    }

    private static Stream<JavaType> signatureTypes(JavaClass type) {
        Stream<JavaType> supertypes = Stream.concat(type.getSuperclass().stream(), type.getInterfaces().stream());
        Stream<JavaType> fields = type.getFields().stream().map(JavaField::getType);
        Stream<JavaType> calls = type.getCodeUnits().stream()
                .flatMap(c -> Stream.of(
                                c.getParameterTypes().stream(),
                                Stream.of(c.getReturnType()),
                                c.getExceptionTypes().stream())
                        .flatMap(t -> t));
        return Stream.of(supertypes, fields, calls).flatMap(s -> s);
    }

    private static boolean isAllowedInSpi(JavaClass type) {
        return type.isPrimitive()
                || type.getPackageName().startsWith("java.")
                || (isCoreClass(type)
                        && Set.of("account", "chain", "error", "spi").contains(packageOf(type)));
    }

    @Test
    void classNamesFollowNamingRules() {
        assertThat(HouseRules.badlyNamed(CLASSES)).isEmpty();
    }

    @Test
    void queuesAreBounded() {
        assertThat(HouseRules.offenders(CLASSES, HouseRules.makesUnboundedQueue()))
                .as("classes with an unbounded queue; an entry that is no longer needed leaves the list")
                .isEqualTo(new TreeSet<>(UNBOUNDED_ALLOWED.keySet()));
    }

    @Test
    void nothingSleepsOrPrints() {
        assertThat(HouseRules.offenders(CLASSES, HouseRules.sleepsOrPrints()))
                .as("a failure of the log cannot be logged")
                .containsExactly("io.otedama.internal.Log");
    }

    private static DescribedPredicate<JavaClass> areIn(Set<String> names) {
        String readable = names.stream().sorted().collect(Collectors.joining(", ", "are in ", ""));
        return describe(readable, type -> isCoreClass(type) && names.contains(packageOf(type)));
    }

    private static <T> DescribedPredicate<T> describe(String text, Predicate<T> test) {
        return DescribedPredicate.describe(text, test);
    }

    private static boolean isCoreClass(JavaClass type) {
        String name = type.getPackageName();
        return name.equals(ROOT) || name.startsWith(ROOT + ".");
    }

    /**
     * Returns the package's name after {@code io.otedama}, or a rank of that package. A subpackage has its own rank, except
     * that {@code security.detect} shares its parent's. Arrays count as their elements.
     */
    private static String packageOf(JavaClass type) {
        JavaClass element = type.getBaseComponentType();
        String name = element.getPackageName();
        if (name.equals(ROOT)) {
            return isValue(element) ? VALUES : FACADES;
        }
        String relative = name.substring(ROOT.length() + 1);
        return relative.equals("security.detect") ? "security" : relative;
    }

    private static boolean isValue(JavaClass type) {
        if (OTHER_FACADES.stream().anyMatch(type::isEquivalentTo)) {
            return false;
        }
        if (type.isTopLevelClass() && type.isRecord()) {
            return true;
        }
        if (type.getModifiers().contains(JavaModifier.PUBLIC)) {
            return type.isRecord() || type.isEnum() || type.isInterface();
        }
        return type.isTopLevelClass() ? VALUE_LOGIC.stream().anyMatch(type::isEquivalentTo) : isValue(topLevel(type));
    }

    private static JavaClass topLevel(JavaClass type) {
        return type.getEnclosingClass().map(ArchitectureTest::topLevel).orElse(type);
    }
}
