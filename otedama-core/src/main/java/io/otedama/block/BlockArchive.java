package io.otedama.block;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.error.ErrorHandler;
import io.otedama.internal.WholeFile;
import io.otedama.spi.FoundBlock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raw blocks on disk: the last resort when every node is away and the pool dies. Disk thread only, but for the constructor.
 *
 * <pre>
 *   blocks/HEIGHT-HASH.block        on its way to nodes or journal; the next start submits and records it again
 *   blocks/HEIGHT-HASH.block.claim  what the journal has to know of it
 *   blocks/reserve/                 room for claims when the disk is full
 *   blocks/HEIGHT-HASH.block.done   the journal has it, and a node holds it or all have refused it; the newest stay for a while
 * </pre>
 *
 * A file is written beside its final name, forced, then renamed, so that a file with that name is whole.
 *
 * @param directory where to, or null to keep nothing
 */
record BlockArchive(@Nullable Path directory, ErrorHandler errors) {
    /** Blocks of an earlier start that are taken up again; more than that were never under way at one time. */
    static final int MAX_PENDING = 1024;

    /** Blocks that nodes and journal have, of which the bytes are kept all the same. */
    static final int KEPT_DONE = 64;

    private static final Pattern PENDING_NAME = Pattern.compile("([0-9]{1,10})-([0-9a-f]{64})\\.block");
    private static final Pattern DONE_NAME = Pattern.compile("([0-9]{1,9})-[0-9a-f]{64}\\.block\\.done");
    private static final String DONE = ".done";
    private static final String CLAIM = ".claim";
    private static final String PART = WholeFile.PART;
    private static final Logger LOG = LoggerFactory.getLogger(BlockArchive.class);

    /** Whether blocks are kept at all. */
    boolean isKeeping() {
        return directory != null;
    }

    /**
     * Saves a block. A disk that fails is reported; it never stops the submission.
     *
     * @return true when it survives kill and power loss now
     */
    boolean save(BlockClaim claim, byte[] rawBlock) {
        if (directory == null) {
            return false;
        }
        String name = name(claim.block().height(), claim.block().hash());
        try {
            WholeFile.makeDirectory(directory);
            if (saveClaim(directory.resolve(name + CLAIM), claim)) {
                WholeFile.forceNames(directory); // there may be no room for the block
            }
            WholeFile.write(directory.resolve(name), rawBlock);
            WholeFile.forceNames(directory);
            return true;
        } catch (IOException e) {
            errors.onError("block archive " + directory, e, false);
            return false;
        }
    }

    /** Returns whether the disk is full. Then a claim with many payees may not fit the room that is reserved. */
    private static boolean saveClaim(Path file, BlockClaim claim) throws IOException {
        try {
            return ClaimReserve.write(file, claim.toText().getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            if (claim.finding().payees().isEmpty()) {
                throw e;
            }
            return saveClaim(file, claim.withoutPayees());
        }
    }

    /** Makes room for claims, on a disk that may be full when a block is found. */
    void reserve() {
        if (directory == null) {
            return;
        }
        try {
            ClaimReserve.fill(directory);
        } catch (IOException e) {
            errors.onError("block archive " + directory, e, false);
        }
    }

    /** Nodes and journal have it: the next start leaves it alone. */
    void settle(int height, Hash256 hash) {
        if (directory == null) {
            return;
        }
        Path pending = directory.resolve(name(height, hash));
        try {
            if (Files.exists(pending)) {
                Files.move(pending, directory.resolve(name(height, hash) + DONE), StandardCopyOption.ATOMIC_MOVE);
                Files.deleteIfExists(directory.resolve(name(height, hash) + CLAIM));
                deleteOldest(directory);
                ClaimReserve.fill(directory);
            }
        } catch (IOException e) {
            errors.onError("block archive " + directory, e, false);
        }
    }

    private static void deleteOldest(Path directory) throws IOException {
        List<Path> done = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.block" + DONE)) {
            for (Path file : files) {
                if (height(file) >= 0) {
                    done.add(file);
                }
            }
        }
        done.sort(Comparator.comparingInt(BlockArchive::height));
        for (Path file : done.subList(0, Math.max(0, done.size() - KEPT_DONE))) {
            Files.deleteIfExists(file);
        }
    }

