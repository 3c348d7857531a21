package io.otedama.node.regtest;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.HeldFile;
import io.otedama.internal.LittleEndian;
import io.otedama.internal.WholeFile;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Persists a regtest chain as an append-only event log, which one process at a time may open. It is replayed at startup
 * and fsynced after each record. Guarded by the chain's lock.
 *
 * <p>The file, {@code chain.log}, begins with an {@code IDENTITY} record. Each startup appends a {@code START} record,
 * which is followed by {@code KEY}, {@code BLOCK},
 * {@code TRANSACTION} and {@code INVALIDATED} records.
 *
 * <p>A record consists of the payload
 * length (4 bytes), a CRC32C of the kind and payload (4 bytes), the kind (1 byte) and the payload. Numbers are
 * little-endian.
 *
 * <p>A process that dies while appending leaves a torn last record, which was never acknowledged and is truncated at
 * the next start. Any other inconsistency is treated as damage, and the file is rejected.
 */
final class ChainLog {
    static final String FILE = "chain.log";

    /** A file of its own, because a backup in this process would release a lock on the log by closing it. */
    static final String LOCK_FILE = "chain.lock";

    /** Larger than any block. */
    private static final int MAX_PAYLOAD_BYTES = Consensus.MAX_BLOCK_WEIGHT + 1;

    private static final int HEADER_BYTES = 9;

    /** The record types. The letter is the value stored on disk. */
    enum Kind {
        /** Identifies the chain, as {@code name=value} lines. Always the first record, and never repeated. */
        IDENTITY('I'),
        /** The chain was opened. No payload. */
        START('S'),
        /** A block was accepted, on any branch. The payload is the serialised block. */
        BLOCK('B'),
        /** A transaction was submitted. The payload is the serialised transaction. */
        TRANSACTION('T'),
        /** The wallet generated its next key. No payload. */
        KEY('K'),
        /** A block of the best chain was invalidated. The payload is its hash, in internal byte order. */
        INVALIDATED('X');

        private final byte letter;

        Kind(char letter) {
            this.letter = (byte) letter;
        }
    }

    @SuppressWarnings("ArrayRecordComponent") // used for one call only
    record Entry(Kind kind, byte[] payload) {}

    private final Path path;
    private final HeldFile lock;
    private final FileChannel channel;
    private boolean closed;

    private ChainLog(Path path) throws IOException {
        this.path = path;
        this.lock = HeldFile.acquire(
                path.resolveSibling(LOCK_FILE),
                holder -> configError(
                        path + " is in use by another chain", "End that process first, or choose another directory"));
        try {
            this.channel = FileChannel.open(
                    path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        } catch (IOException e) {
            lock.close();
            throw e;
        }
    }

    /**
     * Opens or creates the log in a directory, which is created if it is missing.
     *
     * @param identity the identity that an existing log must have
     * @throws ConfigurationException if another process has the log open, or it belongs to another chain, is damaged or
     *     is not writable
     */
    static ChainLog open(Path directory, Map<String, String> identity) {
        try {
            WholeFile.makeDirectory(directory);
            ChainLog log = new ChainLog(directory.resolve(FILE));
            try {
                log.requireIdentity(identity);
                return log;
            } catch (IOException | RuntimeException e) {
                log.close();
                throw e;
            }
        } catch (IOException | UncheckedIOException e) {
            throw configError(directory + " cannot be used: " + e, "Choose a writable directory");
        }
    }

    private static ConfigurationException configError(String problem, String remedy) {
        return new ConfigurationException("directory", problem, remedy);
    }

    private void requireIdentity(Map<String, String> expected) throws IOException {
        Entry first = read();
        if (first == null) {
            String lines = expected.entrySet().stream()
                    .map(property -> property + "\n")
                    .collect(Collectors.joining());
            append(Kind.IDENTITY, lines.getBytes(StandardCharsets.UTF_8));
            return;
        }
        if (first.kind != Kind.IDENTITY) {
            throw configError(path + " is damaged: it begins with " + first.kind, "Choose another directory");
        }
        Properties stored = new Properties();
        stored.load(new StringReader(new String(first.payload, StandardCharsets.UTF_8)));
        String differences = expected.entrySet().stream()
                .filter(property -> !property.getValue().equals(stored.getProperty(property.getKey())))
                .map(property -> property.getKey() + " is " + stored.getProperty(property.getKey(), "absent")
                        + " there, not " + property.getValue())
                .collect(Collectors.joining(", "));
        if (!differences.isEmpty()) {
            throw configError(
                    path + " belongs to another chain: " + differences,
                    "Start it with the settings it was made with, or choose another directory");
        }
    }

    /** Passes every record after the identity to the visitor. Call once, before anything is appended. */
    void replay(Consumer<Entry> visitor) {
        try {
            for (Entry entry = read(); entry != null; entry = read()) {
                visitor.accept(entry);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(path + " cannot be read", e);
        }
    }

    /** Reads the next record. Returns null at the end of the file, or at a torn record, which is truncated. */
    private @Nullable Entry read() throws IOException {
        long start = channel.position();
        InputStream in = Channels.newInputStream(channel);
        ByteBuffer header = ByteBuffer.wrap(in.readNBytes(HEADER_BYTES)).order(ByteOrder.LITTLE_ENDIAN);
        if (header.remaining() == HEADER_BYTES) {
            int length = header.getInt();
            int crc = header.getInt();
            byte letter = header.get();
            Optional<Kind> kind = Stream.of(Kind.values())
                    .filter(candidate -> candidate.letter == letter)
                    .findFirst();
            boolean isPlausible = length >= 0 && length <= MAX_PAYLOAD_BYTES && kind.isPresent();
            byte[] payload = in.readNBytes(isPlausible ? length : 0);
            if (isPlausible && payload.length == length && crc(letter, payload) == crc) {
                return new Entry(kind.orElseThrow(), payload);
            }
            if (!(isPlausible && channel.position() == channel.size()) && !restIsZero(start)) {
                throw configError(
                        path + " is damaged: the record at byte " + start
                                + " does not match its checksum, and more records follow",
                        "Restore it from a copy, or choose another directory");
            }
        }
        channel.truncate(start); // This also moves the position to the new end.
        return null;
    }

    /**
     * Returns whether the rest of the file is zeros: space that was allocated but never written before a power loss.
     */
    private boolean restIsZero(long start) throws IOException {
        InputStream in = new BufferedInputStream(Channels.newInputStream(channel.position(start)));
        int next = 0;
        while (next == 0) {
            next = in.read();
        }
        return next < 0;
    }

    /**
     * Appends a record and fsyncs it, so that it survives a process crash or power loss.
     *
     * @throws UncheckedIOException if it could not be written; the chain is unusable afterwards
     */
    void append(Kind kind, byte[] payload) {
        byte[] header = LittleEndian.bytes(HEADER_BYTES)
                .putInt(payload.length)
                .putInt(crc(kind.letter, payload))
                .put(kind.letter)
                .array();
        try {
            WholeFile.contentOf(ByteArrays.concat(header, payload)).writeTo(channel);
            channel.force(false);
        } catch (IOException e) {
            throw new UncheckedIOException(path + " cannot be written", e);
        }
    }

    private static int crc(byte letter, byte[] payload) {
        CRC32C crc = new CRC32C();
        crc.update(letter);
        crc.update(payload);
        return (int) crc.getValue();
    }

    /** Releases the directory for other processes. Idempotent. */
    void close() {
        if (closed) {
            return;
        }
        closed = true;
        try (lock) {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(path + " cannot be closed", e);
        }
    }
}
