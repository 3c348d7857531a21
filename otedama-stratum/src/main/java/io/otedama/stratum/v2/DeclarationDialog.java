package io.otedama.stratum.v2;

import io.otedama.internal.ByteArrays;
import io.otedama.job.CustomJobs;
import io.otedama.job.DeclaredBlocks;
import io.otedama.security.RepeatLog;
import io.otedama.stratum.v2.frame.FrameException;
import io.otedama.stratum.v2.message.DeclarationMessages.AllocateMiningJobToken;
import io.otedama.stratum.v2.message.DeclarationMessages.AllocateMiningJobTokenSuccess;
import io.otedama.stratum.v2.message.DeclarationMessages.DeclareMiningJob;
import io.otedama.stratum.v2.message.DeclarationMessages.DeclareMiningJobError;
import io.otedama.stratum.v2.message.DeclarationMessages.ProvideMissingTransactionsSuccess;
import io.otedama.stratum.v2.message.DeclarationMessages.PushSolution;
import io.otedama.stratum.v2.message.ErrorCodes;
import io.otedama.stratum.v2.message.MessageReader;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The job declaration protocol. Event loop only.
 *
 * <pre>
 *                             coinbase-only mode                                full-template mode
 *   AllocateMiningJobToken    token, output to pay: then SetCustomMiningJob     the same, then DeclareMiningJob
 *                             with it, on a mining connection
 *   DeclareMiningJob          refused                                           DeclarationIntake: another token
 *   PushSolution              heard: the share that solves the block tells      the block goes to the pool's nodes
 *                             the books, and the miner's node sends it
 * </pre>
 */
final class DeclarationDialog implements Dialog {
    private static final byte[] NO_DETAILS = {};

    private final V2Outbound out;
    private final JobTokens tokens;
    private final CustomJobs jobs;
    private final RepeatLog log;
    private final @Nullable DeclarationIntake intake;
    private boolean hasToken;

    /**
     * @param blocks null in coinbase-only mode
     * @param turn runs a task on the event loop, and sends what it has written
     */
    DeclarationDialog(V2Loop loop, V2Outbound out, CustomJobs jobs, @Nullable DeclaredBlocks blocks, Executor turn) {
        this.out = out;
        this.tokens = loop.tokens;
        this.jobs = jobs;
        this.log = loop.terms().log();
        this.intake = blocks == null ? null : new DeclarationIntake(loop, out, jobs, blocks, turn);
    }

    @Override
    public boolean mayBeSilent() {
        return hasToken;
    }

    @Override
    public boolean onMessage(MessageReader message) throws FrameException {
        switch (message.type()) {
            case ALLOCATE_MINING_JOB_TOKEN -> {
                long request = message.read(AllocateMiningJobToken.class).requestId();
                out.send(new AllocateMiningJobTokenSuccess(request, tokens.issue(), outputs()));
                hasToken = true;
            }
            case DECLARE_MINING_JOB -> declare(message.read(DeclareMiningJob.class));
            case PROVIDE_MISSING_TRANSACTIONS_SUCCESS -> {
                ProvideMissingTransactionsSuccess answer = message.read(ProvideMissingTransactionsSuccess.class);
                if (intake != null) {
                    intake.provide(answer);
                }
            }
            case PUSH_SOLUTION -> solve(message.read(PushSolution.class));
            default -> {
                return false;
            }
        }
        return true;
    }

    private void declare(DeclareMiningJob wish) {
        if (intake == null) {
            out.send(new DeclareMiningJobError(wish.requestId(), ErrorCodes.MISSING_DECLARE_TX_DATA_FLAG, NO_DETAILS));
        } else {
            intake.declare(wish);
        }
    }

    private void solve(PushSolution solution) {
        if (intake == null) {
            log.info("own work", "a block on " + solution.prevHash() + " was found on a miner's own work, and told");
        } else {
            intake.solve(solution);
        }
    }

    @Override
    public boolean isReady() {
        return intake == null || intake.isReady();
    }

    @Override
    public void tick(long nowNs) {
        if (intake != null) {
            intake.tick(nowNs);
        }
    }

    @Override
    public boolean onNewJob() {
        return intake != null && intake.onNewJob();
    }

    /** One output, as CompactSize and outputs. */
    private byte[] outputs() {
        return ByteArrays.concat(new byte[] {1}, jobs.requiredOutput());
    }
}
