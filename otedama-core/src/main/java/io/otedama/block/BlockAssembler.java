package io.otedama.block;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.TemplateTransaction;
import io.otedama.error.ErrorHandler;
import io.otedama.internal.Threads;
import io.otedama.job.Solution;
import io.otedama.job.WitnessCommitment;
import io.otedama.spi.FoundBlock;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Assembles and serialises blocks from solutions. For the newest job, everything after the header and coinbase is
 * serialised in advance. If the heap is temporarily full, serialisation is retried, so the block is delayed but not
 * lost.
 */
final class BlockAssembler {
    /** The maximum number of attempts; with their pauses they take at least ten seconds. */
    private static final int MAX_ATTEMPTS = 50;

    private static final long PAUSE_MS = 200;

    private final Function<FoundBlock, byte[]> serializer;
    private final ErrorHandler errors;
    private final AtomicReference<@Nullable Unsolved> ready = new AtomicReference<>();

    /** The serialised block of the newest job, with a placeholder for its header and coinbase. */
    @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
    private record Unsolved(List<TemplateTransaction> transactions, int frontBytes, byte[] block) {
        boolean isFor(@Nullable BlockTemplate template) {
            // Compare by identity, because comparing the lists would be slow.
            return template != null && template.transactions() == transactions;
        }
    }

    BlockAssembler(ErrorHandler errors) {
        this(FoundBlock::toBytes, errors);
    }

    /** @param serializer serialises a block */
    BlockAssembler(Function<FoundBlock, byte[]> serializer, ErrorHandler errors) {
        this.serializer = serializer;
        this.errors = errors;
    }

    /** Assembles the full block, or only the header and coinbase if the job has no template. */
    static FoundBlock assemble(Solution solution) {
        BlockTemplate template = solution.job().template();
        byte[] mweb = template == null ? null : template.mweb();
        return new FoundBlock(
                solution.job().height(),
                solution.blockHash(),
                solution.header(),
                solution.coinbase(),
                WitnessCommitment.isIn(solution.coinbase()),
                template == null ? List.of() : template.transactions(),
                mweb == null ? new byte[0] : mweb);
    }

    /**
     * Serialises everything after the header and coinbase of the next block in advance.
     *
     * @param unsolved a placeholder block of the same length as the real one
     */
    void prepare(FoundBlock unsolved, BlockTemplate template) {
        Unsolved existing = ready.get();
        if (existing == null || !existing.isFor(template)) {
            ready.set(new Unsolved(template.transactions(), unsolved.front().length, unsolved.toBytes()));
        }
    }

    /**
     * Serialises a block. If memory is short, reports that once and retries.
     *
     * @param template the block's template; null if it has no transactions
     * @throws OutOfMemoryError if memory stays short, or the thread is interrupted
     */
    byte[] serialize(FoundBlock block, @Nullable BlockTemplate template) {
        for (int attempt = 1; ; attempt++) {
            try {
                return serializeOnce(block, template);
            } catch (OutOfMemoryError e) {
                if (attempt == 1) {
                    errors.guard("serialising a found block (out of memory; retrying)", () -> {
                        throw e;
                    });
                }
                if (attempt == MAX_ATTEMPTS || !Threads.sleep(PAUSE_MS)) {
                    throw e;
                }
            }
        }
    }

    private byte[] serializeOnce(FoundBlock block, @Nullable BlockTemplate template) {
        // The buffer serves only one block, because the threads that submit or save it may still be reading it.
        Unsolved prepared = ready.getAndSet(null);
        byte[] front = block.front();
        if (prepared == null || !prepared.isFor(template) || prepared.frontBytes != front.length) {
            return serializer.apply(block);
        }
        System.arraycopy(front, 0, prepared.block, 0, front.length);
        return prepared.block;
    }
}
