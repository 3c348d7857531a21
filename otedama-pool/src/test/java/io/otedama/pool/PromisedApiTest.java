package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.tdk.signaturetest.Setup;
import com.sun.tdk.signaturetest.SignatureTest;
import com.sun.tdk.signaturetest.core.ClassDescriptionLoader;
import com.sun.tdk.signaturetest.loaders.BinaryClassDescrLoader;
import com.tngtech.archunit.core.domain.JavaClass;
import io.otedama.Pool;
import io.otedama.contract.PayoutSchemeContract;
import io.otedama.gateway.Gateway;
import io.otedama.jmh.SampleWork;
import io.otedama.node.CoreNode;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.p2p.Federation;
import io.otedama.pool.embed.Otedama;
import io.otedama.storage.journal.FileJournal;
import io.otedama.stratum.StratumServer;
import io.otedama.test.TestPool;
import io.otedama.testkit.Tags;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.module.ModuleDescriptor;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The public API keeps everything that a release promised, and gains a type only if that type is listed on purpose. */
@Tag(Tags.SLOW)
class PromisedApiTest {
    /** Signatures are compared with those of this JDK, whichever runs the test. */
    private static final String JDK = "17";

    /** Matches a removed or changed type or member, and a constant whose value changed. */
    private static final Pattern BROKEN = Pattern.compile("(?m)^ *(\"E|warn: \"W4\\.2).*");

    /** Lines that SigTest writes but cannot compare: private names, one JDK interface, and a method that returns a package-private type. */
    private static final Pattern HIDDEN =
            Pattern.compile("(hfds|hcls) .*|intf java\\.lang\\.Cloneable|meth protected .* linkOfJob\\(.*");

    private static final Pattern PROMISED_TYPE = Pattern.compile("CLSS .*?(io\\.otedama\\.[a-z.]*)[A-Z].*");

    /** SigTest's logger, which prints the arguments of each run. A strong reference keeps its level from being lost. */
    private static final Logger SIGTEST_LOGGER = Logger.getLogger(SignatureTest.class.getName());

    private static final Path NEW_TYPES = PromisedList.file("new-types.txt");

    /** Found before any test runs, because a renewal rewrites the lists. */
    private static NewTypes newTypes;

    /**
     * A module, one of its classes, and its packages and types that embedders use. For the core, these are its exports.
     */
    enum Module {
        CORE(Pool.class),
        NODE(
                CoreNode.class,
                "io.otedama.node",
                "io.otedama.node.regtest",
                "io.otedama.node.rpc",
                "io.otedama.node.wallet"),
        STORAGE(
                FileJournal.class,
                "io.otedama.storage",
                "io.otedama.storage.backup",
                "io.otedama.storage.chronicle",
                "io.otedama.storage.guard",
                "io.otedama.storage.jdbc",
                "io.otedama.storage.journal",
                "io.otedama.storage.replica",
                "io.otedama.storage.session",
                "io.otedama.storage.snapshot"),
        STRATUM(
                StratumServer.class,
                "io.otedama.stratum",
                "io.otedama.stratum.client",
                "io.otedama.stratum.client.sv2",
                "io.otedama.stratum.proxy",
                "io.otedama.stratum.template",
                "io.otedama.stratum.upstream",
                "io.otedama.stratum.transport.StratumLimits",
                "io.otedama.stratum.transport.StratumLimitsBuilder",
                "io.otedama.stratum.v2.Sv2Settings",
                "io.otedama.stratum.v2.noise.AuthorityKey",
                "io.otedama.stratum.v2.noise.AuthorityKeyFile",
                "io.otedama.stratum.v2.noise.AuthorityKeyPair"),
        GATEWAY(
                Gateway.class,
                "io.otedama.gateway",
                "io.otedama.gateway.metrics",
                "io.otedama.gateway.http.HttpLimits",
                "io.otedama.gateway.http.PublicAccess",
                "io.otedama.gateway.http.RequestLimit",
                "io.otedama.gateway.notify.Notifier",
                "io.otedama.gateway.notify.NotifyTarget",
                "io.otedama.gateway.notify.NotifyTarget$Form",
                "io.otedama.gateway.view.PoolCard",
                "io.otedama.gateway.view.PoolCard$Link",
                "io.otedama.gateway.view.PoolSource",
                "io.otedama.gateway.view.PoolSource$About"),
        P2P(Federation.class, "io.otedama.p2p"),
        POOL(Otedama.class, "io.otedama.pool.embed"),
        TESTKIT(TestPool.class, "io.otedama.test"),
        CONTRACTS(PayoutSchemeContract.class, "io.otedama.contract"),
        JMH(SampleWork.class, "io.otedama.jmh");

        private final Class<?> sampleClass;
        private final List<String> used;

        Module(Class<?> sampleClass, String... used) {
            this.sampleClass = sampleClass;
            this.used = List.of(used);
        }

        /**
         * Returns the directories or jars of the module's classes. The regtest chain is part of the node's API, because
         * the node depends on it.
         */
        private Stream<Path> classes() {
            return (this == NODE ? Stream.of(sampleClass, RegtestChain.class) : Stream.of(sampleClass))
                    .map(MainClasses::location);
        }