    /** By its name; -1 for what somebody else has put there. */
    private static int height(Path file) {
        Matcher name = DONE_NAME.matcher(file.getFileName().toString());
        return name.matches() ? Integer.parseInt(name.group(1)) : -1;
    }

    /** What an earlier start could not hand over, the oldest first. */
    List<StoredBlock> pending() {
        List<StoredBlock> blocks = new ArrayList<>();
        if (directory == null || !Files.isDirectory(directory)) {
            return blocks;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*.block")) {
            for (Path file : files) {
                Matcher name = PENDING_NAME.matcher(file.getFileName().toString());
                if (name.matches() && blocks.size() < MAX_PENDING) {
                    read(file, name, blocks);
                }
            }
        } catch (IOException e) {
            errors.onError("block archive " + directory, e, false);
        }
        blocks.sort(Comparator.comparingInt(StoredBlock::height));
        return blocks;
    }

    /** The same for other pools, without those of which a node has the transactions. */
    List<FoundBlock> pendingWhole() {
        List<FoundBlock> blocks = new ArrayList<>();
        for (StoredBlock stored : pending()) {
            try {
                FoundBlock block =
                        FoundBlock.parse(stored.height(), stored.hash(), stored.rawBlock(), BlockHeader.BYTES);
                if (block.isWhole()) {
                    blocks.add(block);
                }
            } catch (IllegalArgumentException e) {
                LOG.warn("block {} of an earlier start is not for other pools: {}", stored.hash(), e.getMessage());
            }
        }
        return blocks;
    }

    /** One that cannot be read does not hide the others. */
    private void read(Path file, Matcher name, List<StoredBlock> blocks) {
        try {
            blocks.add(new StoredBlock(
                    Integer.parseInt(name.group(1)),
                    Hash256.ofDisplay(name.group(2)),
                    Files.readAllBytes(file),
                    claim(file)));
        } catch (IOException | NumberFormatException e) {
            errors.onError("block archive " + file, e, false);
        }
    }

    /**
     * Claims whose block is not here: the process died between the two files, or while it cleaned up. The chain may have the
     * block all the same. What it left half-written goes.
     */
    List<BlockClaim> claimsAlone() {
        List<BlockClaim> claims = new ArrayList<>();
        if (directory == null || !Files.isDirectory(directory)) {
            return claims;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*{" + CLAIM + "," + PART + "}")) {
            for (Path file : files) {
                readAlone(file, claims);
            }
        } catch (IOException e) {
            errors.onError("block archive " + directory, e, false);
        }
        return claims;
    }

    private void readAlone(Path file, List<BlockClaim> claims) {
        String name = file.getFileName().toString();
        try {
            if (name.endsWith(PART)) {
                Files.delete(file);
                return;
            }
            Path block = file.resolveSibling(name.substring(0, name.length() - CLAIM.length()));
            BlockClaim claim = Files.exists(block) ? null : claim(block);
            if (claim != null) {
                claims.add(claim);
            }
        } catch (IOException e) {
            errors.onError("block archive " + file, e, false);
        }
    }

    /** The journal has what it says. */
    void forget(BlockClaim claim) {
        if (directory == null) {
            return;
        }
        try {
            Files.deleteIfExists(
                    directory.resolve(name(claim.block().height(), claim.block().hash()) + CLAIM));
        } catch (IOException e) {
            errors.onError("block archive " + directory, e, false);
        }
    }

    private @Nullable BlockClaim claim(Path block) throws IOException {
        Path file = block.resolveSibling(block.getFileName() + CLAIM);
        if (!Files.exists(file)) {
            return null;
        }
        try {
            return BlockClaim.parse(Files.readString(file));
        } catch (IllegalArgumentException e) {
            errors.onError("block archive " + file, e, false);
            return null;
        }
    }

    private static String name(int height, Hash256 hash) {
        return height + "-" + hash + ".block";
    }

    /**
     * A block found by an earlier start.
     *
     * @param claim null: what the books should know of it is not there
     */
    @SuppressWarnings("ArrayRecordComponent") // compared by hash
    record StoredBlock(
            int height,
            Hash256 hash,
            byte[] rawBlock,
            @Nullable BlockClaim claim) {}
}
