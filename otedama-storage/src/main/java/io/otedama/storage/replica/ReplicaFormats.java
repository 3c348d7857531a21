package io.otedama.storage.replica;

import io.otedama.error.PoolException;
import io.otedama.internal.BoundedFile;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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
    private static final int UNSAID = 3;

    /** The key for the newest format in the journal. It is not a valid node name. */
    private static final String WRITTEN = "*";

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaFormats.class);

    private final Path file;
    private final String self;
    private final int own;
    private final ConcurrentMap<String, Integer> formats = new ConcurrentHashMap<>();

    /**
     * @param file the file that persists the formats
     * @param own the newest format that this node can read
     * @throws PoolException if the file is unreadable
     */
    ReplicaFormats(Path file, String self, int own) {
        this.file = file;
        this.self = self;
        this.own = own;
        Properties known = new Properties();
        try {
            if (Files.exists(file)) {
                known.load(
                        new StringReader(new String(BoundedFile.read(file, BoundedFile.MIB), StandardCharsets.UTF_8)));
            }
            known.stringPropertyNames().forEach(name -> formats.put(name, Integer.parseInt(known.getProperty(name))));
        } catch (IOException | NumberFormatException e) {
            throw new PoolException(file + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Returns the newest format that this node can read. */
    int own() {
        return own;
    }

    /** Returns the newest format that this node has seen in the journal, or 0 if it has seen none. */
    int written() {
        return formats.getOrDefault(WRITTEN, 0);
    }

    /** Records that the journal contains a record of this format. */
    void write(int format) {
        if (format > written()) {
            say(WRITTEN, format);
        }
    }

    /** Records and persists the newest format that a node can read. */
    synchronized void say(String name, int format) {
        Integer before = formats.put(name, format);
        if (before != null && before == format) {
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
    int common(Collection<String> machines) {
        int least = machines.stream()
                .filter(machine -> !machine.equals(self))
                .mapToInt(machine -> formats.getOrDefault(machine, UNSAID))
                .reduce(own, Math::min);
        return Math.max(least, written());
    }
}
