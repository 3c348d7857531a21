package io.otedama.pool;

import static io.otedama.pool.testkit.OutsideBuild.VERSION;
import static io.otedama.pool.testkit.OutsideBuild.rootPomValue;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.testkit.OutsideBuild;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Maven project outside the checkout with one module per {@link Variant}, so that a single Maven run compiles {@link
 * SlimApplication} and resolves every class path as an application's build would.
 */
final class SlimProject implements AutoCloseable {
    private static final String CAFFEINE = library("com.github.ben-manes.caffeine:caffeine", "caffeine");
    private static final String SQLITE_JDBC = library("org.xerial:sqlite-jdbc", "sqlite");
    private static final String SOURCE = "java/io/otedama/pool/SlimApplication.java";

    /** What a module declares after {@code otedama-pool-slim}, beside an SLF4J binding. */
    enum Variant {
        SLIM,
        /** Declares {@code otedama-pool} instead. */
        FULL,
        TEST_KIT(module("testkit")),
        HTTP(module("gateway"), SQLITE_JDBC, CAFFEINE),
        SQLITE(SQLITE_JDBC, CAFFEINE),
        POSTGRESQL(
                library("org.postgresql:postgresql", "postgresql"), library("com.zaxxer:HikariCP", "hikari"), CAFFEINE),
        STRATUM_V2(module("stratum")),
        FEDERATION(module("p2p")),
        MONERO(module("monero")),
        S3(module("s3")),
        MAIN_POOL(module("kafka")),
        REGION(module("kafka"), SQLITE_JDBC, CAFFEINE),
        ZMQ(library("org.zeromq:jeromq", "jeromq")),
        YAML(library("org.yaml:snakeyaml", "snakeyaml")),
        MAIL(library("org.eclipse.angus:jakarta.mail", "angus-mail")),
        SIGNER(library("org.bouncycastle:bcprov-jdk18on", "bouncycastle")),
        RAFT(
                library("org.apache.ratis:ratis-server", "ratis"),
                library("org.apache.ratis:ratis-grpc", "ratis"),
                library("org.apache.ratis:ratis-metrics-default", "ratis"),
                library("org.bouncycastle:bcprov-jdk18on", "bouncycastle")),
        CHRONICLE(
                library("net.openhft:chronicle-map", "chronicle.map"),
                library("net.openhft:chronicle-core", "chronicle.core"),
                library("net.openhft:chronicle-bytes", "chronicle.core"),
                library("net.java.dev.jna:jna", "jna"));

        private final String coordinates;

        Variant(String... coordinates) {
            this.coordinates = String.join(" ", coordinates);
        }

        List<String> coordinates() {
            return coordinates.isEmpty() ? List.of() : List.of(coordinates.split(" "));
        }

        private String directory() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Path project;
    private final OutsideBuild build;

    SlimProject(Path directory) throws IOException {
        project = Files.createDirectories(directory.resolve("project"));
        build = new OutsideBuild(directory);
    }

    private static String module(String name) {
        return "io.otedama:otedama-" + name + ":" + VERSION;
    }

    private static String library(String name, String property) {
        return name + ":" + rootPomValue(property + ".version");
    }

    void build() throws IOException, InterruptedException {
        StringBuilder modules = new StringBuilder();
        for (Variant variant : Variant.values()) {
            modules.append("<module>").append(variant.directory()).append("</module>");
            String dependencies = Stream.concat(
                            Stream.of(
                                    module(variant == Variant.FULL ? "pool" : "pool-slim"),
                                    library("org.slf4j:slf4j-simple", "slf4j")),
                            variant.coordinates().stream())
                    .map(SlimProject::dependency)
                    .collect(Collectors.joining("", "<dependencies>", "</dependencies>"));
            writePom(project.resolve(variant.directory()), dependencies);
        }
        writePom(project, "<packaging>pom</packaging><modules>" + modules + "</modules>");
        Path source = project.resolve("slim/src/main").resolve(SOURCE);
        Files.createDirectories(source.getParent());
        Files.copy(Path.of("src/test").resolve(SOURCE), source);
        build.run(
                project,
                plugin("compiler") + ":compile",
                plugin("dependency") + ":build-classpath",
                "-Dmaven.compiler.release=17",
                "-Dmdep.outputFile=classpath.txt",
                "-DincludeScope=runtime");
    }

