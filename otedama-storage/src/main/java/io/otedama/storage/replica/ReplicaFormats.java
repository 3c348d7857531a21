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
    /** What a node reads that has never said it: the first version that could follow another one read this. */
    private static final int UNSAID = 3;

    /** No node has this name. */
    private static final String WRITTEN = "*";

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaFormats.class);

    private final Path file;
    private final String self;
    private final int own;
    private final ConcurrentMap<String, Integer> formats = new ConcurrentHashMap<>();

    /**
     * @param file that keeps them
     * @param own newest format that this node reads
     * @throws PoolException when the file cannot be read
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

    /** The newest that this node reads. */
    int own() {
        return own;
    }

    /** The newest that is in the journal, as far as this node has seen it; 0 when it has seen none. */
    int written() {
        return formats.getOrDefault(WRITTEN, 0);
    }

    /** One of this format is in the journal. */
    void write(int format) {
        if (format > written()) {
            say(WRITTEN, format);
        }
    }

    /** What a node says that it reads. */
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
     * The newest that all nodes read. One that is unreachable counts with what it has said last. What is in the journal stays in force: who does
     * not read that cannot follow anyway.
     */
    int common(Collection<String> machines) {
        int least = machines.stream()
                .filter(machine -> !machine.equals(self))
                .mapToInt(machine -> formats.getOrDefault(machine, UNSAID))
                .reduce(own, Math::min);
        return Math.max(least, written());
    }
}
