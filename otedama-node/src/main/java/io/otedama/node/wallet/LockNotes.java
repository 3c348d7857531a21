package io.otedama.node.wallet;

import io.otedama.chain.Hash256;
import io.otedama.error.WalletException;
import io.otedama.error.WalletException.Reason;
import io.otedama.internal.BoundedFile;
import io.otedama.spi.TxOutPoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A file that lists the UTXOs locked for a payment that is not in the journal yet. The daemon keeps those locks if this
 * process is killed, so the next start in the same directory releases them. A copy of the file in another directory is
 * ignored, because the process that wrote it may still be running.
 *
 * <p>The first line identifies the directory, and each further line is {@code TXID INDEX}. Not thread-safe.
 */
final class LockNotes {
    /** Room for over 200,000 UTXOs; one transaction can spend about 1,700. */
    private static final int MAX_FILE_BYTES = 16 * BoundedFile.MIB;

    private final @Nullable Path file;
    private boolean leftoversRead;

    /** @param file null to keep no record */
    LockNotes(@Nullable Path file) {
        this.file = file;
    }

    /**
     * Records the UTXOs; call before locking them. Replaces those of the previous payment, which are in the journal by
     * now.
     */
    void write(List<TxOutPoint> coins) {
        if (file == null) {
            return;
        }
        try {
            List<String> lines = new ArrayList<>(List.of(directoryId(file)));
            coins.forEach(coin -> lines.add(coin.txid() + " " + Integer.toUnsignedString(coin.index())));
            Files.write(file, lines);
        } catch (IOException e) {
            // A full disk throws a plain IOException, which a caller could not tell from a network failure
            FileSystemException cause = new FileSystemException(file.toString());
            cause.initCause(e);
            throw new WalletException(
                    Reason.NOT_ASKED,
                    "cannot write the UTXO lock file " + file
                            + ", so nothing was sent; check the permissions and free space of its directory: "
                            + e.getMessage(),
                    cause);
        }
    }

    /** Returns an identifier of the file's directory that a copy of the directory does not share. */
    private static String directoryId(Path file) throws IOException {
        Path directory = file.toAbsolutePath().resolveSibling("").toRealPath();
        return Files.readAttributes(directory, BasicFileAttributes.class).fileKey() + " " + directory;
    }

    /** Deletes the record once its UTXOs are unlocked, or could not be locked. */
    void clear() {
        try {
            if (file != null) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the UTXOs that a previous process left locked. Later calls return an empty list. */
    List<TxOutPoint> takeLeftovers() {
        List<TxOutPoint> leftovers = new ArrayList<>();
        try {
            if (file == null || leftoversRead || !Files.exists(file)) {
                return leftovers;
            }
            List<String> lines = new String(BoundedFile.read(file, MAX_FILE_BYTES), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            if (!lines.isEmpty() && lines.get(0).equals(directoryId(file))) {
                for (String line : lines.subList(1, lines.size())) {
                    String[] fields = line.split(" ", 2);
                    leftovers.add(new TxOutPoint(Hash256.ofDisplay(fields[0]), Integer.parseUnsignedInt(fields[1])));
                }
            }
            return leftovers;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            return leftovers; // truncated by a power failure, which also cleared the daemon's locks
        } finally {
            leftoversRead = true;
        }
    }
}