    private static String plugin(String name) {
        return library("org.apache.maven.plugins:maven-" + name + "-plugin", name + ".plugin");
    }

    private static String dependency(String coordinates) {
        String[] parts = coordinates.split(":", -1);
        // The error for Chronicle Map asks for this exclusion.
        String exclusions = parts[0].equals("net.openhft")
                ? "<exclusions><exclusion><groupId>net.openhft</groupId><artifactId>chronicle-analytics</artifactId>"
                        + "</exclusion></exclusions>"
                : "";
        String scope = parts[1].equals("otedama-testkit") ? "<scope>test</scope>" : "";
        return "<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version>%s</dependency>"
                .formatted(parts[0], parts[1], parts[2], scope + exclusions);
    }

    private static void writePom(Path directory, String content) throws IOException {
        Files.writeString(
                Files.createDirectories(directory).resolve("pom.xml"),
                "<project><modelVersion>4.0.0</modelVersion><groupId>com.example</groupId><artifactId>"
                        + directory.getFileName() + "</artifactId><version>1</version>" + content + "</project>");
    }

    private List<Path> classPath(Variant variant) throws IOException {
        String text = Files.readString(project.resolve(variant.directory()).resolve("classpath.txt"));
        return Stream.of(text.strip().split(File.pathSeparator)).map(Path::of).toList();
    }

    /** Returns what Maven has resolved, without the SLF4J binding. */
    List<Path> jars(Variant variant) throws IOException {
        return classPath(variant).stream()
                .filter(jar -> !artifactId(jar).equals("slf4j-simple"))
                .toList();
    }

    /** Returns the name of a jar in a Maven repository. */
    static String artifactId(Path jar) {
        return jar.getParent().getParent().getFileName().toString();
    }

    /** Starts the application in its own JVM, with bytecode verification, which by itself can load a missing class. */
    Running start(Variant variant, Path directory, String... jvmOptions) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC"));
        command.addAll(List.of(jvmOptions));
        Stream.ofNullable(System.getProperty("otedama.lastDay"))
                .forEach(day -> command.add("-Dotedama.lastDay=" + day));
        String classPath = Stream.concat(Stream.of(project.resolve("slim/target/classes")), classPath(variant).stream())
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        command.addAll(List.of("-cp", classPath, SlimApplication.class.getName()));
        Path log = Files.createTempFile(project, variant.directory(), ".log");
        return new Running(
                new ProcessBuilder(command)
                        .directory(directory.toFile())
                        .redirectError(log.toFile())
                        .start(),
                log);
    }

    /** A running {@link SlimApplication}. */
    static final class Running implements AutoCloseable {
        private final Process process;
        private final Path log;
        private final PrintWriter commands;
        private final BufferedReader replies;

        private Running(Process process, Path log) {
            this.process = process;
            this.log = log;
            commands = new PrintWriter(process.outputWriter(StandardCharsets.UTF_8), true);
            replies = process.inputReader(StandardCharsets.UTF_8);
        }

        String ask(String... command) throws IOException {
            commands.println(String.join("\t", command));
            String reply = replies.readLine();
            assertThat(reply).as("the reply to %s", command[0]).isNotNull();
            return reply;
        }

        String log() throws IOException {
            return Files.readString(log);
        }

        /** Stops the application, and checks that none of its threads has missed a class. */
        @Override
        public void close() throws IOException {
            try {
                commands.close();
                assertThat(process.onExit()
                                .orTimeout(2, TimeUnit.MINUTES)
                                .join()
                                .exitValue())
                        .isZero();
                assertThat(log())
                        .doesNotContain("NoClassDefFoundError", "ClassNotFoundException", "checks failed to run");
            } finally {
                process.destroyForcibly();
                System.out.print(log());
            }
        }
    }

    @Override
    public void close() throws IOException {
        build.close();
    }
}
