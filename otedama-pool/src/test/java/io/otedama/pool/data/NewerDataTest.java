package io.otedama.pool.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Network;
import io.otedama.internal.CheckedFile;
import io.otedama.internal.LittleEndian;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.spi.BootRecord;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.storage.journal.JournalReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands on a data directory in which a newer version has run. */
class NewerDataTest {
    private static final int SEGMENT_HEADER_BYTES = 64;

    @TempDir
    Path data;

    @ParameterizedTest
    @ValueSource(strings = {"account create bob", "payout hold --reason x", "ledger show", "store rebuild"})
    void asksForThatVersionAndKeepsTheData(String command) throws IOException {
        ByteBuffer bytes = LittleEndian.bytes(128);
        BootRecord record = new BootRecord().encode(bytes, 1, 1, Network.BITCOIN_REGTEST.genesis(), "pool");
        append(record.withNewestRules());
        assertThat(run("store rebuild").exitCode()).isZero();
        byte[] store = Files.readAllBytes(data.resolve("store.db"));
        append(record.withRules(BootRecord.newestFormat() + 1));
        append(record);
        giveUnknownType(3);

        CommandRun run = run(command);

        assertThat(run.exitCode()).isEqualTo(ExitCode.UNREADABLE);
        assertThat(run.err()).contains("newer version", "Run that version");
        assertThat(data.resolve("store.db")).hasBinaryContent(store);
        try (JournalReader journal = JournalReader.open(DataDirectory.JOURNAL.in(data))) {
            assertThat(journal.lastSequence()).isEqualTo(3);
        }
    }

    private void append(BootRecord record) {
        try (FileJournal journal = FileJournal.open(DataDirectory.JOURNAL.in(data), JournalConfig.defaults())) {
            journal.append(record);
            journal.flush();
        }
    }

    /** The journal does not write such a record, so this edits its frame. The journal's package documents the offsets. */
    private void giveUnknownType(long sequence) throws IOException {
        Path file = DataDirectory.JOURNAL.in(data).resolve("00000000000000000001.seg");
        ByteBuffer segment = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN);
        int frame = SEGMENT_HEADER_BYTES;
        while (segment.getLong(frame + 16) != sequence) {
            frame += frameBytes(segment, frame);
        }
        int salt = segment.getInt(12);
        segment.put(frame + 12, Byte.MAX_VALUE);
        segment.putInt(frame, salt ^ CheckedFile.crc(segment.slice(frame + 4, frameBytes(segment, frame) - 4)));
        Files.write(file, segment.array());
    }

    private static int frameBytes(ByteBuffer segment, int frame) {
        return 8 + (segment.getInt(frame + 8) + 7) / 8 * 8;
    }

    private CommandRun run(String command) {
        return CommandRun.of(Stream.concat(Stream.of(command.split(" ")), Stream.of("--data=" + data))
                .toArray(String[]::new));
    }
}
