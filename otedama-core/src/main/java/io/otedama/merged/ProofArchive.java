package io.otedama.merged;

import io.otedama.block.BlockClaim;
import io.otedama.block.ClaimReserve;
import io.otedama.chain.Hash256;
import io.otedama.error.ErrorHandler;
import io.otedama.internal.Threads;
import io.otedama.internal.WholeFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import org.jspecify.annotations.Nullable;

/**
 * Proofs on disk until daemon and books have their block: a pool that died in between takes them up again at its next start. Writes on
 * a thread of its own.
 *
 * <pre>
 *   merged/CHAINID-HASH.auxpow    proof | what the books have to know of the block, as text
 *   merged/reserve/               room for them when the disk is full
 * </pre>
 */
final class ProofArchive implements AutoCloseable {
    private static final int MAX_WAITING = 4096;
    private static final long CLOSE_WAIT_MS = 3_000;

    /** More than a proof with the largest coinbase has, and its claim. */
    private static final int RESERVED_BYTES = 32_768;

    private static final String SUFFIX = ".auxpow";

    private final @Nullable Path directory;
    private final ErrorHandler errors;
    private final ThreadPoolExecutor disk = Threads.pool("otedama-merged-archive", 1, MAX_WAITING);

    /**
     * @param directory made when it is missing; null: nothing is kept
     */
    ProofArchive(@Nullable Path directory, ErrorHandler errors) {
        this.directory = directory;
        this.errors = errors;
    }

    private interface Step {
        void run(Path place) throws IOException;
    }

    private void onDisk(Step step) {
        Path place = directory;
        if (place == null) {
            return;
        }
        try {
            disk.execute(() -> guarded(place, step));
        } catch (RejectedExecutionException e) {
            errors.onError("proofs in " + place, e, false);
        }
    }

    private void guarded(Path place, Step step) {
        try {
            step.run(place);
        } catch (IOException | RuntimeException | Error e) {
            errors.onError("proofs in " + place, e, false);
        }
    }

    /** Makes room for proofs, on a disk that may be full when a block is found. */
    void reserve() {
        onDisk(place -> ClaimReserve.fill(place, RESERVED_BYTES));
    }

    /** The answer completes when it survives kill and power loss, and never when it cannot be kept. */
    CompletableFuture<?> save(int chainId, BlockClaim claim, byte[] proof) {
        CompletableFuture<BlockClaim> saved = new CompletableFuture<>();
        onDisk(place -> {
            WholeFile.makeDirectory(place);
            ByteArrayOutputStream whole = new ByteArrayOutputStream();
            whole.writeBytes(proof);
            whole.writeBytes(claim.toText().getBytes(StandardCharsets.UTF_8));
            ClaimReserve.write(file(place, chainId, claim.block().hash()), whole.toByteArray());
            WholeFile.forceNames(place);
            saved.complete(claim);
        });
        return saved;
    }

    private static Path file(Path place, int chainId, Hash256 block) {
        return place.resolve(chainId + "-" + block + SUFFIX);
    }

    /** Daemon and books have it. */
    void settle(int chainId, Hash256 block) {
        if (!disk.isShutdown()) { // else the next start finds out that there is nothing to do
            onDisk(place -> {
                Files.deleteIfExists(file(place, chainId, block));
                ClaimReserve.fill(place, RESERVED_BYTES);
            });
        }
    }

    /** What an earlier start could not finish. */
    Map<BlockClaim, byte[]> pending(int chainId) {
        Map<BlockClaim, byte[]> proofs = new LinkedHashMap<>();
        Path place = directory;
        if (place == null || !Files.isDirectory(place)) {
            return proofs;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(place, chainId + "-*" + SUFFIX)) {
            for (Path file : files) {
                read(file, proofs);
            }
        } catch (IOException e) {
            errors.onError("proofs in " + place, e, false);
        }
        return proofs;
    }

    /** One that is damaged does not hide the others. */
    private void read(Path file, Map<BlockClaim, byte[]> proofs) {
        try {
            byte[] whole = Files.readAllBytes(file);
            int end = AuxPowRules.length(whole, 0);
            String claim = new String(whole, end, whole.length - end, StandardCharsets.UTF_8);
            proofs.put(BlockClaim.parse(claim), Arrays.copyOf(whole, end));
        } catch (IOException | IllegalArgumentException e) {
            errors.onError("proof " + file, e, false);
        }
    }

    /** Lets what is under way be written. */
    @Override
    public void close() {
        Threads.finish(disk, CLOSE_WAIT_MS);
    }
}
