package io.otedama.block;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.error.ErrorHandler;
import io.otedama.health.HealthCode;
import io.otedama.internal.Directories;
import io.otedama.internal.Log;
import io.otedama.internal.WholeFile;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.FoundBlock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Saves one chain's found blocks on disk, so that they survive a crash while every node is down. Use only on the disk
 * thread, except for the constructor and the health methods.
 *
 * <p>The archive directory contains:
 *
 * <ul>
 *   <li>{@code HEIGHT-HASH.block}: a block that has not yet reached both the nodes and the journal. The next start
 *       resubmits it.
 *   <li>{@code HEIGHT-HASH.block.claim}: the data needed to journal that block ({@link BlockClaim}).
 *   <li>{@code HEIGHT-HASH.block.done}: a block that is journaled, and that one node accepted or all nodes rejected.
 *       Only the newest of these files are kept.
 *   <li>{@code reserve/}: preallocated files for use when the disk is full.
 * </ul>
 *
 * <p>Each file is written under a temporary name, fsynced and renamed, so it is never seen incomplete.
 */
final class BlockArchive {
    /** The maximum number of blocks resumed from a previous run; more are never in flight at once. */
    static final int MAX_PENDING = 1024;

    /** The number of finished blocks whose files are kept. */
    static final int MAX_DONE_FILES = 64;

    private static final Pattern PENDING_NAME = Pattern.compile("([0-9]{1,10})-([0-9a-f]{64})\\.block");
    private static final Pattern DONE_NAME = Pattern.compile("([0-9]{1,9})-[0-9a-f]{64}\\.block\\.done");
    private static final String NAME = "block archive";
    private static final String PROBE = "probe";
    private static final String DONE = ".done";
    private static final String CLAIM = ".claim";
    private static final String PART = WholeFile.PART;
    private static final Log LOG = Log.of(BlockArchive.class);

    private final @Nullable Path directory;
    private final Content content;
    private final ErrorHandler errors;

    /** The error message for each file that cannot be read. */
    private final Map<Path, String> unreadable = new ConcurrentHashMap<>();

    private volatile @Nullable String writeError;

    /** What the archive stores: full blocks, or AuxPoW proofs for a merge-mined chain. */
    enum Content {
        /** Blocks are megabytes each, so the journal's small record gets a head start of several fsync times. */
        BLOCKS(5, ClaimReserve.FILES, 8_192),

        /** Proofs fit into the reserved files, even with the largest coinbase. */
        PROOFS(0, ClaimReserve.MAX_FILES, 32_768);

        private final long journalHeadStartMs;
        private final int reservedFiles;

        /** The size of each reserved file; larger than a claim without its payees. */
        private final int reservedBytes;

        Content(long journalHeadStartMs, int reservedFiles, int reservedBytes) {
            this.journalHeadStartMs = journalHeadStartMs;
            this.reservedFiles = reservedFiles;
            this.reservedBytes = reservedBytes;
        }
    }

    /** @param directory the archive directory, or null to save nothing */
    BlockArchive(@Nullable Path directory, Content content, ErrorHandler errors) {
        this.directory = directory;
        this.content = content;
        this.errors = errors;
    }

    /** Returns whether blocks are saved at all. */
    boolean isEnabled() {
        return directory != null;
    }

    /** Returns the head start that the journal gets before a block is saved. */
    long journalHeadStartNs() {
        return TimeUnit.MILLISECONDS.toNanos(content.journalHeadStartMs);
    }

    private interface Change {
        void applyTo(Path directory) throws IOException;
    }

    /**
     * Applies a change to the directory and returns whether it succeeded. A disk error is reported, but never stops the
     * submission.
     */
    private boolean tryChange(Change change) {
        if (directory == null) {
            return false;
        }
        try {
            change.applyTo(directory);
            return true;
        } catch (IOException e) {
            writeError = directory + " cannot be written: " + e;
            errors.onError(NAME + " " + directory, e, false);
            return false;
        }
    }

