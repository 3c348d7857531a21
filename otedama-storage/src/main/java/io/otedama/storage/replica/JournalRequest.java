package io.otedama.storage.replica;

import io.otedama.internal.LittleEndian;
import io.otedama.spi.JournalCursor;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalDisk;
import io.otedama.storage.journal.JournalFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A request from one cluster node to another, outside the Raft log: to fetch missing parts of the journal, or to
 * deliver a note or status report.
 *
 * <p>Each field is given as its byte offset, its name and its size in bytes.
 *
 * <pre>
 *   request   0 kind, as a letter 1 | 1 position 8 | 9 file name
 *   response  0 status 1 (1: found, 0: no such file) | 1 body, depending on the kind:
 *
 *   FILES      the file names, one per line
 *   SIZE       the file's size 8
 *   BYTES      the file's content from the position on, up to {@link #MAX_READ_BYTES}
 *   RECORDS    {@link AppliedMark} 24 | {@link BatchEntry} with the records from that sequence on; none at the journal's end
 *   NOTE       empty; the request's name field holds the note
 *   REPORT     the responding node's {@link ReplicaReport}, from byte 0 on; the name field holds the requester's name
 * </pre>
 */
record JournalRequest(Kind kind, long position, String name) {
    static final int MAX_READ_BYTES = 1 << 20;
    private static final int HEADER_BYTES = 9;

    enum Kind {
        FILES('f'),
        SIZE('s'),
        BYTES('b'),
        RECORDS('r'),
        NOTE('n'),
        REPORT('m');

        private final byte letter;

        Kind(char letter) {
            this.letter = (byte) letter;
        }

        private static Kind of(byte letter) {
            return Arrays.stream(values())
                    .filter(kind -> kind.letter == letter)
                    .findFirst()
                    .orElseThrow(() ->
                            new IllegalArgumentException("unknown request from a later version: upgrade this node"));
        }
    }

    static JournalRequest read(ByteBuffer bytes) {
        ByteBuffer request = bytes.slice().order(ByteOrder.LITTLE_ENDIAN);
        Kind kind = Kind.of(request.get());
        long position = request.getLong();
        return new JournalRequest(
                kind, position, StandardCharsets.UTF_8.decode(request).toString());
    }

    ByteBuffer toBytes() {
        byte[] file = name.getBytes(StandardCharsets.UTF_8);
        return LittleEndian.bytes(HEADER_BYTES + file.length)
                .put(kind.letter)
                .putLong(position)
                .put(file)
                .flip();
    }

    /**
     * Builds the response from this node's journal. Thread-safe.
     *
     * @param journal the local journal; null on a witness, which has none
     * @param applied a mark that the journal had reached before this call; the returned records may be newer
     */
    ByteBuffer respond(@Nullable FileJournal journal, AppliedMark applied) throws IOException {
        if (journal == null && (kind != Kind.RECORDS || position < Long.MAX_VALUE)) {
            throw new IOException("a witness has no journal");
        }
        ByteBuffer response =
                LittleEndian.bytes(1 + AppliedMark.BYTES + BatchEntry.MAX_BYTES).put((byte) 1);
        try {
            if (journal == null || kind == Kind.RECORDS) {
                applied.write(response);
                response.put(records(journal, applied.leadership()));
            } else {
                putFiles(journal.disk(), response);
            }
            return response.flip();
        } catch (NoSuchFileException e) {
            return response.clear().put((byte) 0).flip();
        }
    }

    private void putFiles(JournalDisk disk, ByteBuffer response) throws IOException {
        if (kind == Kind.FILES) {
            response.put(String.join("\n", disk.list()).getBytes(StandardCharsets.UTF_8));
            return;
        }
        if (!disk.list().contains(name)) {
            throw new NoSuchFileException(name);
        }
        try (JournalFile file = disk.open(name, false)) {
            if (kind == Kind.SIZE) {
                response.putLong(file.size());
            } else {
                int unused = file.read(response.limit(response.position() + MAX_READ_BYTES), position);
            }
        }
    }

    private ByteBuffer records(@Nullable FileJournal journal, long leadership) {
        ByteBuffer entry = BatchEntry.start(leadership, position, 0);
        if (journal != null && position <= journal.durableSequence()) {
            try (JournalCursor records = journal.readFrom(position)) {
                boolean hasRoom = true;
                while (hasRoom && records.next()) {
                    hasRoom = BatchEntry.add(
                            entry, records.record(), records.record().sequence());
                }
            }
        }
        return entry.flip();
    }
}
