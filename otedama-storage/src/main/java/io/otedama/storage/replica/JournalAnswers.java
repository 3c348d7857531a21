package io.otedama.storage.replica;

import io.otedama.internal.LittleEndian;
import io.otedama.spi.JournalCursor;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalDisk;
import io.otedama.storage.journal.JournalFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives other members the journal of this one. Any thread.
 *
 * @param journal null on a witness, which has none
 * @param applied which the journal has at least
 */
record JournalAnswers(@Nullable FileJournal journal, Supplier<AppliedMark> applied) {

    ByteBuffer answer(JournalQuestion question) throws IOException {
        ByteBuffer answer = LittleEndian.bytes(1 + AppliedMark.BYTES + BatchEntry.MAX_BYTES);
        try {
            write(question, answer.put((byte) 1));
            return answer.flip();
        } catch (NoSuchFileException e) {
            return answer.clear().put((byte) 0).flip();
        }
    }

    private void write(JournalQuestion question, ByteBuffer answer) throws IOException {
        if (question.kind() == JournalQuestion.Kind.RECORDS) {
            writeRecords(question.position(), answer);
            return;
        }
        if (journal == null) {
            throw new IOException("a witness has no journal");
        }
        JournalDisk disk = journal.disk();
        if (question.kind() == JournalQuestion.Kind.FILES) {
            answer.put(String.join("\n", disk.list()).getBytes(StandardCharsets.UTF_8));
            return;
        }
        if (!disk.list().contains(question.name())) {
            throw new NoSuchFileException(question.name());
        }
        try (JournalFile file = disk.open(question.name(), false)) {
            if (question.kind() == JournalQuestion.Kind.SIZE) {
                answer.putLong(file.size());
            } else {
                answer.limit(answer.position() + JournalQuestion.MOST_BYTES);
                int unused = file.read(answer, question.position());
            }
        }
    }

    private void writeRecords(long first, ByteBuffer answer) throws IOException {
        AppliedMark mark = applied.get(); // before the records: they may be newer
        mark.write(answer);
        ByteBuffer entry = BatchEntry.begin(mark.leadership(), first, 0);
        if (journal != null && first <= journal.durableSequence()) {
            try (JournalCursor records = journal.readFrom(first)) {
                boolean hasRoom = true;
                while (hasRoom && records.next()) {
                    hasRoom = BatchEntry.add(
                            entry, records.record(), records.record().sequence());
                }
            }
        } else if (journal == null && first < Long.MAX_VALUE) {
            throw new IOException("a witness has no journal");
        }
        answer.put(entry.flip());
    }
}