    void reportUnreadable(Path file, Exception e) {
        unreadable.put(file, file + " cannot be read: " + e);
        errors.onError(NAME + " " + file, e, false);
    }

    /**
     * Saves a block.
     *
     * @param rawBlock null to save only the claim
     * @return true if it now survives a kill or power loss
     */
    boolean save(BlockClaim claim, byte @Nullable [] rawBlock) {
        String name = name(claim.block().height(), claim.block().hash());
        return tryChange(dir -> {
            WholeFile.makeDirectory(dir);
            if (saveClaim(dir.resolve(name + CLAIM), claim)) {
                // Make the claim durable now, because there may be no room for the block.
                WholeFile.fsyncDirectory(dir);
            }
            if (rawBlock != null && content == Content.PROOFS) {
                ClaimReserve.write(dir.resolve(name), rawBlock);
            } else if (rawBlock != null) {
                WholeFile.write(dir.resolve(name), rawBlock);
            }
            WholeFile.fsyncDirectory(dir);
        });
    }

    /**
     * Saves a claim and returns whether the disk is full. In that case a claim with many payees may not fit the
     * reserved space, and is saved without them.
     */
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

    /** Preallocates space for claims, because the disk may be full when a block is found. */
    void reserve() {
        tryChange(this::fillReserve);
    }

    private void fillReserve(Path dir) throws IOException {
        ClaimReserve.fill(dir, content.reservedFiles, content.reservedBytes);
    }

    /**
     * Marks a block as done, so that the next start skips it, unless its claim was unreadable and thus never journaled.
     */
    void markDone(int height, Hash256 hash) {
        String name = name(height, hash);
        tryChange(dir -> {
            if (Files.exists(dir.resolve(name)) && !unreadable.containsKey(dir.resolve(name + CLAIM))) {
                Files.move(dir.resolve(name), dir.resolve(name + DONE), StandardCopyOption.ATOMIC_MOVE);
                Files.deleteIfExists(dir.resolve(name + CLAIM));
                deleteOldest(dir);
                fillReserve(dir);
            }
        });
    }

    private static void deleteOldest(Path directory) throws IOException {
        List<Path> done = Directories.list(directory, "*.block" + DONE);
        done.removeIf(file -> height(file) < 0);
        done.sort(Comparator.comparingInt(BlockArchive::height));
        for (Path file : done.subList(0, Math.max(0, done.size() - MAX_DONE_FILES))) {
            Files.deleteIfExists(file);
        }
    }

    /** Returns the height in a file's name, or -1 for a file that the archive did not write. */
    private static int height(Path file) {
        Matcher name = DONE_NAME.matcher(file.getFileName().toString());
        return name.matches() ? Integer.parseInt(name.group(1)) : -1;
    }

    /** Returns the blocks that a previous run could not deliver, oldest first. */
    List<StoredBlock> pending() {
        List<StoredBlock> blocks = new ArrayList<>();
        for (Path file : list("*.block")) {
            Matcher name = PENDING_NAME.matcher(file.getFileName().toString());
            if (name.matches() && blocks.size() < MAX_PENDING) {
                read(file, name, blocks);
            }
        }
        blocks.sort(Comparator.comparingInt(StoredBlock::height));
        return blocks;
    }

    private List<Path> list(String glob) {
        if (directory != null) {
            try {
                return Directories.list(directory, glob);
            } catch (IOException e) {
                reportUnreadable(directory, e);
            }
        }
        return List.of();
    }

    /** Returns the pending blocks that are complete and can be relayed to peer pools. */
    List<FoundBlock> pendingComplete() {
        List<FoundBlock> blocks = new ArrayList<>();
        for (StoredBlock stored : pending()) {
            try {
                FoundBlock block =
                        FoundBlock.parse(stored.height(), stored.hash(), stored.rawBlock(), BlockHeader.BYTES);
                if (block.isWhole()) {
                    blocks.add(block);
                }
            } catch (IllegalArgumentException e) {
                LOG.warn(
                        "Block {} from a previous run cannot be relayed to peer pools: {}",
                        stored.hash(),
                        e.getMessage());
            }
        }
        return blocks;
    }

