package io.otedama.examples.wasm;

import io.otedama.error.ConfigurationException;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.ProofOfWorkSource;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Provides each {@code .wasm} file in this jar's directory as a proof-of-work algorithm named after the file. */
public final class WasmAlgorithms implements ProofOfWorkSource {
    private static final String EXTENSION = ".wasm";

    /** Cached so that each module is compiled and verified once per process, however often algorithms are looked up. */
    private static final Map<Path, ProofOfWork> CACHE = new ConcurrentHashMap<>();

    private final Path folder;

    /** Provides the modules in this jar's directory. */
    public WasmAlgorithms() {
        this(jarFolder());
    }

    WasmAlgorithms(Path folder) {
        this.folder = folder;
    }

    private static Path jarFolder() {
        try {
            return Path.of(WasmAlgorithms.class
                            .getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .resolveSibling("");
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public List<ProofOfWork> algorithms() {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(EXTENSION))
                    .sorted()
                    .map(file -> CACHE.computeIfAbsent(file, WasmAlgorithms::of))
                    .toList();
        } catch (IOException e) {
            throw new ConfigurationException(
                    "algorithm", folder + " cannot be read: " + e.getMessage(), "Give the pool's user read permission");
        }
    }

    private static ProofOfWork of(Path file) {
        String name = String.valueOf(file.getFileName());
        return new WasmProofOfWork(file, name.substring(0, name.length() - EXTENSION.length()));
    }
}
