package io.otedama.coin;

import static io.otedama.operation.Operation.LEDGER_CORRECT;
import static io.otedama.operation.Operation.LEDGER_VERIFY;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.CoinbaseClaims.Payment;
import io.otedama.accounting.LateWeighing;
import io.otedama.block.BlockClaim;
import io.otedama.block.BlockClaim.Finding;
import io.otedama.block.BlockClaim.Payee;
import io.otedama.block.BlockListener.TrackedBlock;
import io.otedama.chain.Hash256;
import io.otedama.error.PoolException;
import io.otedama.health.HealthCode;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.payout.PayoutBook.DirectPayment;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.PoolClock;
import io.otedama.spi.SplitRecord;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Records blocks that an earlier run of the pool or another cluster node found but could not journal. Each reward is
 * divided as it would have been when the block was found. Thread-safe; blocks are processed one at a time on a
 * dedicated thread.
 *
 * <p>For each such block it journals the finder (a WORKER record) and replays the ledger up to the moment at which the
 * block was found. It then journals whom the coinbase pays (SPLIT), the accounts' proportions of the reward (WEIGHING),
 * and finally the block with the time at which it was found (BLOCK).
 */
final class LateBlocks implements AutoCloseable {
    private static final String NAME = "late blocks";
    private static final long RETRY_MS = 5_000;
    private static final long CLOSE_WAIT_MS = 3_000;
    private static final Log LOG = Log.of(LateBlocks.class);

    private final CoinContext context;
    private final BooksGate gate;
    private final PoolClock clock;
    private final UncreditedBlocks uncredited;
    private final BiFunction<TrackedBlock, Long, CompletableFuture<?>> onFound;
    private final ScheduledExecutorService scheduler = Threads.scheduler("otedama-late-blocks");
    private final Map<Hash256, CompletableFuture<Object>> inProgress = new ConcurrentHashMap<>();
    private final Map<Hash256, ComponentHealth> problems = new ConcurrentHashMap<>();
    private volatile boolean closed;

    /** @param onFound records a block with the time at which it was found */
    LateBlocks(CoinContext context, BiFunction<TrackedBlock, Long, CompletableFuture<?>> onFound) {
        this.context = context;
        this.gate = context.gate();
        this.clock = context.clock();
        this.onFound = onFound;
        this.uncredited = new UncreditedBlocks(context, "late");
    }

    /** See {@link UncreditedBlocks#read}. */
    void read(Accounting ledger) {
        uncredited.read(ledger);
    }

    /**
     * Records a late block. The result completes when the block is journaled. The same claim may be passed again in the
     * meantime.
     */
    CompletableFuture<?> recover(BlockClaim claim) {
        CompletableFuture<Object> journaled = new CompletableFuture<>();
        CompletableFuture<Object> existing =
                inProgress.putIfAbsent(claim.block().hash(), journaled);
        if (existing != null) {
            return existing.isCompletedExceptionally() && !closed
                    ? checkRecorded(claim.block().hash())
                    : existing;
        }
        CompletableFuture<Object> done = new CompletableFuture<>();
        try {
            Future<?> attempts = scheduler.scheduleWithFixedDelay(
                    () -> attempt(claim, done, journaled), 0, RETRY_MS, TimeUnit.MILLISECONDS);
            var unused = done.thenRun(() -> attempts.cancel(false));
        } catch (RejectedExecutionException e) {
            journaled.completeExceptionally(new PoolException("the pool has closed", e));
        }
        return journaled;
    }

    /** Returns whether the block was passed to this instance during the current run; it may not be journaled yet. */
    boolean isRecovering(Hash256 hash) {
        return inProgress.containsKey(hash);
    }

    /**
     * Checks whether the ledger has a block whose record the journal rejected earlier. The pipeline retries such a
     * record.
     */
    private CompletableFuture<?> checkRecorded(Hash256 hash) {
        Runnable check = () -> {
            if (!gate.ask(accounting -> accounting.blocks().find(hash) != null)) {
                throw new PoolException("the journal has not accepted block " + hash + " yet");
            }
        };
        return CompletableFuture.runAsync(check, scheduler);
    }

