package io.otedama.stratum.v2;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.RawTransaction;
import io.otedama.chain.Sha256d;
import io.otedama.chain.TemplateTransaction;
import io.otedama.job.CustomWorkException;
import io.otedama.job.DeclaredCoinbase;
import io.otedama.job.DeclaredJob;
import io.otedama.memory.Lease;
import io.otedama.stratum.v2.message.DeclarationMessages.DeclareMiningJob;
import io.otedama.stratum.v2.message.ErrorCodes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of one pending {@code DeclareMiningJob} request. The event loop and the {@link DeclarationWorkers} pass it
 * back and forth, and never use it at the same time.
 *
 * <p>It starts in {@code READING} and moves to {@code MISSING} while the miner is asked for transactions that the pool
 * lacks, then back again. Once all transactions are known it is {@code COMPLETE}, and waits for the chain tip or the
 * node's validation before the response is sent.
 */
final class Declaration {
    /** The number of minimum-size transactions that fill a block. */
    static final int MAX_TRANSACTIONS = 16_666;

    // The approximate memory of a declared ID, and of a transaction without its data.
    private static final int ID_BYTES = 80;
    private static final int TRANSACTION_BYTES = 200;

    final Lease memory;
    final long requestId;
    private final DeclareMiningJob request;
    private final List<Hash256> wtxids;
    private final @Nullable TemplateTransaction[] found;

    /** The positions of the transactions to request from the miner. Written by the worker thread. */
    int[] missing = {};

    /** The total size of the transactions that the pool has only from this miner. Written by the worker thread. */
    long providedBytes;

    private int providedCount;

    /** The current state. Event loop only. */
    State state = State.READING;

    /** When the current wait started. Event loop only. */
    long sinceNs;

    /** The complete job, once all transactions are known. Event loop only. */
    @Nullable
    DeclaredJob job;

    /** Whether validation by the node has been requested. Event loop only. */
    boolean validationRequested;

    /** Whether its fees are too high to accept unless the node verifies them. Event loop only. */
    boolean requiresValidation;

    /** Set once the response has been sent, so that the worker threads can skip remaining work. */
    volatile boolean responded;

    enum State {
        READING,
        MISSING,
        COMPLETE
    }

    /** Thrown when a declared job is rejected. */
    static final class RejectedException extends Exception {
        private static final long serialVersionUID = 1L;
        final String code;

        RejectedException(String code, String details) {
            super(details);
            this.code = code;
        }
    }

    Declaration(DeclareMiningJob request, long nowNs, Lease memory) {
        this.memory = memory;
        requestId = request.requestId();
        this.request = request;
        wtxids = request.wtxidList();
        found = new @Nullable TemplateTransaction[wtxids.size()];
        sinceNs = nowNs;
    }

    /** Reserves the memory for this declaration and the transactions that have just arrived. Returns false if there is none. */
    boolean reserve(List<byte[]> arrived) {
        return memory.request(jobBytes()
                + request.excessData().length
                + (long) ID_BYTES * wtxids.size()
                + arrived.stream()
                        .mapToLong(data -> TRANSACTION_BYTES + data.length)
                        .sum());
    }

    /** Returns the memory that its job needs beyond the pool's own template. */
    long jobBytes() {
        return providedBytes
                + (long) TRANSACTION_BYTES * providedCount
                + (long) Integer.BYTES * found.length
                + request.coinbaseTxPrefix().length
                + request.coinbaseTxSuffix().length;
    }

    /**
     * Looks up the declared transactions. Runs on a worker thread.
     *
     * @param template the template of the pool's node
     * @param previousJob the miner's previous job
     * @return the complete job, or null if transactions are missing
     */
    @Nullable
    DeclaredJob resolveTransactions(@Nullable BlockTemplate template, @Nullable DeclaredJob previousJob)
            throws RejectedException {
        if (wtxids.size() > MAX_TRANSACTIONS) {
            throw new RejectedException(ErrorCodes.INVALID_JOB, "more transactions than fit a block");
        }
        DeclaredCoinbase coinbase = coinbase();
        // Prefer the template's copies, so that each is stored once however many miners declare it.
        Map<Hash256, TemplateTransaction> proposed =
                byWtxid(template == null || wtxids.isEmpty() ? List.of() : template.transactions());
        Map<Hash256, TemplateTransaction> declared =
                byWtxid(previousJob == null ? List.of() : previousJob.transactions());
        for (int i = 0; i < found.length; i++) {
            TemplateTransaction transaction = proposed.get(wtxids.get(i));
            if (transaction == null) {
                transaction = declared.get(wtxids.get(i));
                // Count it again, because this job may outlive the previous one.
                providedBytes += transaction == null ? 0 : transaction.data().length;
                providedCount += transaction == null ? 0 : 1;
            }
            found[i] = transaction;
        }
        missing = IntStream.range(0, found.length).filter(i -> found[i] == null).toArray();
        return missing.length == 0 ? buildJob(coinbase) : null;
    }

    private static Map<Hash256, TemplateTransaction> byWtxid(List<TemplateTransaction> transactions) {
        Map<Hash256, TemplateTransaction> index = new HashMap<>();
        transactions.forEach(transaction -> index.put(transaction.wtxid(), transaction));
        return index;
    }

    /** Adds the missing transactions that the miner has provided. Runs on a worker thread. */
    DeclaredJob provide(List<byte[]> transactions) throws RejectedException {
        Sha256d sha = new Sha256d();
        for (int i = 0; i < missing.length; i++) {
            int position = missing[i];
            if (i >= transactions.size()) {
                throw new RejectedException(
                        ErrorCodes.MISSING_TXS,
                        (missing.length - i) + " of " + missing.length + " missing transactions were not provided");
            }
            byte[] data = transactions.get(i);
            TemplateTransaction transaction = read(data, position, sha);
            if (!transaction.wtxid().equals(wtxids.get(position))) {
                throw new RejectedException(
                        ErrorCodes.MISSING_TXS,
                        "transaction " + position + " was declared as " + wtxids.get(position) + " but provided as "
                                + transaction.wtxid());
            }
            found[position] = transaction;
            providedBytes += data.length;
            providedCount++;
        }
        return buildJob(coinbase());
    }

    private static TemplateTransaction read(byte[] data, int position, Sha256d sha) throws RejectedException {
        try {
            return RawTransaction.ofTemplate(data, sha);
        } catch (IllegalArgumentException e) {
            throw new RejectedException(
                    ErrorCodes.MISSING_TXS, "transaction " + position + " is malformed: " + e.getMessage());
        }
    }

    private DeclaredCoinbase coinbase() throws RejectedException {
        try {
            return DeclaredCoinbase.read(request.coinbaseTxPrefix(), request.coinbaseTxSuffix());
        } catch (CustomWorkException e) {
            throw new RejectedException(
                    e.errorCode(), "the coinbase prefix and suffix do not form a valid transaction");
        }
    }

    private DeclaredJob buildJob(DeclaredCoinbase coinbase) {
        List<TemplateTransaction> all =
                Stream.of(found).map(Objects::requireNonNull).toList();
        return new DeclaredJob((int) request.version(), coinbase, all);
    }
}
