package io.otedama.pool.backup;

import io.otedama.internal.Directories;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.spi.JournalSource;
import io.otedama.spi.StorePosition;
import io.otedama.storage.journal.JournalReader;
import io.otedama.storage.journal.NioDisk;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Uploads the chunks of one new base. Not thread-safe. */
final class BaseUpload {
    /** Holds the files while they are uploaded. Those that no longer change are hard links. */
    private static final String STAGING = "base.new";

    /** A restored pool is no old copy, and would send a day's notifications or reuse a change address. */
    private static final Pattern OUTDATED_FILES =
            Pattern.compile("journal/RESTORED|(notify|alerts)\\.json|wallet-.*\\.change");

    private final BackupStore store;
    private final Path data;
    private final Map<String, Base.File> previousFiles;
    private final Set<String> storedChunks;
    private final Set<String> trustedChunks;

    /**
     * @param previousFiles those of the previous base, whose archives need not be read again
     * @param trustedChunks those that were read back, to which this adds
     */
    BaseUpload(BackupStore store, Path data, List<Base.File> previousFiles, Set<String> trustedChunks)
            throws IOException {
        this.store = store;
        this.data = data;
        this.previousFiles = previousFiles.stream().collect(Collectors.toMap(Base.File::path, Function.identity()));
        this.storedChunks = new HashSet<>(store.chunkNames());
        this.trustedChunks = trustedChunks;
        trustedChunks.retainAll(storedChunks);
    }

    /**
     * Uploads the chunks that are missing or damaged in the target, and reads each of them back.
     *
     * @return the base, which is not stored yet
     */
    Base run(long nowMillis, LogLink anchor, JournalSource original) throws IOException {
        Path staging = data.resolve(STAGING);
        deleteIfExists(staging);
        try {
            NioDisk source = new NioDisk(data);
            Files.createDirectory(staging);
            DataCopy copy = original instanceof CustomJournal custom
                    ? custom.mirror().copyWith(source, new NioDisk(staging))
                    : DataCopy.make(source, new NioDisk(staging), source, original.firstSequence() > 1, sequence -> {});
            StorePosition position;
            try (JournalReader journal = JournalReader.open(DataDirectory.JOURNAL.in(staging))) {
                position = JournalPositions.of(journal, copy.records());
            }
            return new Base(nowMillis, position, anchor, uploadAll(staging));
        } finally {
            deleteIfExists(staging);
        }
    }

    private static void deleteIfExists(Path tree) throws IOException {
        if (Files.exists(tree)) {
            Directories.delete(tree);
        }
    }

    private List<Base.File> uploadAll(Path staging) throws IOException {
        List<Path> files;
        try (Stream<Path> tree = Files.walk(staging)) {
            files = tree.filter(Files::isRegularFile).sorted().toList();
        }
        List<Base.File> uploaded = new ArrayList<>();
        for (Path file : files) {
            String path = StreamSupport.stream(staging.relativize(file).spliterator(), false)
                    .map(Path::toString)
                    .collect(Collectors.joining("/"));
            if (!OUTDATED_FILES.matcher(path).matches() && !file.startsWith(DataDirectory.PLUGINS.in(staging))) {
                uploaded.add(upload(file, path));
            }
        }
        return uploaded;
    }

    private Base.File upload(Path file, String path) throws IOException {
        long modifiedMillis = Files.getLastModifiedTime(file).toMillis();
        Base.File previous = previousFiles.get(path);
        if (previous != null
                && path.endsWith(".archive")
                && previous.bytes() == Files.size(file)
                && previous.modifiedMillis() == modifiedMillis
                && previous.chunks().stream().allMatch(chunk -> trustedChunks.contains(Base.CHUNK_FOLDER + chunk))) {
            return previous;
        }

        List<String> chunks = new ArrayList<>();
        long bytes = 0;
        try (InputStream in = Files.newInputStream(file)) {
            for (byte[] chunk = in.readNBytes(Base.CHUNK_BYTES);
                    chunk.length > 0;
                    chunk = in.readNBytes(Base.CHUNK_BYTES)) {
                chunks.add(upload(chunk));
                bytes += chunk.length;
            }
        }
        return new Base.File(path, bytes, modifiedMillis, chunks);
    }

    private String upload(byte[] chunk) throws IOException {
        String fingerprint = store.fingerprint(chunk);
        String name = Base.CHUNK_FOLDER + fingerprint;
        if (!trustedChunks.contains(name) && !(storedChunks.contains(name) && isIntact(name))) {
            store.put(name, chunk);
            var unused = store.get(name);
        }
        trustedChunks.add(name);
        return fingerprint;
    }

    private boolean isIntact(String name) throws IOException {
        try {
            var unused = store.get(name);
            return true;
        } catch (DamagedObjectException e) {
            return false;
        }
    }
}
