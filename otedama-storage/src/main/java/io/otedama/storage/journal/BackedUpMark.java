package io.otedama.storage.journal;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.spi.JournalBackup;
import io.otedama.spi.StorePosition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;

/**
 * The file {@code BACKED_UP} in a journal's directory, which shows restarts and other processes how far the continuous backup
 * is. It has three lines: the record's sequence, its digest and the target's location. It exists only while the journal has a
 * target. Its updates are not fsynced, because an older or unreadable mark only claims less.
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
        try {
            return parse(disk);
        } catch (IOException e) {
            return NOTHING;
        }
    }

    private static BackedUpMark parse(JournalDisk disk) throws IOException {
        try {
            String[] lines = new String(disk.readAll(FILE, MAX_BYTES), StandardCharsets.UTF_8).split("\n", 3);
            return lines.length < 3
                    ? NOTHING
                    : new BackedUpMark(
                            new StorePosition(Long.parseLong(lines[0]), Hash256.ofDisplay(lines[1])), lines[2].strip());
        } catch (IllegalArgumentException e) {
            return NOTHING;
        }
    }

    public void write(JournalDisk disk) throws IOException {
        String text = position.sequence() + "\n" + position.digest() + "\n" + location + "\n";
        try (JournalFile file = disk.create(TEMP_FILE)) {
            file.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)), 0);
        }
        disk.rename(TEMP_FILE, FILE);
    }

    public static void delete(JournalDisk disk) throws IOException {
        disk.delete(FILE);
    }

    /** Returns the backup as a process that only reads the journal sees it. */
    static JournalBackup follow(JournalDisk disk) {
        return new JournalBackup() {
            @Override
            public long backedUpSequence() {
                try {
                    return parse(disk).position.sequence();
                } catch (NoSuchFileException e) {
                    return Long.MAX_VALUE;
                } catch (IOException e) {
                    return 0;
                }
            }
        };
    }
}
