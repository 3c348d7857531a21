package io.otedama.stratum.v2;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.error.NodeException;
import io.otedama.job.CoinbaseVerdict;
import io.otedama.job.CustomJobs;
import io.otedama.job.DeclaredBlocks;
import io.otedama.job.DeclaredJob;
import io.otedama.memory.Client;
import io.otedama.security.TokenBucket;
import io.otedama.spi.FoundBlock;
import io.otedama.stratum.v2.Declaration.RejectedException;
import io.otedama.stratum.v2.Declaration.State;
import io.otedama.stratum.v2.message.DeclarationMessages.DeclareMiningJob;
import io.otedama.stratum.v2.message.DeclarationMessages.DeclareMiningJobError;
import io.otedama.stratum.v2.message.DeclarationMessages.DeclareMiningJobSuccess;
import io.otedama.stratum.v2.message.DeclarationMessages.ProvideMissingTransactions;
import io.otedama.stratum.v2.message.DeclarationMessages.ProvideMissingTransactionsSuccess;
import io.otedama.stratum.v2.message.DeclarationMessages.PushSolution;
import io.otedama.stratum.v2.message.ErrorCodes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The server side of the Job Declaration Protocol in full-template mode. It collects a declared job's transactions,
 * requesting the missing ones from the miner, and has the pool's node validate the job as a block proposal. Confined
 * to the event loop; parsing and node calls run on the {@link DeclarationWorkers}.
 *
 * <p>If the node cannot be asked or does not respond within five seconds, a job with ordinary fees is accepted:
 * coinbase-only jobs are not validated either, and a miner should not be driven away by a problem of the pool.
 */
final class FullTemplateDialog extends DeclarationDialog {
    /** The maximum message size: all transactions of a block with their length prefixes. Other messages are shorter. */
    static final int MAX_PAYLOAD_BYTES = 4_100_000;

    /** The maximum number of declarations that await a response. A further one forces a decision on the oldest. */
    static final int MAX_PENDING = 8;

    /** The number of accepted jobs that may be mined, because the client's miners may be a job or two behind. */
    private static final int MAX_ACCEPTED = 3;

    /** Reading pauses while this many declarations are being parsed or validated. */
    private static final int MAX_IN_PROGRESS = FairQueue.MIN_SHARE;

    /** How long to wait for the node's validation, or for a block that the miner's node received first. */
    private static final long MAX_WAIT_NS = 5_000_000_000L;

    private static final long MAX_UPLOAD_NS = 30_000_000_000L;

    /** The burst size for validation requests to the node; after that, one per second. */
    private static final int VALIDATION_BURST = 20;

    /**
     * Reject reasons of Bitcoin Core that a valid job gets when it builds on a rival block of the same height.
     * DeclareMiningJob does not name its previous block, so the pool proposes it on its own.
     */
    private static final Pattern OTHER_CHAIN_TIP = Pattern.compile(
            "missing|spent|duplicate|BIP30|nonfinal|non-BIP68-final|premature-spend|prevblk|bad-cb-height");

    private static final String COINBASE_TOO_HIGH = "bad-cb-amount";

    private final Client client;
    private final DeclaredBlocks blocks;

    private final DeclarationWorkers workers;

    private final LongSupplier nowNs;
    private final Executor loopExecutor;
    private final TokenBucket validationLimiter;
    private final Map<Long, Declaration> pending = new LinkedHashMap<>();

    /** The latest accepted jobs, newest first. The pool also submits their blocks. */
    private final Deque<Accepted> accepted = new ArrayDeque<>();

    private record Accepted(ByteBuffer token, DeclaredJob job) {}

    FullTemplateDialog(V2Connection connection, CustomJobs jobs, DeclaredBlocks blocks) {
        super(connection, jobs);
        V2Loop loop = connection.loop;
        this.client = connection.client();
        this.blocks = blocks;

        this.workers = loop.shared.declarations();

        this.nowNs = loop::nowNs;
        this.loopExecutor = connection::runOnLoop;

        this.validationLimiter = new TokenBucket(VALIDATION_BURST, 1, loop.nowNs());
    }

