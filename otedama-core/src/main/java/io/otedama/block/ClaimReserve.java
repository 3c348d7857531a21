package io.otedama.block;

import io.otedama.annotation.Internal;
import io.otedama.internal.WholeFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * Room for what must be kept of blocks that are found while the disk is full: files that are there already, {@code reserve/NUMBER}
 * beside it, each of which can become one. Nobody else can take their room meanwhile.
 */
@Internal
public final class ClaimReserve {
    /** Blocks that may be found on a full disk. */
    static final int FILES = 16;

    /** For a claim and a proof of each. */
    static final int MAX_FILES = 2 * FILES;

    private static final String NAME = "reserve";

    private ClaimReserve() {}

    /**
     * Makes what is missing.
     *
     * @param bytes that one file has room for
     */
    public static void fill(Path directory, int bytes) throws IOException {
        fill(directory, FILES, bytes);
    }

    static void fill(Path directory, int files, int bytes) throws IOException {
        Path reserve = directory.resolve(NAME);
        WholeFile.makeDirectory(reserve);
        for (int i = 0; i < files; i++) {
            Path file = reserve.resolve(Integer.toString(i));
            if (!Files.exists(file)) {
                WholeFile.write(file, new byte[bytes]);
            }
        }
    }

    /**
     * Writes a file, on a full disk in place of one of them: without it nobody may ever be paid for the block, as the journal has no
     * room either.
     *
     * @return whether one of them was needed
     * @throws IOException when none is left
     */
    public static boolean write(Path wanted, byte[] content) throws IOException {
        try {
            WholeFile.write(wanted, content);
            return false;
        } catch (IOException e) {
            if (become(wanted, content)) {
                return true;
            }
            throw e;
        }
    }

    private static boolean become(Path wanted, byte[] content) throws IOException {
        Path reserve = wanted.resolveSibling(NAME);
        for (int i = 0; i < MAX_FILES; i++) {
            Path file = reserve.resolve(Integer.toString(i));
            if (Files.exists(file)) {
                overwrite(file, content);
                Files.move(file, wanted, StandardCopyOption.ATOMIC_MOVE);
                return true;
            }
        }
        return false;
    }

    private static void overwrite(Path file, byte[] content) throws IOException {
        try (FileChannel out = FileChannel.open(file, StandardOpenOption.WRITE)) {
            WholeFile.all(content).writeTo(out);
            out.truncate(content.length);
            out.force(true);
        }
    }
}
