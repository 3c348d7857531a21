package io.otedama.storage.session;

import static io.otedama.internal.CheckedFile.require;

import io.otedama.internal.CheckedFile;
import io.otedama.spi.SessionStore;
import io.otedama.spi.WorkerState;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/** Bytes of the file of workers, as the package draws them. */
final class WorkerFileFormat {
    static final CheckedFile FILE = new CheckedFile("OTEDSESS", 1, Integer.BYTES);

    /** The longest entry: length, name, state. */
    static final int MAX_ENTRY_BYTES = 1 + SessionStore.MAX_NAME_CHARS + WorkerState.BYTES;

    private static final int CHUNK_BYTES = 1 << 16;

    private WorkerFileFormat() {}

    /** Writes all of it in pieces of about {@value #CHUNK_BYTES} bytes. */
    static void write(Map<String, WorkerState> workers, WritableByteChannel channel) throws IOException {
        CheckedOutputStream stream = new CheckedOutputStream(
                new BufferedOutputStream(Channels.newOutputStream(channel), CHUNK_BYTES), new CRC32C());
        WritableByteChannel out = Channels.newChannel(stream);
        ByteBuffer bytes = FILE.begin(FILE.newestFormat(), MAX_ENTRY_BYTES).putInt(workers.size());
        out.write(bytes.flip());
        for (Map.Entry<String, WorkerState> entry : workers.entrySet()) {
            byte[] name = entry.getKey().getBytes(StandardCharsets.US_ASCII);
            bytes.clear().put((byte) name.length).put(name);
            entry.getValue().encode(bytes, bytes.position());
            out.write(bytes.limit(bytes.position() + WorkerState.BYTES).rewind());
        }
        out.write(bytes.clear().putInt((int) stream.getChecksum().getValue()).flip());
        stream.flush();
    }

    /**
     * Reads all of it.
     *
     * @throws IllegalArgumentException as {@link CheckedFile#open}
     */
    static Map<String, WorkerState> read(byte[] file) {
        ByteBuffer bytes = FILE.open(file);
        int count = bytes.getInt();
        Map<String, WorkerState> workers = new LinkedHashMap<>();
        while (bytes.hasRemaining()) {
            readEntry(bytes, workers);
        }
        require(workers.size() == count, "it announces " + count + " workers and has " + workers.size());
        return workers;
    }

    private static void readEntry(ByteBuffer bytes, Map<String, WorkerState> workers) {
        int length = bytes.get();
        require(length > 0 && bytes.remaining() >= length + WorkerState.BYTES, "an entry is cut off");
        byte[] ascii = new byte[length];
        bytes.get(ascii);
        String name = new String(ascii, StandardCharsets.US_ASCII);
        workers.put(name, WorkerState.decode(bytes, bytes.position()));
        bytes.position(bytes.position() + WorkerState.BYTES);
    }
}
