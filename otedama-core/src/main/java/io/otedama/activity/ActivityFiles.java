package io.otedama.activity;

import io.otedama.internal.Directories;
import io.otedama.internal.Log;
import io.otedama.internal.WholeFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The segments in a data directory, {@code activity/NUMBER.log}. They only grow, so the continuous backup copies them in
 * {@link Piece}s. No file stays open, which lets a gateway, a pool and a backup each have an instance.
 */
public final class ActivityFiles implements Segments {
    /** The name of the directory, in the data directory. */
    public static final String DIRECTORY = "activity";

    private static final Log LOG = Log.of(ActivityFiles.class);

    private final Path data;
    private final Path directory;
    private final String suffix;

    public ActivityFiles(Path data) {
        this(data, ".log");
    }

    /** Returns the archive, {@code activity/NUMBER.archive}. A backup's pieces omit it, because they hold its sources. */
    static ActivityFiles archive(Path data) {
        return new ActivityFiles(data, ".archive");
    }

    private ActivityFiles(Path data, String suffix) {
        this.suffix = suffix;
        this.data = data;
        this.directory = data.resolve(DIRECTORY);
    }

    /** Consecutive bytes of one segment. */
    @SuppressWarnings("ArrayRecordComponent") // Pieces are never compared.
    public record Piece(Position start, byte[] bytes) {
        public Position end() {
            return new Position(start.segment(), start.offset() + bytes.length);
        }
    }

    /** Returns the start of the newest segment. */
    public Position newestSegment() throws IOException {
        List<Long> numbers = numbers();
        return new Position(numbers.isEmpty() ? 0 : numbers.get(numbers.size() - 1), 0);
    }

    /** Returns what follows a position, up to the end of one segment; empty if nothing does. */
    public Optional<Piece> after(Position position) throws IOException {
        for (long number : numbers()) {
            long offset = number == position.segment() ? position.offset() : 0;
            if (number >= position.segment() && size(number) > offset) {
                byte[] content = read(number);
                if (content.length > offset) {
                    return Optional.of(new Piece(
                            new Position(number, offset), Arrays.copyOfRange(content, (int) offset, content.length)));
                }
            }
        }
        return Optional.empty();
    }

    /** Writes a piece to its place, where the segment may have it already. */
    public void restore(Piece piece) throws IOException {
        try (RandomAccessFile file = open(piece.start.segment())) {
            file.seek(Math.min(piece.start.offset(), file.length()));
            file.write(piece.bytes);
        }
    }

    @Override
    public List<Long> numbers() throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        return Directories.list(directory, "*" + suffix).stream()
                .map(file -> file.getFileName().toString())
                .map(name -> name.substring(0, name.length() - suffix.length()))
                .filter(name -> name.matches("0|[1-9][0-9]{0,17}"))
                .map(Long::valueOf)
                .sorted()
                .toList();
    }

    @Override
    public long size(long number) throws IOException {
        return Files.size(fileOf(number));
    }

    @Override
    public byte[] read(long number) throws IOException {
        try {
            return Files.readAllBytes(fileOf(number));
        } catch (NoSuchFileException e) {
            return new byte[0];
        }
    }

    @Override
    public long append(long number, byte[] line, boolean fsync) throws IOException {
        try (RandomAccessFile file = open(number)) {
            file.seek(Math.max(0, file.length() - 1));
            if (file.length() > 0 && file.read() != '\n') {
                file.write('\n'); // A crash or a full disk has torn the last line.
            }
            long offset = file.getFilePointer();
            file.write(line);
            if (fsync) {
                file.getFD().sync();
            }
            return offset;
        }
    }

    /** An interrupt of the caller, which may be an application's thread, would close a channel in mid-write. */
    private RandomAccessFile open(long number) throws IOException {
        Path file = fileOf(number);
        if (Files.notExists(directory)) {
            giveToPoolUser(Files.createDirectories(directory, WholeFile.ownerOnlyDirectory(directory)));
            WholeFile.fsyncDirectory(data);
        }
        if (Files.notExists(file)) {
            giveToPoolUser(Files.createFile(file, WholeFile.ownerOnly(file)));
            WholeFile.fsyncDirectory(directory);
        }
        return new RandomAccessFile(file.toFile(), "rw");
    }

    /** A command that runs as root must not leave files that the pool can neither write nor back up. */
    private void giveToPoolUser(Path created) {
        try {
            Files.setOwner(created, Files.getOwner(data));
        } catch (IOException | UnsupportedOperationException e) {
            LOG.debug("{} keeps its owner: {}", created, e.toString());
        }
    }

    @Override
    public void delete(long number) throws IOException {
        Files.deleteIfExists(fileOf(number));
    }

    private Path fileOf(long number) {
        return directory.resolve(number + suffix);
    }
}
