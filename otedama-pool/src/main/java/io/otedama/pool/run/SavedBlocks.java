package io.otedama.pool.run;

import io.otedama.block.BlockSubmission;
import io.otedama.chain.Hash256;
import io.otedama.error.ErrorHandler;
import io.otedama.error.PoolException;
import io.otedama.internal.Log;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.security.RepeatLog;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.CoinNode;
import java.nio.file.Path;
import java.util.Map;

/**
 * Submits the blocks that this node found as the leader while its daemon was down. The next leader credits them, but only this host
 * has their bytes. Not thread-safe.
 */
final class SavedBlocks {
    /** A block has lost its race long before that, and the next pool on this host submits it again. */
    private static final int MAX_ATTEMPTS = 40;

    private static final Log LOG = Log.of(SavedBlocks.class);

    private final PoolSettings settings;
    private final Path directory;
    private final RepeatLog repeats = new RepeatLog(LOG);
    private final ErrorHandler errors = (where, error, fatal) ->
            repeats.warn(where, "Cannot submit a saved block: " + where + ": " + error.getMessage());
    private int attemptsLeft = MAX_ATTEMPTS;

    SavedBlocks(PoolSettings settings, Path directory) {
        this.settings = settings;
        this.directory = directory;
    }

    /** Call this whenever a daemon works. */
    void submit() {
        if (attemptsLeft > 0 && !settings.isWithoutNodes()) {
            Map<Hash256, byte[]> blocks = BlockSubmission.rawBlocksLeftIn(directory, errors);
            attemptsLeft = blocks.isEmpty() || submit(blocks) ? 0 : attemptsLeft - 1;
        }
    }

    /** Returns whether a daemon has judged each block. */
    private boolean submit(Map<Hash256, byte[]> blocks) {
        try (CoinNode node = settings.coin().openNode(settings.engine(), settings.upstreams(), errors)) {
            var unused = node.network();
            blocks.entrySet()
                    .removeIf(block -> node.submitters().stream()
                            .anyMatch(daemon -> submit(daemon, block.getKey(), block.getValue())));
        } catch (PoolException e) {
            errors.onError("nodes", e, false);
        }
        return blocks.isEmpty();
    }

    private boolean submit(BlockSubmitter daemon, Hash256 hash, byte[] block) {
        try {
            var result = daemon.submit(block, hash);
            LOG.info("Submitted block {}, which this node found as the leader, to {}: {}", hash, daemon.name(), result);
            return true;
        } catch (PoolException e) {
            errors.onError(daemon.name(), e, false);
            return false;
        }
    }
}
