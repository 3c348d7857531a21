package io.otedama.p2p.dht;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.CorruptedFrameException;
import io.otedama.chain.Hex;
import io.otedama.internal.WholeFile;
import io.otedama.p2p.wire.SignedRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where other pools were last, in a file: a restart finds them without its members. One line for each record, in hex; what is not
 * signed, or no record, is passed over. To lose the file does no harm. Not on the event loop: it reads and writes a disk.
 */
public final class AddressBook {
    /** Its name, beside the pool's key. */
    public static final String FILE = "federation.addresses";

    /** Records of the file. */
    public static final int MAX_RECORDS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(AddressBook.class);
    private static final long MAX_FILE_BYTES = 4L * 1024 * 1024;

    private final Path file;

    public AddressBook(Path file) {
        this.file = file.toAbsolutePath();
    }

    /** What the file has; nothing when there is none, or none that can be read. */
    public List<SignedRecord> load() {
        List<SignedRecord> records = new ArrayList<>();
        try {
            if (Files.isRegularFile(file) && Files.size(file) <= MAX_FILE_BYTES) {
                String text = Files.readString(file, StandardCharsets.ISO_8859_1);
                text.lines().limit(MAX_RECORDS).forEach(line -> read(line, records));
            }
        } catch (IOException e) {
            LOG.warn("{} cannot be read: {}. Pools whose address changed are asked for again", file, e.getMessage());
        }
        return records;
    }

    private static void read(String line, List<SignedRecord> records) {
        try {
            SignedRecord record = SignedRecord.read(Unpooled.wrappedBuffer(Hex.decode(line.trim())));
            if (record.isSigned()) {
                records.add(record);
            }
        } catch (IllegalArgumentException | CorruptedFrameException e) {
            LOG.debug("{}", "a line is no record", e);
        }
    }

    /** Replaces the file, whole or not at all. */
    public void save(List<SignedRecord> records) {
        String text = records.stream()
                .limit(MAX_RECORDS)
                .map(record -> Hex.encode(record.toBytes()) + "\n")
                .collect(Collectors.joining());
        try {
            WholeFile.writeUnforced(file, text);
        } catch (IOException e) {
            LOG.warn(
                    "{} cannot be written: {}. After a restart this pool asks its members again", file, e.getMessage());
        }
    }
}
