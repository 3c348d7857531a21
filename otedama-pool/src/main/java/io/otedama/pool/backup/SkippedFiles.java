package io.otedama.pool.backup;

import io.otedama.pool.settings.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The damaged files that a restore leaves out. Paths are relative to the data directory. Not thread-safe. */
public final class SkippedFiles {
    private final Map<Path, String> reasons = new TreeMap<>();

    /** Returns whether there is no ledger without this file. A snapshot is needed only if the replay fails without it. */
    public static boolean isEssential(Path file) {
        return isIn(
                file,
                DataDirectory.JOURNAL,
                DataDirectory.CHAIN,
                DataDirectory.MERGED_CHAIN,
                DataDirectory.CHAIN_TERMS);
    }

    /** Returns whether this is a found block that the journal may lack, so that only an old copy can do without it. */
    static boolean isPendingBlock(Path file) {
        return isIn(file, DataDirectory.BLOCKS, DataDirectory.MERGED)
                && file.getFileName().toString().matches(".*\\.block(\\.claim)?")
                && !file.getName(1).toString().equals("trials");
    }

    private static boolean isIn(Path file, DataDirectory... entries) {
        return Stream.of(entries).anyMatch(entry -> file.startsWith(entry.in(Path.of(""))));
    }

    public void add(Path file, IOException damage) {
        reasons.put(file, String.valueOf(damage.getMessage()));
    }

    public boolean hasSnapshot() {
        return reasons.keySet().stream().anyMatch(file -> isIn(file, DataDirectory.SNAPSHOTS));
    }

    /**
     * Call this when everything else is restored.
     *
     * @return a sentence about each file
     */
    public List<String> conclude(Path restored) throws IOException {
        if (reasons.containsKey(Path.of(KeyFiles.REVOKED_TOKENS))
                && Files.notExists(restored.resolve(KeyFiles.REVOKED_TOKENS))) {
            Files.deleteIfExists(restored.resolve(KeyFiles.TOKEN_KEY)); // Revoked tokens would be valid again.
        }
        return reasons.entrySet().stream()
                .map(file -> "skipped " + file.getKey() + ", because " + file.getValue() + ". "
                        + consequence(file.getKey(), restored))
                .toList();
    }

    private static String consequence(Path file, Path restored) {
        if (KeyFiles.NAMES.contains(file.toString())) {
            return Files.exists(restored.resolve(file))
                    ? "It was restored from the log instead"
                    : "Put it back before the start, or the pool generates new keys";
        }
        if (file.getFileSystem()
                .getPathMatcher("glob:" + DataDirectory.STORE_FILES)
                .matches(file)) {
            return "No balance depends on it, but the history of deleted journal records cannot be rebuilt";
        }
        return isPendingBlock(file) ? "The ledger may lack that block's reward" : "No balance depends on it";
    }
}
