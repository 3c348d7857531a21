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
    /** With their pauses at least ten seconds. */
    private static final int TRIES = 50;

    private static final long PAUSE_MS = 200;

    private final Function<FoundBlock, byte[]> format;
    private final ErrorHandler errors;
    private final AtomicReference<@Nullable Unsolved> ready = new AtomicReference<>();

    /** The serialised block of the newest job, with a placeholder for its header and coinbase. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Unsolved(List<TemplateTransaction> transactions, int frontBytes, byte[] block) {
        boolean isOf(@Nullable BlockTemplate template) {
            return template != null
                    && template.transactions() == transactions; // equal lists would take long to compare
        }
    }

    BlockAssembler(ErrorHandler errors) {
        this(FoundBlock::toBytes, errors);
    }

    /**
     * @param format makes the bytes
     */
    BlockAssembler(Function<FoundBlock, byte[]> format, ErrorHandler errors) {
        this.format = format;
        this.errors = errors;
    }

    /** The whole block, or only header and coinbase when the job has no template. */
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
     * Makes all but the beginning of the next block.
     *
     * @param unsolved as long as that will be
     */
    void prepare(FoundBlock unsolved, BlockTemplate template) {
        Unsolved known = ready.get();
        if (known == null || !known.isOf(template)) {
            ready.set(new Unsolved(template.transactions(), unsolved.front().length, unsolved.toBytes()));
        }
    }

    /**
     * Waits while there is too little memory; tells it once.
     *
     * @param template of the block; null: it has no transactions
     * @throws OutOfMemoryError when that does not end, or the thread is interrupted
     */
    byte[] of(FoundBlock block, @Nullable BlockTemplate template) {
        for (int tries = 1; ; tries++) {
            try {
                return made(block, template);
            } catch (OutOfMemoryError e) {
                if (tries == 1) {
                    errors.guard("serialising a found block (out of memory; retrying)", () -> {
                        throw e;
                    });
                }
                if (tries == TRIES || !Threads.sleep(PAUSE_MS)) {
                    throw e;
                }
            }
        }
    }

    private byte[] made(FoundBlock block, @Nullable BlockTemplate template) {
        Unsolved prepared = ready.getAndSet(null); // for one block: whoever submits or saves it may still read it
        byte[] front = block.front();
        if (prepared == null || !prepared.isOf(template) || prepared.frontBytes != front.length) {
            return format.apply(block);
        }
        System.arraycopy(front, 0, prepared.block, 0, front.length);
        return prepared.block;
    }
}
