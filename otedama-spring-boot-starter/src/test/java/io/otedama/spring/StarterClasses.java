package io.otedama.spring;

import java.net.URI;
import java.nio.file.Path;

/** The directory with the starter's compiled classes, which depends on the build's profile. */
final class StarterClasses {
    static final Path DIRECTORY = Path.of(URI.create(
            PoolPart.class.getProtectionDomain().getCodeSource().getLocation().toString()));

    private StarterClasses() {}
}