    /** Returns false while too many of this miner's declarations are being parsed or validated. */
    @Override
    public boolean isReady() {
        return pending.values().stream()
                        .filter(job -> job.state == State.READING || job.validationRequested)
                        .count()
                < MAX_IN_PROGRESS;
    }

    @Override
    void onDeclareJob(DeclareMiningJob request) {
        Declaration declaration = new Declaration(request, nowNs.getAsLong(), client.lease());
        if (!tokens.isValid(request.miningJobToken())) {
            reject(declaration, ErrorCodes.INVALID_MINING_JOB_TOKEN, "");
            return;
        }
        Declaration existing = pending.get(declaration.requestId);
        if (existing != null || pending.size() >= MAX_PENDING) {
            giveUp(existing == null ? pending.values().iterator().next() : existing, "newer jobs were declared");
        }
        pending.put(declaration.requestId, declaration);
        BlockTemplate template = customJobs.template();
        DeclaredJob previousJob = accepted.isEmpty() ? null : accepted.getFirst().job;
        parseAsync(declaration, List.of(), () -> declaration.resolveTransactions(template, previousJob));
    }

    @Override
    void onMissingTransactions(ProvideMissingTransactionsSuccess response) {
        Declaration declaration = pending.get(response.requestId());
        if (declaration == null || declaration.state != State.MISSING) {
            return; // The response came too late.
        }
        declaration.state = State.READING;
        parseAsync(declaration, response.transactionList(), () -> declaration.provide(response.transactionList()));
    }

    private void parseAsync(Declaration declaration, List<byte[]> arrived, Callable<@Nullable DeclaredJob> task) {
        if (!reserveOrReject(declaration, arrived)) {
            return;
        }
        boolean queued = declaration.memory.offer(this::submitParse, () -> {
            try {
                DeclaredJob job = task.call();
                return resumeOnLoop(declaration, d -> onParsed(d, job));
            } catch (RejectedException e) {
                return resumeOnLoop(declaration, d -> reject(d, e.code, String.valueOf(e.getMessage())));
            } catch (Exception | Error e) {
                log.error("declared job", "failed to parse a declared job", e);
                return resumeOnLoop(declaration, d -> reject(d, ErrorCodes.INTERNAL_ERROR, ""));
            }
        });
        if (!queued) {
            reject(declaration, ErrorCodes.INTERNAL_ERROR, "too many job declarations are in progress");
        }
    }

    private boolean submitParse(Runnable task) {
        return workers.submitParse(client.source(), task);
    }

    /** Gives up this miner's older jobs first. A rejection uses {@code stale-chain-tip}, so that the client retries. */
    private boolean reserveOrReject(Declaration declaration, List<byte[]> arrived) {
        while (!declaration.reserve(arrived)) {
            if (accepted.size() <= 1) {
                reject(declaration, ErrorCodes.STALE_CHAIN_TIP, "too many job declarations are in progress");
                return false;
            }
            dropOldestAccepted();
        }
        return true;
    }

    private void dropOldestAccepted() {
        workers.jobs().remove(accepted.removeLast().token);
    }

    /**
     * Returns the last step of a worker thread, which continues on the event loop unless the miner has received a response in the
     * meantime.
     */
    private Runnable resumeOnLoop(Declaration declaration, Consumer<Declaration> step) {
        return () -> loopExecutor.execute(() -> {
            if (!declaration.responded) {
                step.accept(declaration);
            }
        });
    }

    private void onParsed(Declaration declaration, @Nullable DeclaredJob job) {
        if (!reserveOrReject(declaration, List.of())) {
            return;
        }
        declaration.sinceNs = nowNs.getAsLong();
        if (job == null) {
            declaration.state = State.MISSING;
            out.send(new ProvideMissingTransactions(declaration.requestId, declaration.missing));
        } else {
            declaration.state = State.COMPLETE;
            declaration.job = job;
            validate(declaration, job);
        }
    }

