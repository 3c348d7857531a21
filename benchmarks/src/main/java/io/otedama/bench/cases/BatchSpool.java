package io.otedama.bench.cases;

import io.otedama.bench.run.Waits;
import io.otedama.spi.RegionTransport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** A queue of prepared batches. They are kept in files, because they would fill the measured heap. Not thread-safe. */
final class BatchSpool {
    private final Path directory;
    private final ArrayDeque<Batch> batches = new ArrayDeque<>();
    private long messages;
    private long bytes;

    private record Batch(String server, List<Path> files) {}

    BatchSpool(Path directory) {
        this.directory = directory;
    }

    void add(String server, List<byte[]> signed) throws IOException {
        List<Path> files = new ArrayList<>();
        for (byte[] message : signed) {
            // Otherwise the kernel would write the files back while the pool's fsyncs are measured.
            files.add(Files.write(
                    directory.resolve("message" + messages++),
                    message,
                    StandardOpenOption.CREATE_NEW,
                    StandardOpenOption.DSYNC));
            bytes += message.length;
        }
        batches.add(new Batch(server, files));
    }

    /** Returns the size of all messages that were ever added. */
    long bytes() {
        return bytes;
    }

    /** Sends the oldest batch, and waits until the transport has stored it. */
    void sendNext(RegionTransport.Endpoint endpoint) throws IOException {
        Batch batch = batches.removeFirst();
        for (Path file : batch.files()) {
            byte[] message = Files.readAllBytes(file);
            // An endpoint rejects messages until it has connected.
            Waits.require(
                    () -> endpoint.send(batch.server(), message)
                            .handle((stored, failure) -> failure == null)
                            .join(),
                    RegionCase.TIMEOUT_SECONDS,
                    "the transport has not stored a batch");
        }
    }
}
