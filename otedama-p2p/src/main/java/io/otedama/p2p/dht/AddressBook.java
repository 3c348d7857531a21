package io.otedama.p2p.dht;

import io.netty.buffer.Unpooled;
import io.netty.handler.codec.CorruptedFrameException;
import io.otedama.chain.Hex;
import io.otedama.internal.Log;
import io.otedama.internal.WholeFile;
import io.otedama.p2p.wire.SignedRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Saves the last known addresses of other pools in a file, so that they can be found after a restart without asking
 * peers. Each line is one signed record in hex; invalid lines are ignored, and losing the file is harmless. It does
 * disk I/O, so it must not run on the event loop.
 */
public final class AddressBook {
    /** The file's name. It is stored in the same directory as the pool's key. */
    public static final String FILE = "federation.addresses";

    /** The maximum number of records in the file. */
    public static final int MAX_RECORDS = 1_000;

    private static final Log LOG = Log.of(AddressBook.class);
    private static final long MAX_FILE_BYTES = 4L * 1024 * 1024;

    private final Path file;

    public AddressBook(Path file) {
        this.file = file.toAbsolutePath();
    }

    /** Returns the records in the file, or an empty list if it is missing or unreadable. */
    public List<SignedRecord> load() {
        List<SignedRecord> records = new ArrayList<>();
        try {
            if (Files.isRegularFile(file) && Files.size(file) <= MAX_FILE_BYTES) {
                String text = Files.readString(file, StandardCharsets.ISO_8859_1);
                text.lines().limit(MAX_RECORDS).forEach(line -> parseLine(line, records));
            }
        } catch (IOException e) {
            LOG.warn(
                    "Federation address book {} cannot be read: {}. Changed addresses will be looked up again",
                    file,
                    e.getMessage());
        }
        return records;
    }

    private static void parseLine(String line, List<SignedRecord> records) {
        try {
            SignedRecord record = SignedRecord.read(Unpooled.wrappedBuffer(Hex.decode(line.trim())));
            if (record.hasValidSignature()) {
                records.add(record);
            }
        } catch (IllegalArgumentException | CorruptedFrameException e) {
            LOG.debug("{}", "Ignoring a malformed line in the federation address book", e);
        }
    }

    /** Replaces the file atomically. */
    public void save(List<SignedRecord> records) {
        String text = records.stream()
                .limit(MAX_RECORDS)
                .map(record -> Hex.encode(record.toBytes()) + "\n")
                .collect(Collectors.joining());
        try {
            WholeFile.writeUnforced(file, text);
        } catch (IOException e) {
            LOG.warn(
                    "Federation address book {} cannot be written: {}. Addresses will be looked up again after a"
                            + " restart",
                    file,
                    e.getMessage());
        }
    }
}
