package io.otedama.storage.guard;

import static io.otedama.internal.ConfigChecks.require;

import io.otedama.error.GuardStoreException;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.CheckedFile;
import io.otedama.internal.Log;
import io.otedama.spi.GuardRecord;
import io.otedama.spi.GuardStore;
import io.otedama.spi.PoolControl.Ban;
import io.otedama.spi.PoolControl.StandingEvent;
import io.otedama.storage.journal.JournalDisk;
import io.otedama.storage.journal.NioDisk;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A {@link GuardStore} that persists bans and abuse scores in one file, which is replaced atomically; the package
 * documentation describes the format. The directory is created by the first save. Only one pool may write, which the
 * journal's lock ensures. Thread-safe.
 */
public final class FileGuardStore implements GuardStore {
    /** The maximum size of a file that is read. */
    static final long MAX_BYTES = 1L << 28;

    static final String FILE = "guard.bin";
    static final String TEMP_FILE = "guard.bin.new";

    private static final Log LOG = Log.of(FileGuardStore.class);

    private final JournalDisk disk;
    private volatile boolean closed;

    FileGuardStore(JournalDisk disk) {
        this.disk = disk;
    }

    /** Creates a store for the directory, without reading it yet. */
    public static FileGuardStore open(Path directory) {
        return new FileGuardStore(new NioDisk(directory));
    }

    /**
     * Reads the records in a directory, even while a pool is running. A damaged file is left in place.
     *
     * @throws GuardStoreException if the file is unreadable or damaged
     */
    public static List<GuardRecord> read(Path directory) {
        NioDisk disk = new NioDisk(directory);
        try {
            return records(disk);
        } catch (IOException e) {
            throw new GuardStoreException("guard store " + disk.describe(FILE) + " cannot be read: " + e, e);
        } catch (IllegalArgumentException e) {
            throw new GuardStoreException("guard store " + disk.describe(FILE) + " is damaged: " + e.getMessage(), e);
        }
    }

    @Override
    public synchronized List<GuardRecord> load() {
        requireOpen();
        try {
            return readOrDiscard();
        } catch (IOException e) {
            throw new GuardStoreException("guard store " + disk.describe(FILE) + " cannot be read: " + e, e);
        }
    }

    private static List<GuardRecord> records(JournalDisk disk) throws IOException {
        return disk.list().contains(FILE) ? GuardFileFormat.decode(disk.readAll(FILE, MAX_BYTES)) : List.of();
    }

    /** Reads the records. If the file is damaged, renames it and returns none. */
    private List<GuardRecord> readOrDiscard() throws IOException {
        try {
            return records(disk);
        } catch (IllegalArgumentException e) {
            String damagedName = CheckedFile.damagedName(FILE);
            disk.rename(FILE, damagedName);
            LOG.warn(
                    "Guard store {} is damaged: {}. It was renamed to {}, and the pool starts without its earlier"
                            + " bans and scores",
                    disk.describe(FILE),
                    e.getMessage(),
                    damagedName);
            return List.of();
        }
    }

    @Override
    public synchronized void replace(List<GuardRecord> records) {
        requireOpen();
        GuardStore.check(records);
        ByteBuffer bytes = GuardFileFormat.encode(records);
        try {
            disk.replace(FILE, TEMP_FILE, bytes);
        } catch (IOException e) {
            throw new GuardStoreException(
                    "guard store " + disk.describe(FILE) + " cannot be written: " + e
                            + "; check free space and permissions",
                    e);
        }
    }

    private void requireOpen() {
        if (closed) {
            throw new GuardStoreException("guard store " + disk.describe("") + " is closed");
        }
    }

    /** Returns immediately, even if another call is blocked on a hung disk. */
    @Override
    public void close() {
        closed = true;
    }

    @Override
    public String toString() {
        return "guard store " + disk.describe("");
    }

    /** Encodes and decodes the guard file; the package documentation describes the format. */
    static final class GuardFileFormat {
        /** The maximum length of a string, in bytes. */
        static final int MAX_TEXT_BYTES = 1_024;

        /** Four strings plus one per event, each with at most 32 bytes of numbers. */
        private static final int MAX_RECORD_BYTES = (4 + GuardRecord.MAX_EVENTS) * (MAX_TEXT_BYTES + 32);