    private void validate(Declaration declaration, DeclaredJob job) {
        BlockTemplate tip = customJobs.template();
        if (tip == null) {
            accept(declaration, job);
        } else if (job.height() < tip.height()) {
            reject(declaration, ErrorCodes.STALE_CHAIN_TIP, "the pool works on height " + tip.height());
        } else if (job.height() == tip.height()) {
            validateOnTip(declaration, job, tip);
        } // Otherwise the miner's node received a block first, so wait for the pool's node.
    }

    private void validateOnTip(Declaration declaration, DeclaredJob job, BlockTemplate tip) {
        CoinbaseVerdict verdict = customJobs.verdictOn(job);
        if (verdict == CoinbaseVerdict.INVALID) {
            reject(
                    declaration,
                    ErrorCodes.INVALID_COINBASE_TX,
                    "the coinbase must pay the pool the subsidy and the fees, and must not claim more than the"
                            + " block's reward");
        } else if (verdict == CoinbaseVerdict.LOWER_FEES) {
            rejectForFees(declaration, "lower");
        } else {
            declaration.requiresValidation = verdict == CoinbaseVerdict.HIGHER_FEES;
            declaration.validationRequested = true;
            if (!validationLimiter.tryTake(1, nowNs.getAsLong())
                    || !declaration.memory.offer(
                            request -> workers.submitValidation(client.source(), request),
                            () -> validateWithNode(declaration, job, tip))) {
                decideWithoutNode(declaration, job);
            }
        }
    }

    private void decideWithoutNode(Declaration declaration, DeclaredJob job) {
        if (declaration.requiresValidation) {
            rejectForFees(declaration, "higher");
        } else {
            accept(declaration, job);
        }
    }

    /**
     * Rejects a job because of its fees. Uses {@code stale-chain-tip}, after which the reference client retries; any
     * other error makes it leave the pool.
     */
    private void rejectForFees(Declaration declaration, String comparison) {
        customJobs.refreshTemplate();
        reject(
                declaration,
                ErrorCodes.STALE_CHAIN_TIP,
                "the job's fees are much " + comparison + " than those in the pool's template");
    }

    private static String errorCodeFor(String rejectReason) {
        if (OTHER_CHAIN_TIP.matcher(rejectReason).find()) {
            return ErrorCodes.STALE_CHAIN_TIP;
        }
        return rejectReason.contains(COINBASE_TOO_HIGH) ? ErrorCodes.INVALID_COINBASE_TX : ErrorCodes.INVALID_JOB;
    }

    private Runnable validateWithNode(Declaration declaration, DeclaredJob job, BlockTemplate tip) {
        if (declaration.responded) {
            return () -> {};
        }
        try {
            Optional<String> rejection = blocks.refusalOf(job.proposal(tip));
            return resumeOnLoop(declaration, d -> {
                if (rejection.isPresent()) {
                    reject(d, errorCodeFor(rejection.get()), rejection.get());
                } else {
                    job.markVerified();
                    accept(d, job);
                }
            });
        } catch (NodeException e) {
            log.warn("no judge", "cannot verify the transactions of a declared job: " + e.getMessage());
            return resumeOnLoop(declaration, d -> decideWithoutNode(d, job));
        }
    }

    private void accept(Declaration declaration, DeclaredJob job) {
        complete(declaration);
        byte[] token = issueToken();
        BlockTemplate tip = customJobs.template();
        workers.jobs().add(token, job, declaration.jobBytes(), tip == null ? 0 : tip.height(), client);
        accepted.addFirst(new Accepted(ByteBuffer.wrap(token), job));
        if (accepted.size() > MAX_ACCEPTED) {
            dropOldestAccepted();
        }
        out.send(new DeclareMiningJobSuccess(declaration.requestId, token));
    }

