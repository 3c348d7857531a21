package io.otedama.storage.replica;

import io.otedama.error.PoolException;
import io.otedama.internal.BoundedFile;
import io.otedama.internal.Log;
import io.otedama.internal.WholeFile;
import io.otedama.spi.BootRecord;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Tracks the newest record format that each cluster node can read, so that during a rolling upgrade the leader writes
 * only what all nodes support. Formats are counted as versions of {@link BootRecord}, which announces every other new
 * record type. Thread-safe.
 */
final class ReplicaFormats {
    /**
     * The format assumed for a node that has never announced one. The first version that supported replication could
     * read it.
     */
    private static final int DEFAULT_FORMAT = 3;

    /** The key for the newest format in the journal. It is not a valid node name. */
    private static final String WRITTEN_KEY = "*";

    private static final Log LOG = Log.of(ReplicaFormats.class);

    private final Path file;
    private final String self;
    private final int localFormat;
    private final ConcurrentMap<String, Integer> formats = new ConcurrentHashMap<>();

    /**
     * @param file the file that persists the formats
     * @param localFormat the newest format that this node can read
     * @throws PoolException if the file is unreadable
     */
    ReplicaFormats(Path file, String self, int localFormat) {
        this.file = file;
        this.self = self;
        this.localFormat = localFormat;
        Properties stored = new Properties();
        try {
            if (Files.exists(file)) {
                stored.load(
                        new StringReader(new String(BoundedFile.read(file, BoundedFile.MIB), StandardCharsets.UTF_8)));
            }
            stored.stringPropertyNames().forEach(name -> formats.put(name, Integer.parseInt(stored.getProperty(name))));
        } catch (IOException | NumberFormatException e) {
            throw new PoolException(file + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Returns the newest format that this node can read. */
    int localFormat() {
        return localFormat;
    }

    /** Returns the newest format that this node has seen in the journal, or 0 if it has seen none. */
    int writtenFormat() {
        return formats.getOrDefault(WRITTEN_KEY, 0);
    }

    /** Records that the journal contains a record of this format. */
    void recordWritten(int format) {
        if (format > writtenFormat()) {
            recordFormat(WRITTEN_KEY, format);
        }
    }

    /** Records and persists the newest format that a node can read. */
    synchronized void recordFormat(String name, int format) {
        Integer previous = formats.put(name, format);
        if (previous != null && previous == format) {
            return;
        }
        StringBuilder text = new StringBuilder();
        formats.forEach(
                (key, value) -> text.append(key).append('=').append(value).append('\n'));
        try {
            WholeFile.write(file, text.toString().getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            LOG.warn(
                    "Could not save that cluster node {} reads format {}; after a restart it must announce that"
                            + " again: {}",
                    name,
                    format,
                    e.getMessage());
        }
    }

    /**
     * Returns the newest format that all the given nodes can read, using the last announcement of any unreachable node.
     * The result is never older than a format already in the journal, since a node that cannot read that format cannot
     * replicate anyway.
     */
    int commonFormat(Collection<String> nodes) {
        int min = nodes.stream()
                .filter(node -> !node.equals(self))
                .mapToInt(node -> formats.getOrDefault(node, DEFAULT_FORMAT))
                .reduce(localFormat, Math::min);
        return Math.max(min, writtenFormat());
    }
}
