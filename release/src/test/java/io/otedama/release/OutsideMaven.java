package io.otedama.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs Maven as a user of the release would: Otedama can come only from the release folder. For every other group, its
 * local repository links to the user's, so that other libraries are not downloaded again.
 */
final class OutsideMaven implements AutoCloseable {
    static final Path RELEASE = Path.of(System.getProperty("release.directory"));
    static final Path REPOSITORY = RELEASE.resolve("maven");

    /** The goal that copies a project's libraries to {@code target/dependency}. */
    static final String COPY_LIBRARIES = "org.apache.maven.plugins:maven-dependency-plugin:"
            + Modules.ROOT.first("properties/dependency.plugin.version") + ":copy-dependencies";

    private final Path local;
    private final List<Path> links = new ArrayList<>();

    OutsideMaven(Path outside) throws IOException {
        local = Files.createDirectories(outside.resolve("repository/io")).getParent();
        Path userRepository = Path.of(System.getProperty("release.local"));
        for (Path parent : List.of(userRepository, userRepository.resolve("io"))) {
            try (Stream<Path> groups = Files.list(parent)) {
                for (Path group : groups.toList()) {
                    if (!userRepository.resolve("io/otedama").startsWith(group)) {
                        links.add(Files.createSymbolicLink(local.resolve(userRepository.relativize(group)), group));
                    }
                }
            }
        }
    }

    Path localRepository() {
        return local;
    }

    /** Writes the POM into the project with the release folder as a repository, runs Maven and returns its output. */
    String run(Path project, String pom, String... arguments) throws IOException, InterruptedException {
        writePom(project, pom);
        return runUnchanged(project, arguments);
    }

    /** Runs Maven on a project as it is, and returns its output. */
    String runUnchanged(Path project, String... arguments) throws IOException, InterruptedException {
        Path maven = Path.of(System.getProperty("release.maven"), "bin", "mvn");
        List<String> command = new ArrayList<>(List.of(maven.toString(), "-B", "-C", "-Dmaven.repo.local=" + local));
        command.addAll(List.of(arguments));
        return Command.run(project, command);
    }

    /** Builds projects that lie side by side, in one run of Maven, and fails unless each has passed some tests. */
    String verifyAll(List<Path> projects) throws IOException, InterruptedException {
        StringBuilder modules = new StringBuilder();
        for (Path project : projects) {
            writePom(project, Files.readString(project.resolve("pom.xml")));
            modules.append("<module>").append(project.getFileName()).append("</module>");
        }
        String output = run(projects.get(0).getParent(), """
                <project>
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>com.example</groupId><artifactId>all</artifactId><version>1</version>
                  <packaging>pom</packaging>
                  <modules>%s</modules>
                </project>
                """.formatted(modules), "-T2", "--fail-at-end", "verify");
        for (Path project : projects) {
            assertThat(Folders.list(project.resolve("target/surefire-reports")))
                    .anySatisfy(report -> assertThat(report).content().containsPattern("Tests run: [1-9].*Skipped: 0"));
        }
        return output;
    }

    private static void writePom(Path project, String pom) throws IOException {
        String folder = "<repositories><repository><id>otedama</id><url>" + REPOSITORY.toUri()
                + "</url></repository></repositories>";
        Files.writeString(project.resolve("pom.xml"), pom.replace("</project>", folder + "</project>"));
    }

    /** Removes the links, so that deleting the directory cannot reach the user's repository. */
    @Override
    public void close() throws IOException {
        for (Path link : links) {
            Files.delete(link);
        }
    }
}