    /**
     * Decides on a declaration that can wait no longer. An incomplete one is rejected; a complete one is decided
     * without the node.
     */
    private void giveUp(Declaration declaration, String reason) {
        DeclaredJob job = declaration.job;
        if (job == null) {
            reject(declaration, ErrorCodes.MISSING_TXS, reason);
        } else {
            log.warn("no judge", "cannot verify the transactions of a declared job: " + reason);
            decideWithoutNode(declaration, job);
        }
    }

    private void reject(Declaration declaration, String code, String details) {
        complete(declaration);
        log.info("declared job " + code, "rejected a declared job: " + code + " " + details);
        out.send(new DeclareMiningJobError(declaration.requestId, code, details.getBytes(StandardCharsets.UTF_8)));
    }

    private void complete(Declaration declaration) {
        if (!declaration.responded) {
            declaration.memory.release();
        }
        declaration.responded = true;
        pending.remove(declaration.requestId, declaration);
    }

    @Override
    public void closeAll() {
        super.closeAll();
        List.copyOf(pending.values()).forEach(this::complete);
        accepted.forEach(job -> workers.jobs().keepWithoutClient(job.token));
    }

    /** Validates the declarations that were waiting for the pool to reach their height. */
    @Override
    public boolean onNewJob() {
        BlockTemplate tip = customJobs.template();
        boolean validated = false;
        for (Declaration declaration : new ArrayList<>(pending.values())) {
            DeclaredJob job = declaration.job;
            if (job != null && tip != null && job.height() == tip.height() && !declaration.validationRequested) {
                validate(declaration, job);
                validated = true;
            }
        }
        return validated;
    }

    /** Enforces the validation and upload timeouts. Called once a second. */
    @Override
    public void tick(long now) {
        for (Declaration declaration : new ArrayList<>(pending.values())) {
            long waitedNs = now - declaration.sinceNs;
            if (declaration.state == State.COMPLETE && waitedNs >= MAX_WAIT_NS) {
                giveUp(
                        declaration,
                        declaration.validationRequested
                                ? "the node is not responding"
                                : "the pool's node is behind the miner's node");
            } else if (declaration.state == State.MISSING && waitedNs >= MAX_UPLOAD_NS) {
                giveUp(declaration, "the missing transactions were not provided in time");
            }
        }
    }

    // ---- blocks

    /** Submits the block if the solution matches one of the recent jobs. The ledger is updated by the solving share. */
    @Override
    void onSolution(PushSolution solution) {
        byte[] extranonce = solution.extranonce();
        BlockHeader header = new BlockHeader(
                (int) solution.version(),
                solution.prevHash(),
                Hash256.ZERO,
                (int) solution.ntime(),
                (int) solution.nbits(),
                (int) solution.nonce());
        BlockTemplate tip = customJobs.template();
        List<Accepted> recent = List.copyOf(accepted);
        // The miner supplies the bits, and could claim an easy target.
        boolean bitsMatch = tip != null && tip.bits() == header.bits();
        if (!bitsMatch || !submitParse(() -> submitBlock(recent, extranonce, header))) {
            log.info(
                    "own work",
                    "a solution on " + header.previousBlock()
                            + " cannot be submitted by the pool; only the miner's node submits it");
        }
    }

    private void submitBlock(List<Accepted> recent, byte[] extranonce, BlockHeader header) {
        for (Accepted candidate : recent) {
            FoundBlock block = candidate.job.solvedBy(extranonce, header);
            if (block != null && blocks.send(block)) {
                log.info(
                        "own work",
                        "block " + block.hash() + " was found on a declared job; submitting it to the nodes");
                return;
            }
        }
        log.info(
                "own work",
                "a solution on " + header.previousBlock() + " matches none of the miner's recent declared jobs");
    }
}
