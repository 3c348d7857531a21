package io.otedama.release;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The modules of this checkout. */
final class Modules {
    static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();
    static final Pom ROOT = Pom.read(CHECKOUT.resolve("pom.xml"));
    static final List<Pom> ALL = Stream.concat(
                    Stream.of(ROOT),
                    ROOT.all("modules/module").stream()
                            .map(CHECKOUT::resolve)
                            .map(module -> Pom.read(Files.isDirectory(module) ? module.resolve("pom.xml") : module)))
            .toList();
    static final List<Pom> PUBLISHED = ALL.stream()
            .filter(pom -> !pom.first("properties/maven.deploy.skip").equals("true"))
            .toList();

    /** The sample programs, written as third parties would write them. */
    static final List<Pom> SAMPLES = ALL.stream()
            .filter(pom -> pom.first("groupId").equals("io.otedama.examples"))
            .toList();

    private Modules() {}

    static Pom named(String artifactId) {
        return ALL.stream()
                .filter(pom -> pom.artifactId().equals(artifactId))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no module " + artifactId));
    }

    static List<String> names(List<Pom> poms) {
        return poms.stream().map(Pom::artifactId).toList();
    }
}
