package io.otedama.pool.run;

import io.otedama.Pool;
import io.otedama.PoolCoin;
import io.otedama.block.BlockClaim;
import io.otedama.error.PoolException;
import io.otedama.internal.BoundedFile;
import io.otedama.internal.Directories;
import io.otedama.internal.Log;
import io.otedama.merged.AuxPowRules;
import io.otedama.pool.settings.DataDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Passes block claims from a former cluster leader to the current one, so that a block found just before a failover is
 * still credited to miners. A block claim is the saved evidence that the pool found a block.
 *
 * <p>Each claim is sent as one text message. For a block of the primary chain, the message is the claim itself. For a
 * block of a merge-mined chain, it is the word {@code merged}, the chain ID and the claim in Base64, so that an older
 * version cannot mistake it for a block of the primary chain.
 */
public final class BlockNotes {
    private static final String CLAIM_GLOB = "*.claim";
    private static final Pattern MERGED = Pattern.compile("merged ([0-9]{1,9}) (\\S+)");
    private static final Log LOG = Log.of(BlockNotes.class);

    private BlockNotes() {}

    /**
     * Returns one message for each claim that is still on disk because its block did not reach the coin's nodes or the
     * journal.
     */
    public static List<String> pending(Path data) {
        List<String> notes = new ArrayList<>();
        for (Path file : list(DataDirectory.BLOCKS.in(data), CLAIM_GLOB)) {
            add(notes, file, claim -> new String(claim, StandardCharsets.UTF_8));
        }
        for (Path file : list(DataDirectory.MERGED.in(data), "[0-9]*")) {
            String chainId = file.getFileName().toString().split("-", 2)[0];
            list(file, CLAIM_GLOB).forEach(claimFile -> add(notes, claimFile, claim -> merged(chainId, claim)));
            // Older versions stored the claim after its AuxPoW proof in the same file.
            if (file.toString().endsWith(".auxpow")) {
                add(
                        notes,
                        file,
                        proofAndClaim -> merged(
                                chainId,
                                Arrays.copyOfRange(
                                        proofAndClaim, AuxPowRules.length(proofAndClaim, 0), proofAndClaim.length)));
            }
        }
        return notes;
    }

    private static String merged(String chainId, byte[] claim) {
        return "merged " + chainId + " " + Base64.getEncoder().encodeToString(claim);
    }

    /** Adds the message for one claim file. An unreadable file is skipped, so that it does not hold back the others. */
    private static void add(List<String> notes, Path file, Function<byte[], String> toNote) {
        try {
            notes.add(toNote.apply(BoundedFile.read(file, BoundedFile.MIB)));
        } catch (IOException | IllegalArgumentException e) {
            LOG.debug("Cannot read block claim {}; if it still exists, the next pool on this host reports it", file, e);
        }
    }

    private static List<Path> list(Path directory, String glob) {
        try {
            return Directories.list(directory, glob);
        } catch (IOException e) {
            throw new PoolException(directory + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Recovers the block in a message. The future completes when the block is in the journal. */
    static CompletableFuture<?> recover(Pool pool, String note) {
        // For compatibility with released versions, a block of the primary chain is sent as the bare claim.
        Matcher merged = MERGED.matcher(note);
        if (!merged.matches()) {
            return recover(pool.coins().stream(), note);
        }
        OptionalInt chainId = OptionalInt.of(Integer.parseInt(merged.group(1)));
        return recover(
                pool.coins().stream()
                        .skip(1)
                        .filter(coin -> coin.chain().rules().chainId().equals(chainId)),
                new String(Base64.getDecoder().decode(merged.group(2)), StandardCharsets.UTF_8));
    }

    private static CompletableFuture<?> recover(Stream<PoolCoin> candidates, String claim) {
        return candidates
                .findFirst()
                .<CompletableFuture<?>>map(coin -> coin.recover(BlockClaim.parse(claim)))
                .orElseGet(() -> CompletableFuture.failedFuture(new PoolException(
                        "Cannot recover the block: the pool has not started, or does not mine its chain")));
    }
}
