package io.otedama.block;

import io.otedama.annotation.Internal;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hex;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.internal.Timeouts;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.CoinbaseSplitSource.CoinbaseSplit;
import io.otedama.spi.CoinbaseSplitSource.Output;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * Checks each type of output script with a node before a coinbase first pays it, because one forbidden output would
 * invalidate every block. The check is a block proposal (BIP 23) with one such output. Results are kept until restart.
 *
 * <p>Two scripts have the same type if their length and first two bytes are equal. If the node accepts the proposal,
 * coinbases may pay that type from then on. If it rejects the proposal, that is logged and no coinbase pays that type.
 * If there is no result, the check is repeated for the next job.
 */
@Internal
public final class ScriptForms {
    /**
     * How long a job waits for the result. After that, accounts with this script type are credited instead of being
     * paid in that job's coinbase.
     */
    private static final long WAIT_MS = 500;

    private static final Log LOG = Log.of(ScriptForms.class);

    private final List<BlockSubmitter> nodes;
    private final byte[] poolScript;
    private final long waitMs;
    private final ThreadFactory threads = Threads.expendables("otedama-proposals");
    private final Map<Integer, CompletableFuture<Verdict>> verdicts = new HashMap<>();
    private volatile @Nullable BlockTemplate template;

    /**
     * @param nodes the nodes to query; the first response decides
     * @param poolScript the pool's output script, which every coinbase pays
     */
    public ScriptForms(List<BlockSubmitter> nodes, byte[] poolScript) {
        this(nodes, poolScript, WAIT_MS);
    }

    ScriptForms(List<BlockSubmitter> nodes, byte[] poolScript, long waitMs) {
        this.waitMs = waitMs;
        this.nodes = List.copyOf(nodes);
        this.poolScript = poolScript.clone();
    }

    private enum Verdict {
        TAKEN,
        REFUSED,
        UNKNOWN
    }

    /** Sets the template from which proposals are built. Thread-safe. */
    public void onTemplate(BlockTemplate newest) {
        template = newest;
    }

    /** Returns whether coinbases may pay this type of script. Call only on the job thread. */
    public boolean isPayable(byte[] script) {
        if (script.length < 2) {
            return false; // A script this short cannot require a key.
        }
        int scriptType = script.length << Short.SIZE | (script[0] & 0xff) << Byte.SIZE | (script[1] & 0xff);
        CompletableFuture<Verdict> pending = verdicts.computeIfAbsent(scriptType, f -> checkAsync(script));
        Verdict verdict = Timeouts.orElse(pending, waitMs, Verdict.UNKNOWN).join();
        if (verdict == Verdict.UNKNOWN && pending.isDone()) {
            verdicts.remove(scriptType);
        }
        return verdict == Verdict.TAKEN;
    }

    private CompletableFuture<Verdict> checkAsync(byte[] script) {
        return CompletableFuture.supplyAsync(
                () -> check(script), task -> threads.newThread(task).start());
    }

    private Verdict check(byte[] script) {
        BlockTemplate current = template;
        if (current == null) {
            return Verdict.UNKNOWN;
        }
        try {
            Optional<String> rejection = ProposedBlocks.refusalOf(nodes, buildProposal(current, script));
            if (rejection.isEmpty()) {
                return Verdict.TAKEN;
            }
            if (ProposedBlocks.refusalOf(nodes, buildProposal(current, poolScript))
                    .isPresent()) {
                return Verdict.UNKNOWN; // The script is not the cause; the tip may have changed.
            }
            LOG.warn(
                    "The node rejects blocks whose coinbase pays a script like {}: {}. Such accounts are "
                            + "credited to their balance instead of being paid in the coinbase",
                    Hex.encode(script),
                    rejection.get());
            return Verdict.REFUSED;
        } catch (RuntimeException | Error e) {
            LOG.info(
                    "Could not check with any node whether a coinbase may pay script {}: {}",
                    Hex.encode(script),
                    e.toString());
            return Verdict.UNKNOWN;
        }
    }

    private byte[] buildProposal(BlockTemplate template, byte[] script) {
        return BlockProposal.of(template, poolScript, new CoinbaseSplit(0, List.of(new Output(script, 1))));
    }
}
