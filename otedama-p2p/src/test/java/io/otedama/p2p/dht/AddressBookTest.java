package io.otedama.p2p.dht;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.p2p.link.TlsIdentity;
import io.otedama.p2p.wire.SignedRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AddressBookTest {
    private static SignedRecord record() {
        return AddressRecord.sign(TlsIdentity.create(), 1, 2, "20.0.0.1", 3340);
    }

    @Test
    void loadsSavedRecordsExceptThoseWithInvalidSignatures(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("addresses");
        AddressBook book = new AddressBook(file);
        assertThat(book.load()).isEmpty();
        List<SignedRecord> records = List.of(record(), record());
        book.save(List.of(record()));
        book.save(records);
        assertThat(book.load()).isEqualTo(records);
        Files.write(file, "no record\n00ff\n\n\u00e4".getBytes(StandardCharsets.UTF_8), StandardOpenOption.APPEND);
        assertThat(book.load()).isEqualTo(records);
        book.save(List.of(Records.withInvalidSignature(records.get(0)), records.get(1)));
        assertThat(book.load()).containsExactly(records.get(1));
        assertThat(directory)
                .isDirectoryContaining(path -> path.equals(file))
                .isDirectoryNotContaining(path -> !path.equals(file));
    }

    @Test
    void unusableFileIsIgnored(@TempDir Path directory) throws IOException {
        Path file = Files.createDirectories(directory.resolve("addresses").resolve("inside"));
        AddressBook book = new AddressBook(file.getParent());
        book.save(List.of(record()));
        assertThat(book.load()).isEmpty();
        assertThat(directory).isDirectoryNotContaining("glob:**.new");
    }
}
