package io.otedama.watch.trial;

import io.otedama.error.ErrorHandler;
import io.otedama.internal.Directories;
import io.otedama.internal.WholeFile;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.FoundBlock;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What trials leave in the directory of found blocks. The pool does not depend on these files, so a disk error is only
 * reported. Not thread-safe.
 *
 * <ul>
 *   <li>{@code trials/HEIGHT-HASH.trial}: a serialised block that was rejected. The newest three are kept.
 *   <li>{@code trial-accepted}: a line with the settings under which a trial block was last accepted. A confirmed
 *       rejection deletes it.
 * </ul>
 */
public final class TrialFiles {

    private static final int MAX_REJECTED = 3;
    private static final String REJECTED = "trials";
    private static final String SUFFIX = ".trial";
    private static final String ACCEPTED = "trial-accepted";

    private final @Nullable Path directory;
    private final Tried tried;
    private final ErrorHandler errors;

    /** The settings that decide whom a coinbase pays. After a change, an earlier trial proves nothing. */
    public record Tried(@Nullable String address, @Nullable PayoutTerms payout) {

        private byte[] toBytes() {
            String line = "address=" + Objects.requireNonNullElse(address, "none") + " scheme="
                    + (payout == null ? "none" : payout.scheme()) + "\n";
            return line.getBytes(StandardCharsets.UTF_8);
        }
    }

    /** @param directory the directory of found blocks, or null to save nothing */
    public TrialFiles(@Nullable Path directory, Tried tried, ErrorHandler errors) {
        this.directory = directory;
        this.tried = tried;
        this.errors = errors;
    }

    /** Returns whether the pool with this directory of found blocks has had a trial accepted under these settings. */
    public static boolean hasAcceptedTrial(Path directory, Tried settings) {
        try {
            return Arrays.equals(Files.readAllBytes(directory.resolve(ACCEPTED)), settings.toBytes());
        } catch (IOException e) {
            return false; // There has been none, or there is no proof of it.
        }
    }

    void markAccepted() {
        if (directory == null || hasAcceptedTrial(directory, tried)) {
            return;
        }
        try {
            WholeFile.makeDirectory(directory);
            WholeFile.write(directory.resolve(ACCEPTED), tried.toBytes());
        } catch (IOException e) {
            report(e);
        }
    }

    void saveRejected(FoundBlock block, byte[] rawBlock) {
        if (directory == null) {
            return;
        }
        Path rejected = directory.resolve(REJECTED);
        try {
            Files.deleteIfExists(directory.resolve(ACCEPTED));
            WholeFile.makeDirectory(rejected);
            deleteAllBut(MAX_REJECTED - 1, rejected);
            WholeFile.write(rejected.resolve(block.height() + "-" + block.hash() + SUFFIX), rawBlock);
        } catch (IOException e) {
            report(e);
        }
    }

    private static void deleteAllBut(int newest, Path rejected) throws IOException {
        List<Path> files = Directories.list(rejected, "*" + SUFFIX + "*"); // includes what a crash left half written
        Map<Path, FileTime> times = new HashMap<>();
        for (Path file : files) {
            times.put(file, Files.getLastModifiedTime(file));
        }
        files.sort(Comparator.comparing(times::get));
        for (Path file : files.subList(0, Math.max(0, files.size() - newest))) {
            Files.deleteIfExists(file);
        }
    }

    private void report(IOException e) {
        if (!(e instanceof ClosedByInterruptException)) { // That is the pool closing, and its next run has new trials.
            errors.onError("trial blocks in " + directory, e, false);
        }
    }
}
