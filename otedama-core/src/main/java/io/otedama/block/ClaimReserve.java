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
 * Preallocates files ({@code reserve/NUMBER}) so that a found block's claim can be saved even if the disk is full. A
 * reserved file is then overwritten and renamed, which needs no new space.
 */
@Internal
public final class ClaimReserve {
    /** The number of blocks whose claims can be saved while the disk is full. */
    static final int FILES = 16;

    /** Enough files for a claim and a proof for each of those blocks. */
    static final int MAX_FILES = 2 * FILES;

    private static final String NAME = "reserve";

    private ClaimReserve() {}

    /**
     * Creates the reserved files that are missing.
     *
     * @param bytes the size of each file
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
     * Writes a file, using a reserved one if the disk is full. The journal has no space then either, so without this
     * file nobody might ever be paid for the block.
     *
     * @return whether a reserved file was used
     * @throws IOException if none is left
     */
    public static boolean write(Path target, byte[] content) throws IOException {
        try {
            WholeFile.write(target, content);
            return false;
        } catch (IOException e) {
            if (writeToReservedFile(target, content)) {
                return true;
            }
            throw e;
        }
    }

    private static boolean writeToReservedFile(Path target, byte[] content) throws IOException {
        Path reserve = target.resolveSibling(NAME);
        for (int i = 0; i < MAX_FILES; i++) {
            Path file = reserve.resolve(Integer.toString(i));
            if (Files.exists(file)) {
                overwrite(file, content);
                Files.move(file, target, StandardCopyOption.ATOMIC_MOVE);
                return true;
            }
        }
        return false;
    }

    private static void overwrite(Path file, byte[] content) throws IOException {
        try (FileChannel out = FileChannel.open(file, StandardOpenOption.WRITE)) {
            WholeFile.contentOf(content).writeTo(out);
            out.truncate(content.length);
            out.force(true);
        }
    }
}
