package io.otedama.pool.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/**
 * Runs Maven on a project outside the checkout, as if this build had been installed. Its private repository has the
 * checkout's POMs and the modules on this test's class path. For every other group it links to the user's repository, so
 * that other libraries are not downloaded again.
 */
public final class OutsideBuild implements AutoCloseable {
    public static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();
    public static final String VERSION = rootPomValue("version");

    private static final long TIMEOUT_MINUTES = 10;

    private final Path directory;
    private final Path repository;
    private final List<Path> links = new ArrayList<>();

    /** @param directory receives the private repository */
    public OutsideBuild(Path directory) throws IOException {
        this.directory = directory;
        repository = Files.createDirectories(directory.resolve("repository/io")).getParent();
        Path shared =
                Path.of(System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository"));
        for (Path group :
                Stream.concat(list(shared), list(shared.resolve("io"))).toList()) {
            if (!shared.resolve("io/otedama").startsWith(group)) {
                links.add(Files.createSymbolicLink(repository.resolve(shared.relativize(group)), group));
            }
        }
        Files.copy(CHECKOUT.resolve("pom.xml"), installed("otedama-parent", "pom"));
        for (Path module : modules()) {
            if (module.getFileName().toString().startsWith("otedama-")) {
                install(module);
            }
        }
    }

    private static List<Path> modules() throws IOException {
        return Pattern.compile("<module>([^<]+)</module>")
                .matcher(Files.readString(CHECKOUT.resolve("pom.xml")))
                .results()
                .map(module -> CHECKOUT.resolve(module.group(1)))
                .toList();
    }

    /** Returns the first value of an element in the root POM, such as a library's version. */
    public static String rootPomValue(String element) {
        try {
            return Files.readString(CHECKOUT.resolve("pom.xml")).split("</?" + element + ">", 3)[1];
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns this test's class path. */
    public static List<Path> classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().normalize())
                .toList();
    }

    private static Stream<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList().stream();
        }
    }

    private Path installed(String module, String extension) throws IOException {
        return Files.createDirectories(repository.resolve("io/otedama/" + module + "/" + VERSION))
                .resolve(module + "-" + VERSION + "." + extension);
    }

    /** Packs the module as Maven would, unless the class path has its jar. One that is not on it gets no classes. */
    private void install(Path module) throws IOException {
        String name = module.getFileName().toString();
        Files.copy(module.resolve("pom.xml"), installed(name, "pom"));
        Path jar = installed(name, "jar");
        for (Path entry : classPath()) {
            if (entry.endsWith(jar.getFileName())) {
                Files.copy(entry, jar);
                return;
            }
        }
        Path descriptor = directory.resolve("descriptors/" + name);
        Path properties = Files.createDirectories(descriptor.resolve("META-INF/maven/io.otedama/" + name));
        Files.writeString(properties.resolve("pom.properties"), "version=" + VERSION);
        List<String> arguments = new ArrayList<>(List.of("cf", jar.toString(), "-C", descriptor.toString(), "."));
        classPath().stream()
                .filter(entry -> entry.startsWith(module) && entry.endsWith("classes"))
                .forEach(classes -> arguments.addAll(List.of("-C", classes.toString(), ".")));
        assertThat(ToolProvider.findFirst("jar")
                        .orElseThrow()
                        .run(System.out, System.err, arguments.toArray(String[]::new)))
                .isZero();
    }

    /** Runs Maven in a project, which must succeed. */
    public void run(Path project, String... arguments) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(CHECKOUT.resolve("mvnw").toString(), "-B", "-Dmaven.repo.local=" + repository));
        command.addAll(List.of(arguments));
        Path log = directory.resolve("maven.log");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().keySet().removeAll(List.of("MAVEN_PROJECTBASEDIR", "MAVEN_BASEDIR", "MAVEN_ARGS"));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().merge("MAVEN_OPTS", "-XX:TieredStopAtLevel=1", (given, quick) -> given + " " + quick);
        Process maven = builder.start();
        try {
            boolean succeeded = maven.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES) && maven.exitValue() == 0;
            assertThat(succeeded)
                    .as("Maven in %s:%n%s", project, new String(Files.readAllBytes(log), StandardCharsets.UTF_8))
                    .isTrue();
        } finally {
            maven.destroyForcibly();
        }
    }

    /** Removes the links, so that deleting the directory cannot reach the user's repository. */
    @Override
    public void close() throws IOException {
        for (Path link : links) {
            Files.delete(link);
        }
    }
}