    /**
     * @param done completed when nothing needs to be retried here; if the journal rejects the block's own record, the
     *     pipeline retries that
     */
    private void attempt(BlockClaim claim, CompletableFuture<Object> done, CompletableFuture<Object> journaled) {
        Hash256 hash = claim.block().hash();
        try {
            TrackedBlock block = done.isDone() ? null : prepare(claim);
            done.complete(hash);
            if (block != null) {
                long millis = claim.finding().epochMillis();
                var unused = onFound.apply(block, millis == 0 ? clock.epochMillis() : millis)
                        .handle((sequence, error) ->
                                error == null ? journaled.complete(hash) : journaled.completeExceptionally(error));
            }
        } catch (RuntimeException | Error e) { // Either would cancel the scheduled retries.
            if (!closed) {
                reportProblem(
                        hash,
                        "could not be recorded yet and will be retried: " + e.getMessage(),
                        HealthCode.BLOCK_UNRECORDED,
                        "Check that the journal is writable, and run " + LEDGER_VERIFY.command() + ".");
            }
        }
    }

    /**
     * Writes the records that must precede the block's record. Returns null if the block has to wait for a later start.
     */
    private @Nullable TrackedBlock prepare(BlockClaim claim) {
        Hash256 hash = claim.block().hash();
        PastLedger history = context.history();
        Optional<Long> foundAt = history.sequenceWhenFound(claim);
        // True if the share that solved the block was journaled.
        boolean isWeighed = gate.ask(accounting -> accounting.shares(hash) != null);
        if (!isWeighed && foundAt.isPresent() && !gate.ask(Accounting::takesLateWeighings)) {
            reportProblem(
                    hash,
                    "cannot be recorded yet: a cluster node runs a version that cannot read its records",
                    HealthCode.BLOCK_AWAITS_UPGRADE,
                    "Upgrade every cluster node, then restart the leader.");
            return null;
        }
        int workerId = context.finders().journalFinder(claim);
        int finder = gate.ask(accounting -> accounting.workers().account(workerId));
        Finding finding = claim.finding();
        try (Accounting pastLedger = foundAt.flatMap(
                        sequence -> history.at(sequence, finding.boot(), accounting -> closed))
                .orElse(null)) {
            if (closed) {
                throw new PoolException("the pool has closed");
            }
            boolean isHistoryLost = pastLedger == null && foundAt.isPresent() && !isWeighed;
            LateSplit split = new LateSplit(claim, gate, clock);
            long splitId = split.write(pastLedger, isHistoryLost);
            boolean isUnassigned = isHistoryLost || splitId == Accounting.UNKNOWN_SPLIT;
            if (isUnassigned) { // First, because a retry after the weighing cannot tell that the history is lost.
                uncredited.add(hash);
            }
            TrackedBlock block = claim.block();
            if (pastLedger != null && !isWeighed) {
                pastLedger
                        .weighLate(hash, finder, block.jobNumber(), block.coinbaseValue())
                        .records(clock.epochMillis())
                        .forEach(gate::write);
            } else if (isHistoryLost) {
                LateWeighing.unassigned(hash, finder)
                        .records(clock.epochMillis())
                        .forEach(gate::write);
            }
            report(hash, isUnassigned, foundAt.isEmpty() && !isWeighed);
            return new TrackedBlock(hash, block.height(), block.jobNumber(), workerId, block.coinbaseValue(), splitId);
        }
    }

    private void report(Hash256 hash, boolean isUnassigned, boolean isTimeUnknown) {
        problems.remove(hash);
        if (isUnassigned) {
            ComponentHealth issue = uncreditedIssue(hash);
            context.coin().warn(LOG, issue.detail() + ". " + issue.remedy());
        } else if (isTimeUnknown) {
            context.coin()
                    .warn(
                            LOG,
                            "block " + hash
                                    + " has its reward divided according to the current shares, because the time at which it was found is unknown");
        }
    }

    private ComponentHealth uncreditedIssue(Hash256 hash) {
        return ComponentHealth.degraded(
                        NAME,
                        "block " + hash
                                + " is not credited to miners, because the ledger as of that block cannot be recomputed. Any part of"
                                + " the reward that its coinbase is not known to have paid goes to pool:rounding (reference "
                                + UncreditedBlocks.reference(hash) + ")")
                .dueTo(
                        HealthCode.BLOCK_UNCREDITED,
                        "Once it is mature, move its reward from pool:rounding to the miners with "
                                + LEDGER_CORRECT
                                        .command()
                                        .with("--from", "pool:rounding")
                                        .coin(context.coin().chain()) + "." + UncreditedBlocks.ENDING
                                + " On a regional server, restart it instead.");
    }

