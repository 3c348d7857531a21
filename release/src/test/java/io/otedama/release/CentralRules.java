package io.otedama.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The <a href="https://central.sonatype.org/publish/requirements">requirements of Maven Central</a> for a component.
 * Each check returns a list of violations.
 */
final class CentralRules {
    private static final List<String> OWN_ELEMENTS = List.of("artifactId", "name", "description");
    private static final List<String> INHERITABLE_ELEMENTS = List.of(
            "groupId",
            "version",
            "url",
            "licenses/license/name",
            "licenses/license/url",
            "developers/developer/name",
            "scm/connection",
            "scm/developerConnection",
            "scm/url");

    private CentralRules() {}

    /**
     * Checks the metadata of a POM.
     *
     * @param parents finds a POM by its artifact id
     */
    static List<String> checkPom(Pom pom, Function<String, Pom> parents) {
        List<Pom> ancestry = Stream.iterate(
                        pom,
                        next -> next != null,
                        child -> child.all("parent").isEmpty() ? null : parents.apply(child.first("parent/artifactId")))
                .toList();
        Stream<String> missing = Stream.concat(
                OWN_ELEMENTS.stream().filter(path -> pom.first(path).isEmpty()),
                INHERITABLE_ELEMENTS.stream()
                        .filter(path -> ancestry.stream()
                                .allMatch(any -> any.first(path).isEmpty())));
        List<String> problems =
                new ArrayList<>(missing.map(path -> pom + " has no " + path).toList());
        if (!pom.all("repositories | pluginRepositories | .//systemPath").isEmpty()) {
            problems.add(pom + " needs something that is not on Central");
        }
        return problems;
    }

    /** Checks that a release neither is a snapshot nor depends on one. */
    static List<String> checkVersions(Pom pom) {
        return pom.all(".//version | properties/*").stream()
                .filter(version -> version.endsWith("-SNAPSHOT"))
                .map(version -> pom + " names " + version)
                .toList();
    }

    /**
     * Checks the files next to a deployed POM. Signatures are checked only for presence, because verifying them needs
     * gpg.
     */
    static List<String> checkFiles(Pom pom, boolean signed) throws IOException, NoSuchAlgorithmException {
        List<String> problems = new ArrayList<>();
        String base = pom.file().toString().replaceFirst("\\.pom$", "");
        List<Path> needed = new ArrayList<>();
        if (!pom.first("packaging").equals("pom")) {
            Stream.of(".jar", "-sources.jar", "-javadoc.jar").forEach(suffix -> needed.add(Path.of(base + suffix)));
        }
        for (Path file : artifacts(pom)) {
            if (signed) {
                needed.add(Path.of(file + ".asc"));
            }
            for (String digest : List.of("MD5", "SHA1")) {
                Path checksumFile = Path.of(file + "." + digest.toLowerCase(Locale.ROOT));
                String expected = HexFormat.of()
                        .formatHex(MessageDigest.getInstance(digest).digest(Files.readAllBytes(file)));
                needed.add(checksumFile);
                if (Files.exists(checksumFile)
                        && !Files.readString(checksumFile).strip().equals(expected)) {
                    problems.add(checksumFile.getFileName() + " is wrong");
                }
            }
        }
        needed.stream().filter(Files::notExists).forEach(file -> problems.add(file.getFileName() + " is missing"));
        return problems;
    }

    /** Returns a deployed POM and the files next to it, without checksums and signatures. */
    static List<Path> artifacts(Pom pom) throws IOException {
        try (Stream<Path> files = Files.list(pom.file().getParent())) {
            return files.filter(
                            file -> !file.getFileName().toString().matches("maven-metadata.*|.*\\.(asc|md5|sha\\d+)"))
                    .sorted()
                    .toList();
        }
    }
}
