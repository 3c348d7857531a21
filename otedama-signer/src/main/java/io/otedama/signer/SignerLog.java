package io.otedama.signer;

import static io.otedama.operation.Operation.SIGNER_INIT;
import static io.otedama.operation.Operation.SIGNER_RUN;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.otedama.error.PoolException;
import io.otedama.internal.ByteArrays;
import io.otedama.internal.Log;
import io.otedama.internal.WholeFile;
import io.otedama.signer.policy.Event;
import io.otedama.signer.policy.SignerPolicy;
import io.otedama.spi.PoolClock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The signer's append-only file, and the policy state that results from it.
 *
 * <p>The running signer and the operator's commands share the file, so the signer needs no administrative port. Each
 * decides inside {@link #locked}, which first applies what the others have appended. The file can take a minute to read, so
 * each begins with {@link #replay}, which takes no lock.
 */
final class SignerLog {
    private static final Log LOG = Log.of(SignerLog.class);
    private static final String NAME = "signer.log";

    /** A file lock excludes only other processes. There is one entry for each data directory that this one has used. */
    private static final Map<Path, Object> MONITORS = new ConcurrentHashMap<>();

    private final Path file;
    private final PoolClock clock;

    private @Nullable FileChannel channel;
    private @Nullable SignerPolicy policy;
    private String checksum = LogLine.HEADER;
    private Instant lastWritten = Instant.EPOCH;
    private long endBytes;
    private long lines;
    private long lastLineBytes;
    private boolean wasReadUnlocked;

    SignerLog(Path data, PoolClock clock) {
        this.file = data.resolve(NAME);
        this.clock = clock;
    }

    /** Creates the file, unless one exists. The caller must hold the data directory's run lock. */
    void create(Supplier<Event.Created> origin) throws IOException {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new PoolException(
                    file + " exists, and is never overwritten. Start the signer with " + SIGNER_RUN.command());
        }
        String text = LogLine.HEADER + "\n" + LogLine.format(checksum, now(), origin.get()) + "\n";
        WholeFile.writeSecret(file, text.getBytes(UTF_8));
        WholeFile.fsyncDirectory(file.toAbsolutePath().resolveSibling(""));
    }

    /** Reads only the first event. */
    static Event.Created origin(Path data) {
        return new SignerLog(data, PoolClock.system()).replay(2).origin();
    }

    /** Returns the state after all complete lines, without keeping anyone waiting. Only before other threads use this log. */
    SignerPolicy replay() {
        return replay(Long.MAX_VALUE);
    }

    private SignerPolicy replay(long maxLines) {
        wasReadUnlocked = true;
        try {
            Object monitor = monitor();
            FileChannel in = FileChannel.open(file, StandardOpenOption.READ);
            try {
                applyLines(in, maxLines);
                return policy();
            } finally {
                synchronized (monitor) { // Closing any channel releases this process's POSIX locks on the file.
                    in.close();
                }
            }
        } catch (IOException | PoolException e) {
            return locked(current -> current); // A line that a writer was just replacing only looks damaged.
        }
    }

    private Object monitor() throws IOException {
        return MONITORS.computeIfAbsent(file.toRealPath(), unused -> new Object());
    }

    /** Runs an action on the current state, while no other thread or process can use the file. */
    <T> T locked(Function<SignerPolicy, T> action) {
        try {
            synchronized (monitor()) {
                // It is opened each time, so that nothing is written to a file that has been deleted or replaced.
                try (FileChannel opened = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                    opened.lock();
                    channel = opened;
                    readNewLines(opened);
                    return action.apply(policy());
                } finally {
                    channel = null;
                }
            }
        } catch (NoSuchFileException e) {
            throw new PoolException(
                    file + " does not exist. Check the setting data and that its disk is"
                            + " mounted. For a new signer, or if the file is lost, run " + SIGNER_INIT.command()
                            + " while the pool is known to be clean",
                    e);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private void readNewLines(FileChannel in) throws IOException {
        if (wasReadUnlocked) {
            confirmLastLine(in);
            wasReadUnlocked = false;
        }
        if (policy == null) {
            checksum = LogLine.HEADER;
            endBytes = 0;
            lines = 0;
        }
        if (in.size() < endBytes) {
            throw unusable("is outdated: it has become shorter");
        }
        if (in.size() == endBytes) {
            return;
        }
        in.force(true); // The writer may have been killed before its own fsync.
        applyLines(in, Long.MAX_VALUE);
        if (in.size() > endBytes && policy != null) {
            // If a response had depended on it, the wallet's DecisionMark would be ahead of the file.
            LOG.warn("Discarding the incomplete last line of {}, which an interrupted write has left", file);
            in.truncate(endBytes);
        }
    }

    /** A reader without the lock can see a line before its fsync, and its writer removes it if that fails. */
    private void confirmLastLine(FileChannel in) throws IOException {
        in.force(true);
        ByteBuffer stored = ByteBuffer.allocate(checksum.length());
        in.read(stored, endBytes - lastLineBytes);
        if (!new String(stored.array(), UTF_8).equals(checksum)) {
            policy = null;
        }
    }

    private void applyLines(FileChannel in, long maxLines) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        ByteBuffer buffer = ByteBuffer.allocate(1 << 16);
        for (in.position(endBytes); in.read(buffer) >= 0; buffer.clear()) {
            int start = 0;
            for (int i = 0; i < buffer.position(); i++) {
                if (buffer.get(i) == '\n') {
                    line.write(buffer.array(), start, i - start);
                    applyLine(line.toByteArray());
                    if (lines == maxLines) {
                        return;
                    }
                    line.reset();
                    start = i + 1;
                }
            }
            line.write(buffer.array(), start, buffer.position() - start);
        }
    }

    private void applyLine(byte[] bytes) throws IOException {
        String text = new String(bytes, UTF_8);
        if (lines > 0) {
            LogLine line = parse(text);
            if (policy == null && line.event() instanceof Event.Created origin) {
                policy = new SignerPolicy(origin);
            } else {
                SignerPolicy current = policy();
                policy = null; // If the heap runs out meanwhile, half an event must not be used or applied again.
                current.apply(line.event());
                policy = current;
            }
            checksum = line.checksum();
            lastWritten = line.time();
        } else if (!text.equals(LogLine.HEADER)) {
            throw unusable("is damaged in line 1, or was written by a newer version");
        }
        lines++;
        lastLineBytes = bytes.length + 1L;
        endBytes += lastLineBytes;
    }

    private LogLine parse(String text) throws IOException {
        try {
            return LogLine.parse(checksum, text).orElseThrow(() -> unusable("is damaged in line " + (lines + 1)));
        } catch (LogLine.UnknownEventException e) {
            throw new PoolException(
                    file + " was written by a newer version: line " + (lines + 1) + " has the event " + e.getMessage()
                            + ". Nothing is signed. Keep the file, and restart the signer with that version",
                    e);
        }
    }

    /** Makes an event durable, and then applies it as a restart would. Only inside {@link #locked}. */
    void append(Event event) {
        FileChannel out = Objects.requireNonNull(channel, "the file is not locked");
        try {
            byte[] line = LogLine.format(checksum, now(), event).getBytes(UTF_8);
            try {
                WholeFile.contentOf(ByteArrays.concat(line, new byte[] {'\n'})).writeTo(out.position(endBytes));
                out.force(true);
            } catch (IOException e) {
                out.truncate(endBytes); // After a failed fsync, the line could be read without being on the disk.
                throw e;
            }
            applyLine(line);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Only inside {@link #locked}, unless no other thread uses this log. */
    SignerPolicy policy() {
        if (policy == null) {
            throw unusable("is damaged: it lacks its first event");
        }
        return policy;
    }

    Instant lastWritten() {
        return lastWritten;
    }

    PoolException unusable(String problem) {
        return new PoolException(file + " " + problem
                + ". Nothing is signed. Put the current file back and restart, or move this one away and run "
                + SIGNER_INIT.command() + " while the pool is known to be clean");
    }

    private PoolException failure(IOException e) {
        return new PoolException(
                file + " cannot be read or written, so nothing is signed. Check its permissions and disk space: " + e,
                e);
    }

    private Instant now() {
        return Instant.ofEpochSecond(clock.epochMillis() / 1_000);
    }
}