        /** Returns the names of its promised packages and types. */
        private List<String> promised() throws IOException {
            return this == CORE ? exports() : used;
        }

        private Path signatures() {
            return PromisedList.file("api-" + name().toLowerCase(Locale.ROOT) + ".txt");
        }
    }

    @BeforeAll
    static void findNewTypes() throws IOException {
        Set<String> promised = new TreeSet<>();
        List<String> signatures = new ArrayList<>();
        for (Module module : Module.values()) {
            promised.addAll(module.promised());
            if (Files.exists(module.signatures())) {
                signatures.addAll(Files.readAllLines(module.signatures()));
            }
        }
        newTypes = NewTypes.among(
                MainClasses.ALL.stream()
                        .filter(type ->
                                promised.contains(type.getPackageName()) || promised.contains(topLevelName(type))),
                signatures);
    }

    private static String topLevelName(JavaClass type) {
        return type.getEnclosingClass().map(PromisedApiTest::topLevelName).orElse(type.getName());
    }

    @Test
    void everyNewPublicTypeIsListedOnPurpose() throws IOException {
        List<String> listed = Files.readAllLines(NEW_TYPES).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();

        assertThat(newTypes.offered().stream().filter(type -> !listed.contains(type)))
                .as(
                        "The next release would promise these public types for good. If users need one, add its name as"
                                + " a line to otedama-pool/%s. Otherwise make it package-private, move it to a package that"
                                + " docs/project/compatibility.md does not promise, or mark it @Internal",
                        NEW_TYPES)
                .isEmpty();
        assertThat(listed.stream().filter(type -> !newTypes.offered().contains(type)))
                .as(
                        "These are not new public types of a promised package. Remove their lines from otedama-pool/%s",
                        NEW_TYPES)
                .isEmpty();
    }

    /** After a renewal the signature files promise the listed types. */
    @AfterAll
    static void clearTheListAfterARenewal() throws IOException {
        if (PromisedList.isRenewed()) {
            Files.write(
                    NEW_TYPES,
                    Files.readAllLines(NEW_TYPES).stream()
                            .filter(line -> line.startsWith("#"))
                            .toList());
        }
    }

    @ParameterizedTest
    @EnumSource
    void publicApiIsBackwardCompatible(Module module, @TempDir Path scratch) throws IOException {
        SIGTEST_LOGGER.setLevel(Level.OFF);
        if (!Files.exists(module.signatures())) {
            assertThat(Files.readAllLines(NEW_TYPES))
                    .as("Only a module that is not released yet may lack %s", module.signatures())
                    .contains(module.sampleClass.getName());
        } else {
            assertThat(incompatibilities(module))
                    .as("Embedders compile against this. Keep the old member, deprecated, beside the new one, and"
                            + " give a new method of an interface a default; docs/project/compatibility.md says how"
                            + " something is retired")
                    .isEmpty();
            assertThat(PromisedRecords.changed(Files.readString(module.signatures())))
                    .as("A promised record gains no component; docs/project/compatibility.md says where a new"
                            + " setting or value goes")
                    .isEmpty();
        }
        // Every run makes the next release's list, so that a fault in it does not wait for that release.
        List<String> renewed = currentSignatures(module, scratch.resolve("signatures.txt"));
        assertThat(renewed.stream().flatMap(NewTypes::declaredBy).filter(type -> !isPublished(type)))
                .as("Test classes that the next release would promise")
                .isEmpty();
        if (PromisedList.isRenewed()) {
            Files.write(module.signatures(), renewed);
        }
    }

    @Test
    void aComponentThatTheReleaseLacksIsFoundAlthoughTheOldConstructorRemains() throws IOException {
        String released = Files.readString(Module.CORE.signatures());
        String withdrawal = "cons public init(java.lang.String,long,java.lang.String,java.lang.String)\n";

        assertThat(PromisedRecords.changed(released.replace(withdrawal, ""))).contains("io.otedama.Withdrawal");
        assertThat(PromisedRecords.changed(released.replace("meth public java.lang.String reference()\n", "")))
                .contains("io.otedama.Withdrawal");
    }

    private static boolean isPublished(String type) {
        return !type.startsWith("io.otedama.") || MainClasses.ALL.contain(type);
    }

    @Test
    void previouslyExportedPackagesAreStillExported() throws IOException {
        Set<String> promised = Files.readAllLines(Module.CORE.signatures()).stream()
                .map(PROMISED_TYPE::matcher)
                .filter(type -> type.matches())
                .map(type -> type.group(1).substring(0, type.group(1).length() - 1))
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(exports()).containsAll(promised);
    }

