package io.otedama.pool.check;

import io.otedama.error.JournalException;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.storage.journal.JournalReader;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where the books of a pool may be that is about to begin new ones. A directory that is not named whole lies below the one that the pool
 * was started in: from elsewhere the same settings find nothing, and miners would never get what the old books owe them.
 */
public final class EarlierDataCheck {
    /** Named at most. */
    private static final int MOST = 3;

    private static final Logger LOG = LoggerFactory.getLogger(EarlierDataCheck.class);

    private EarlierDataCheck() {}

    /** Whether miners are to be paid and there are no books yet. */
    static boolean beginsBooks(PoolSettings settings) {
        return settings.payout() != null && settings.data() != null && !areIn(settings.data());
    }

    /** Warns when the pool {@link #beginsBooks}. */
    public static void warnWithoutBooks(PoolSettings settings) {
        Path data = settings.data();
        if (data == null || !beginsBooks(settings)) {
            return;
        }
        LOG.warn("this pool begins new books, in which nobody is owed anything: {}", data.toAbsolutePath());
        List<Path> others = here(data);
        if (!others.isEmpty()) {
            LOG.warn("books that it may have had before are in {}: if so, stop it and name that one as data", others);
        } else if (!data.isAbsolute()) {
            LOG.warn(
                    "if it has paid miners before, its books are in {} below the directory that it was started in then:"
                            + " stop it, and name that one as data",
                    data);
        }
    }

    static List<Path> here(Path data) {
        return of(data, Path.of("").toAbsolutePath(), Path.of(System.getProperty("user.home", "")));
    }

    /**
     * Directories of the same name that have a journal: around the one that the pool is started in, and around the user's own.
     *
     * @param standing which relative names begin at
     */
    static List<Path> of(Path data, Path standing, Path home) {
        Set<Path> found = new LinkedHashSet<>();
        if (!data.isAbsolute()) {
            for (Path above = standing; above != null; above = above.getParent()) {
                add(above.resolve(data), found);
            }
            addBelow(standing, data, found);
            addBelow(standing.resolveSibling(""), data, found);
            add(home.resolve(data), found);
            addBelow(home, data, found);
            found.remove(standing.resolve(data).normalize());
        }
        return found.stream().limit(MOST).toList();
    }

    private static void addBelow(Path directory, Path data, Set<Path> found) {
        try (DirectoryStream<Path> below = Files.newDirectoryStream(directory, Files::isDirectory)) {
            below.forEach(one -> add(one.resolve(data), found));
        } catch (IOException | RuntimeException e) {
            LOG.debug("{} cannot be searched for books: {}", directory, e.toString());
        }
    }

    /** A start that found no node leaves a journal without records. */
    private static boolean areIn(Path data) {
        Path journal = DataDirectory.JOURNAL.in(data);
        try {
            return Files.isDirectory(journal) && JournalReader.hasRecords(journal);
        } catch (JournalException | IllegalArgumentException e) {
            LOG.debug("the journal in {} cannot be read: {}", journal, e.toString());
            return true;
        }
    }

    private static void add(Path data, Set<Path> found) {
        if (areIn(data)) {
            found.add(data.toAbsolutePath().normalize());
        }
    }
}
