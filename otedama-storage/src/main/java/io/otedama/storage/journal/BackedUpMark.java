package io.otedama.storage.journal;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.spi.JournalBackup;
import io.otedama.spi.StorePosition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.Optional;

/**
 * The file {@code BACKED_UP} in a journal's directory, which shows restarts and other processes how far the continuous backup
 * is. It has three lines: the record's sequence, its digest and the target's location. It exists only while the journal has a
 * target. Its updates are not fsynced, because an older or unreadable mark only claims less. In a cluster, the followers copy the leader's.
 *
 * @param position the last record that is backed up
 */
@Internal
public record BackedUpMark(StorePosition position, String location) {
    private static final String FILE = "BACKED_UP";
    private static final String TEMP_FILE = FILE + Segment.TEMP_SUFFIX;
    private static final int MAX_BYTES = 8_192;
    private static final BackedUpMark NOTHING = new BackedUpMark(StorePosition.NONE, "");

    /** Returns the mark, which has no record if the file is missing or unreadable. */
    public static BackedUpMark read(JournalDisk disk) {
        return find(disk).orElse(NOTHING);
    }

    private static Optional<BackedUpMark> find(JournalDisk disk) {
        try {
            return Optional.of(parse(new String(disk.readAll(FILE, MAX_BYTES), StandardCharsets.UTF_8)));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(NOTHING);
        }
    }

    private static BackedUpMark parse(String text) {
        try {
            String[] lines = text.split("\n", 3);
            return lines.length < 3
                    ? NOTHING
                    : new BackedUpMark(
                            new StorePosition(Long.parseLong(lines[0]), Hash256.ofDisplay(lines[1])), lines[2].strip());
        } catch (IllegalArgumentException e) {
            return NOTHING;
        }
    }

    private String toText() {
        return position.sequence() + "\n" + position.digest() + "\n" + location + "\n";
    }

    public void write(JournalDisk disk) throws IOException {
        try (JournalFile file = disk.create(TEMP_FILE)) {
            file.write(ByteBuffer.wrap(toText().getBytes(StandardCharsets.UTF_8)), 0);
        }
        disk.rename(TEMP_FILE, FILE);
    }

    /** Makes readers wait for a backup whose progress is not known yet. */
    public static void createIfMissing(JournalDisk disk) throws IOException {
        if (find(disk).isEmpty()) {
            NOTHING.write(disk);
        }
    }

    /** Returns the mark in the form that {@link #adopt} takes; empty if there is none. */
    public static String export(JournalDisk disk) {
        return find(disk).map(BackedUpMark::toText).orElse("");
    }

    /** Gives a follower's journal the mark that its leader has exported. */
    public static void adopt(JournalDisk disk, String exported) throws IOException {
        if (exported.equals(export(disk))) {
            return;
        }
        if (exported.isEmpty()) {
            delete(disk);
        } else {
            parse(exported).write(disk);
        }
    }

    public static void delete(JournalDisk disk) throws IOException {
        disk.delete(FILE);
    }

    /** Returns the backup as a process that only reads the journal sees it. */
    static JournalBackup follow(JournalDisk disk) {
        return new JournalBackup() {
            @Override
            public long backedUpSequence() {
                return find(disk).map(mark -> mark.position.sequence()).orElse(Long.MAX_VALUE);
            }
        };
    }
}