    private static String incompatibilities(Module module) throws IOException {
        StringWriter report = new StringWriter();
        SignatureTest test = new SignatureTest() {
            @Override
            protected ClassDescriptionLoader getClassDescrLoader() {
                return withoutAnnotations(super.getClassDescrLoader());
            }
        };
        test.run(arguments(module, module.signatures(), "-b"), new PrintWriter(report, true), null);
        String text = report.toString();
        boolean done = test.isPassed() || BROKEN.matcher(text).find();
        assertThat(done).as(text).isTrue();
        return BROKEN.matcher(text)
                .results()
                .map(line -> line.group().strip())
                .filter(line -> !removesExistingDefault(line))
                .collect(Collectors.joining("\n"));
    }

    /** SigTest reports an interface's default method as removed when a class that has inherited it begins to override it. */
    private static boolean removesExistingDefault(String finding) {
        return MainClasses.ALL.stream()
                .filter(type -> type.isInterface() && finding.contains(type.getName() + "."))
                .flatMap(type -> Stream.of(type.reflect().getDeclaredMethods()))
                .filter(method -> method.isDefault())
                .anyMatch(method -> finding.endsWith("API type removed\" : method "
                        + method.toGenericString().replace("default ", "")));
    }

    private static List<String> currentSignatures(Module module, Path scratch) throws IOException {
        List<String> before = Files.exists(module.signatures()) ? Files.readAllLines(module.signatures()) : List.of();
        StringWriter report = new StringWriter();
        Setup setup = new Setup() {
            @Override
            protected ClassDescriptionLoader getClassDescrLoader() {
                return withoutAnnotations(super.getClassDescrLoader());
            }
        };
        setup.run(arguments(module, scratch, "-KeepFile"), new PrintWriter(report, true), null);
        // The Stratum clients pass package-private type arguments to their base class. SigTest counts that as an
        // error, but still writes a complete list.
        boolean complete = setup.isPassed()
                || (module == Module.STRATUM && report.toString().contains("Written to sigfile"));
        assertThat(complete).as(report.toString()).isTrue();
        List<String> currentLines = Files.readAllLines(scratch).stream()
                .filter(line -> !HIDDEN.matcher(line).matches())
                .toList();
        return withInheritedInterfaces(newTypes.withoutInternal(currentLines), before);
    }

    /**
     * SigTest omits the interfaces that a class inherits through a package-private superclass, so those of the earlier
     * list are carried over.
     */
    private static List<String> withInheritedInterfaces(List<String> currentLines, List<String> before) {
        List<String> merged = new ArrayList<>();
        for (int i = 0; i < currentLines.size(); i++) {
            merged.add(currentLines.get(i));
            if (currentLines.get(i).startsWith("CLSS ")) {
                List<String> current = entry(currentLines, i);
                entry(before, before.indexOf(currentLines.get(i))).stream()
                        .filter(line -> line.startsWith("intf ") && !current.contains(line))
                        .forEach(merged::add);
            }
        }
        return merged;
    }

    /** Returns the lines of the type that starts at this index, or none if the index is negative. */
    private static List<String> entry(List<String> list, int start) {
        return start < 0
                ? List.of()
                : list.stream().skip(start).takeWhile(line -> !line.isEmpty()).toList();
    }

    /** Disables annotations, because SigTest cannot read {@code @Nullable} as a type annotation. */
    private static ClassDescriptionLoader withoutAnnotations(ClassDescriptionLoader loader) {
        ((BinaryClassDescrLoader) loader).setIgnoreAnnotations(true);
        return loader;
    }

    private static String[] arguments(Module module, Path file, String... options) throws IOException {
        List<String> all = new ArrayList<>(List.of(options));
        Stream<Path> modules =
                Stream.concat(Stream.of(module), Stream.of(Module.values())).flatMap(Module::classes);
        String classes = Stream.concat(modules, libraries())
                .distinct()
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        all.addAll(List.of("-static", "-BootCP", JDK, "-Classpath", classes));
        all.addAll(List.of("-FileName", file.toAbsolutePath().toString()));
        for (String name : module.promised()) {
            boolean isType = Character.isUpperCase(name.charAt(name.lastIndexOf('.') + 1));
            all.addAll(List.of(isType ? "-Package" : "-PackageWithoutSubpackages", name));
        }
        return all.toArray(String[]::new);
    }

    /** SigTest finds the libraries' classes by itself only if it runs on {@link #JDK}. Indexing their jars is slow. */
    private static Stream<Path> libraries() {
        if (JDK.equals(System.getProperty("java.specification.version"))) {
            return Stream.empty();
        }
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(entry -> entry.getFileName().toString().matches("(?!otedama-).*\\.jar"));
    }

    private static List<String> exports() throws IOException {
        for (URL moduleInfo : Collections.list(Pool.class.getClassLoader().getResources("module-info.class"))) {
            try (InputStream in = moduleInfo.openStream()) {
                ModuleDescriptor module = ModuleDescriptor.read(in);
                if (module.name().equals("io.otedama.core")) {
                    return module.exports().stream()
                            // Qualified exports are only for the project's own modules.
                            .filter(one -> !one.isQualified())
                            .map(ModuleDescriptor.Exports::source)
                            .sorted()
                            .toList();
                }
            }
        }
        throw new IllegalStateException("the core has no module-info");
    }
}