        private static final CheckedFile FILE = new CheckedFile("OTEDGARD", 1, Integer.BYTES);

        private GuardFileFormat() {}

        /**
         * Encodes the whole file.
         *
         * @throws IllegalArgumentException if a string is too long
         */
        static ByteBuffer encode(List<GuardRecord> records) {
            ByteArrayOutputStream encoded = new ByteArrayOutputStream();
            ByteBuffer recordBuffer = ByteBuffer.allocate(MAX_RECORD_BYTES).order(ByteOrder.LITTLE_ENDIAN);
            for (GuardRecord record : records) {
                put(recordBuffer.clear(), record);
                encoded.write(recordBuffer.array(), 0, recordBuffer.position());
            }
            ByteBuffer file = FILE.begin(FILE.newestFormat(), Integer.BYTES + encoded.size());
            return CheckedFile.finish(file.putInt(records.size()).put(encoded.toByteArray()));
        }

        private static void put(ByteBuffer out, GuardRecord record) {
            putText(out, record.subject()).putLong(record.goodMilli()).putLong(record.badMilli());
            putText(out, record.step()).putLong(record.atMillis());
            out.putShort((short) record.events().size());
            for (StandingEvent event : record.events()) {
                out.putLong(event.epochMillis());
                putText(out, event.kind()).putLong(event.times()).putLong(event.points());
            }
            Ban ban = record.ban();
            out.put((byte) (ban == null ? 0 : 1));
            if (ban != null) {
                putText(out, ban.network()).putLong(ban.sinceMillis()).putLong(ban.untilMillis());
                putText(out.putInt(ban.times()), ban.reason());
            }
        }

        private static ByteBuffer putText(ByteBuffer out, String text) {
            byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
            require(
                    utf8.length <= MAX_TEXT_BYTES,
                    "a text has at most " + MAX_TEXT_BYTES + " bytes, found " + utf8.length);
            return out.putShort((short) utf8.length).put(utf8);
        }

        /**
         * Decodes the whole file.
         *
         * @throws IllegalArgumentException if the bytes are damaged or not in this format; the message describes the
         *     problem
         */
        static List<GuardRecord> decode(byte[] file) {
            ByteBuffer in = FILE.open(file);
            int count = in.getInt();
            require(
                    count >= 0 && count <= GuardStore.MAX_RECORDS,
                    "it claims " + count + " records, which is outside the allowed range");
            try {
                List<GuardRecord> records = new ArrayList<>();
                for (int i = 0; i < count; i++) {
                    records.add(record(in));
                }
                require(!in.hasRemaining(), "it has trailing bytes after its records");
                GuardStore.check(records);
                return records;
            } catch (BufferUnderflowException | CharacterCodingException e) {
                throw new IllegalArgumentException("a record is truncated or contains invalid text", e);
            }
        }

        private static GuardRecord record(ByteBuffer in) throws CharacterCodingException {
            String subject = text(in);
            long good = in.getLong();
            long bad = in.getLong();
            String step = text(in);
            long atMillis = in.getLong();
            int events = Short.toUnsignedInt(in.getShort());
            require(
                    events <= GuardRecord.MAX_EVENTS,
                    "a record claims " + events + " events, more than a record can hold");
            List<StandingEvent> list = new ArrayList<>();
            for (int i = 0; i < events; i++) {
                list.add(new StandingEvent(in.getLong(), text(in), in.getLong(), in.getLong()));
            }
            int banned = in.get();
            require(banned == 0 || banned == 1, "a record has an invalid ban flag");
            Ban ban = banned == 0 ? null : new Ban(text(in), in.getLong(), in.getLong(), in.getInt(), text(in));
            return new GuardRecord(subject, good, bad, step, atMillis, list, ban);
        }

        private static String text(ByteBuffer in) throws CharacterCodingException {
            int length = Short.toUnsignedInt(in.getShort());
            require(length <= MAX_TEXT_BYTES, "a text claims " + length + " bytes, more than a text field can hold");
            ByteBuffer utf8 = ByteBuffer.wrap(ByteArrays.take(in, length));
            return StandardCharsets.UTF_8.newDecoder().decode(utf8).toString();
        }
    }
}
