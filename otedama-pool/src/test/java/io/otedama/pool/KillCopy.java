package io.otedama.pool;

import io.otedama.chain.Hash256;
import io.otedama.pool.settings.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A copy of a pool's data directory, with or without the daemon's chain. The pool must be stopped. */
final class KillCopy {
    private final Path data;
    private final Path copy;
    private final boolean withChain;
    private Set<Hash256> acknowledged = Set.of();
    private int restoreCount;

    KillCopy(Path data, Path copy, boolean withChain) {
        this.data = data;
        this.copy = copy;
        this.withChain = withChain;
    }

    boolean exists() {
        return Files.exists(copy);
    }

    int restoreCount() {
        return restoreCount;
    }

    /** @param shares the shares acknowledged so far */
    void take(Set<Hash256> shares) throws IOException {
        acknowledged = Set.copyOf(shares);
        clear(copy);
        copy(data, copy);
    }

    /**
     * Replaces the directory with the copy.
     *
     * @param shares the acknowledged shares; those newer than the copy are removed from this set
     */
    void restore(Set<Hash256> shares) throws IOException {
        shares.retainAll(acknowledged);
        clear(data);
        copy(copy, data);
        restoreCount++;
    }

    private boolean isExcluded(Path file) {
        return !withChain && file.startsWith(DataDirectory.CHAIN.in(data));
    }

    private void clear(Path directory) throws IOException {
        List<Path> files = files(directory);
        for (int i = files.size() - 1; i >= 0; i--) {
            Files.delete(files.get(i));
        }
    }

    private void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        for (Path file : files(from)) {
            Files.copy(file, to.resolve(from.relativize(file).toString()));
        }
    }

    /** Lists the directory's contents recursively, parents first. */
    private List<Path> files(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> !file.equals(directory) && !isExcluded(file))
                    .toList();
        }
    }
}