    private void reportProblem(Hash256 hash, String detail, HealthCode code, String remedy) {
        ComponentHealth problem =
                ComponentHealth.degraded(NAME, "block " + hash + " " + detail).dueTo(code, remedy);
        if (!problem.equals(problems.put(hash, problem))) {
            context.coin().warn(LOG, problem.detail() + ". " + remedy);
        }
    }

    /** Returns a problem, or null if there is none. */
    @Nullable
    ComponentHealth health() {
        return problems.values().stream()
                .findFirst()
                .or(() -> uncredited.list().stream().findFirst().map(this::uncreditedIssue))
                .orElse(null);
    }

    /** Stops processing. Blocks that are not journaled yet are recovered again at the next start. */
    @Override
    public void close() {
        closed = true;
        Threads.shutdownOrInterrupt(scheduler, CLOSE_WAIT_MS);
        inProgress
                .values()
                .forEach(journaled -> journaled.completeExceptionally(new PoolException("the pool has closed")));
    }

    /** Returns an id for the split of a late block: below that of every job, and different for each block. */
    static long splitIdOf(Hash256 block) {
        return Accounting.UNKNOWN_SPLIT - 1 - (ByteBuffer.wrap(block.toBytes()).getLong() >>> 16);
    }

    /** Journals the coinbase split of a late block again, because the ledger may have evicted it or reused its id. */
    private static final class LateSplit {

        private final BlockClaim claim;
        private final BooksGate gate;
        private final PoolClock clock;

        LateSplit(BlockClaim claim, BooksGate gate, PoolClock clock) {
            this.claim = claim;
            this.gate = gate;
            this.clock = clock;
        }

        /**
         * Journals the split.
         *
         * @param pastLedger the ledger as of when the block was found
         * @param isHistoryLost whether the terms of that time are unknown
         * @return the split id for the block's records
         */
        long write(@Nullable Accounting pastLedger, boolean isHistoryLost) {
            long id = claim.block().splitId();
            if (id == CoinbaseSplitSource.POOL_SPLIT || (id == CoinbaseSplitSource.OWNER_SPLIT && !isHistoryLost)) {
                return id;
            }
            Optional<SplitRecord> split = gate.ask(this::splitFromClaim)
                    .or(() -> pastLedger == null ? gate.ask(this::splitFromLedger) : splitFromLedger(pastLedger));
            split.ifPresent(gate::write);
            boolean isApplicationSplit =
                    pastLedger != null && pastLedger.schemes().direct() == DirectPayment.NONE;
            return split.isPresent()
                    ? newId()
                    : isApplicationSplit ? CoinbaseSplitSource.POOL_SPLIT : Accounting.UNKNOWN_SPLIT;
        }

        private long newId() {
            return splitIdOf(claim.block().hash());
        }

        /** Builds the split from the payees in the claim. */
        private Optional<SplitRecord> splitFromClaim(Accounting accounting) {
            List<Payee> payees = claim.finding().payees();
            List<Payment> payments = payees.stream()
                    .map(payee -> new Payment(
                            accounting.accounts().find(payee.account()),
                            payee.account(),
                            payee.share(),
                            payee.carried()))
                    .toList();
            return payments.isEmpty() || payments.stream().anyMatch(payment -> payment.account() < 0)
                    ? Optional.empty()
                    : Optional.of(record(accounting, payments, false));
        }

        private Optional<SplitRecord> splitFromLedger(Accounting accounting) {
            return accounting
                    .split(claim.block().splitId())
                    .map(split -> record(accounting, split.payments(), split.isRestToOwner()));
        }

        private SplitRecord record(Accounting accounting, List<Payment> payments, boolean isRestToOwner) {
            return DirectSplits.record(
                    clock.epochMillis(),
                    newId(),
                    accounting.lastSequence(),
                    claim.block().coinbaseValue(),
                    isRestToOwner,
                    payments);
        }
    }
}
