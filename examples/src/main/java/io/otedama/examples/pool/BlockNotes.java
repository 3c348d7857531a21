package io.otedama.examples.pool;

import io.otedama.Pool;
import io.otedama.block.BlockClaim;
import io.otedama.error.PoolException;
import io.otedama.examples.settings.DataDirectory;
import io.otedama.merged.AuxPowRules;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Blocks that a machine found in its last moment as leader, as it tells them to the one that leads now.
 *
 * <pre>
 *   of the pool's own chain   its claim
 *   of a merged chain         merged CHAINID, its claim in base 64: an older version must not take it for one of its own chain
 * </pre>
 */
public final class BlockNotes {
    private static final Pattern MERGED = Pattern.compile("merged ([0-9]{1,9}) (\\S+)");
    private static final Logger LOG = LoggerFactory.getLogger(BlockNotes.class);

    private BlockNotes() {}

    /** Of blocks that nodes or journal did not get. */
    public static List<String> left(Path data) {
        List<String> notes =
                read(DataDirectory.blocks(data), "*.claim", (name, bytes) -> new String(bytes, StandardCharsets.UTF_8));
        notes.addAll(read(DataDirectory.merged(data), "*-*.auxpow", BlockNotes::merged));
        return notes;
    }

    private static String merged(String name, byte[] proof) {
        byte[] claim = Arrays.copyOfRange(proof, AuxPowRules.length(proof, 0), proof.length);
        return "merged " + name.substring(0, name.indexOf('-')) + " "
                + Base64.getEncoder().encodeToString(claim);
    }

    /** One that cannot be read hides no other. */
    private static List<String> read(Path directory, String names, BiFunction<String, byte[], String> note) {
        List<String> notes = new ArrayList<>();
        if (!Files.isDirectory(directory)) {
            return notes;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, names)) {
            for (Path file : files) {
                try {
                    notes.add(note.apply(file.getFileName().toString(), Files.readAllBytes(file)));
                } catch (IOException | IllegalArgumentException e) {
                    LOG.debug("{} is gone, or the next pool here names it", file, e);
                }
            }
        } catch (IOException | DirectoryIteratorException e) {
            throw new PoolException(directory + " cannot be read: " + e.getMessage(), e);
        }
        return notes;
    }

    /** Completes when the journal has the block. */
    static CompletableFuture<?> recover(Pool pool, String note) {
        Matcher merged = MERGED.matcher(note);
        boolean isOwn = !merged.matches();
        BlockClaim claim = BlockClaim.parse(
                isOwn ? note : new String(Base64.getDecoder().decode(merged.group(2)), StandardCharsets.UTF_8));
        return pool.coins().stream()
                .skip(isOwn ? 0 : 1)
                .filter(coin -> isOwn
                        || coin.chain().rules().chainId().equals(OptionalInt.of(Integer.parseInt(merged.group(1)))))
                .findFirst()
                .<CompletableFuture<?>>map(coin -> coin.recover(claim))
                .orElseGet(() -> CompletableFuture.failedFuture(
                        new PoolException("the pool has not started, or does not mine that chain")));
    }
}