    /** Reads one block. A file that cannot be read is reported and does not hide the others. */
    private void read(Path file, Matcher name, List<StoredBlock> blocks) {
        try {
            blocks.add(new StoredBlock(
                    Integer.parseInt(name.group(1)),
                    Hash256.ofDisplay(name.group(2)),
                    Files.readAllBytes(file),
                    readClaim(file)));
        } catch (IOException | NumberFormatException e) {
            reportUnreadable(file, e);
        }
    }

    /**
     * Returns the claims that have no block file, because the process died between writing the two files or during
     * cleanup. The block may still be in the chain. Also deletes partially written files.
     */
    List<BlockClaim> claimsWithoutBlock() {
        List<BlockClaim> claims = new ArrayList<>();
        list("*{" + CLAIM + "," + PART + "}").forEach(file -> readIfWithoutBlock(file, claims));
        return claims;
    }

    private void readIfWithoutBlock(Path file, List<BlockClaim> claims) {
        String name = file.getFileName().toString();
        try {
            if (name.endsWith(PART)) {
                Files.delete(file);
                return;
            }
            Path block = file.resolveSibling(name.substring(0, name.length() - CLAIM.length()));
            BlockClaim claim = Files.exists(block) ? null : readClaim(block);
            if (claim != null) {
                claims.add(claim);
            }
        } catch (IOException e) {
            reportUnreadable(file, e);
        }
    }

    /** Deletes a claim once it has been journaled. */
    void deleteClaim(BlockClaim claim) {
        tryChange(dir -> Files.deleteIfExists(
                dir.resolve(name(claim.block().height(), claim.block().hash()) + CLAIM)));
    }

    /** Returns the archive's problem, or null if there is none. */
    @Nullable
    ComponentHealth health() {
        String error = writeError;
        if (error != null) {
            return ComponentHealth.degraded(NAME, error)
                    .dueTo(
                            HealthCode.BLOCK_ARCHIVE_UNWRITABLE,
                            "Free space in the data directory, and make all of it writable for the pool.");
        }
        return unreadable.values().stream()
                .findFirst()
                .map(file -> ComponentHealth.degraded(NAME, file)
                        .dueTo(
                                HealthCode.BLOCK_FILE_UNREADABLE,
                                "Repair the file and restart, or move it away if the ledger already has that block."))
                .orElse(null);
    }

    /** Clears problems that have been fixed, since the next block may be months away. */
    void recheck() {
        unreadable.keySet().removeIf(Files::notExists);
        if (directory != null && writeError != null) {
            try {
                fillReserve(directory);
                WholeFile.write(directory.resolve(PROBE), new byte[content.reservedBytes]);
                Files.delete(directory.resolve(PROBE));
                writeError = null;
            } catch (IOException e) {
                LOG.debug("Block archive {} is still not writable", directory, e);
            }
        }
    }

    /** Reads a block's claim. Returns null if it is missing or unreadable, so that the block is still submitted. */
    private @Nullable BlockClaim readClaim(Path block) {
        Path file = block.resolveSibling(block.getFileName() + CLAIM);
        if (!Files.exists(file)) {
            return null;
        }
        try {
            return BlockClaim.parse(Files.readString(file));
        } catch (IOException | IllegalArgumentException e) {
            reportUnreadable(file, e);
            return null;
        }
    }

    private static String name(int height, Hash256 hash) {
        return height + "-" + hash + ".block";
    }

    /**
     * A block saved by a previous run.
     *
     * @param claim the data needed to journal it; null if that file is missing or unreadable
     */
    @SuppressWarnings("ArrayRecordComponent") // Blocks are compared by hash.
    record StoredBlock(
            int height,
            Hash256 hash,
            byte[] rawBlock,
            @Nullable BlockClaim claim) {}
}
