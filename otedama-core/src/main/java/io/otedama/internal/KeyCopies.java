package io.otedama.internal;

import io.otedama.error.PoolException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The copies that a continuous backup keeps of the key files in a data directory. They tell a lost key from a new one. */
public final class KeyCopies {
    public static final String DIRECTORY = "key-copies";

    private KeyCopies() {}

    /** Returns the file for a key's last good content. */
    public static Path latest(Path key) {
        return key.resolveSibling(DIRECTORY).resolve(key.getFileName() + ".copy");
    }

    /** Returns the file for the content of a key that disappeared under a running pool. */
    public static Path lost(Path key) {
        return key.resolveSibling(DIRECTORY).resolve(key.getFileName() + ".lost");
    }

    /** @throws PoolException if the key is missing but has a copy, because everyone who has pinned it would reject a new one */
    public static void requireNotLost(Path key) {
        List<String> copies = Stream.of(lost(key), latest(key))
                .filter(Files::exists)
                .map(Path::toString)
                .toList();
        if (!copies.isEmpty() && Files.notExists(key)) {
            throw new PoolException("the key file " + key
                    + " is missing, and no new key is generated while it has a copy. Copy " + copies.get(0)
                    + " back to it. To rotate the key instead, delete " + String.join(" and ", copies));
        }
    }
}
