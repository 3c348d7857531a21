package io.otedama.stratum.v2;

import io.otedama.internal.ByteArrays;
import io.otedama.job.CustomJobs;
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

/**
 * The server side of the Job Declaration Protocol in coinbase-only mode; {@link FullTemplateDialog} adds full-template
 * mode. Confined to the event loop.
 *
 * <ul>
 *   <li>AllocateMiningJobToken returns a token and the output that the coinbase must pay. In coinbase-only mode the
 *       miner then uses the token in SetCustomMiningJob on a mining connection; in full-template mode it sends
 *       DeclareMiningJob first.
 *   <li>DeclareMiningJob is rejected in coinbase-only mode. In full-template mode {@link FullTemplateDialog} handles
 *       it and issues another token.
 *   <li>PushSolution is only logged in coinbase-only mode: the solving share reaches the ledger, and the miner's node
 *       submits the block. In full-template mode the block is also submitted to the pool's nodes.
 * </ul>
 */
class DeclarationDialog implements Dialog {
    private static final byte[] NO_DETAILS = {};

    final V2Outbound out;
    final JobTokens tokens;
    final CustomJobs customJobs;
    final RepeatLog log;
    private final int holder;
    private boolean hasToken;

    DeclarationDialog(V2Connection connection, CustomJobs customJobs) {
        V2Loop loop = connection.loop;
        this.out = connection.out;
        this.tokens = loop.shared.tokens();
        this.holder = tokens.register(connection.client());
        this.customJobs = customJobs;
        this.log = loop.context().log();
    }

    @Override
    public boolean mayBeIdle() {
        return hasToken;
    }

    @Override
    public boolean onMessage(MessageReader message) throws FrameException {
        switch (message.type()) {
            case ALLOCATE_MINING_JOB_TOKEN -> {
                long requestId = message.read(AllocateMiningJobToken.class).requestId();
                out.send(new AllocateMiningJobTokenSuccess(requestId, issueToken(), outputs()));
                hasToken = true;
            }
            case DECLARE_MINING_JOB -> onDeclareJob(message.read(DeclareMiningJob.class));
            case PROVIDE_MISSING_TRANSACTIONS_SUCCESS ->
                onMissingTransactions(message.read(ProvideMissingTransactionsSuccess.class));
            case PUSH_SOLUTION -> onSolution(message.read(PushSolution.class));
            default -> {
                return false;
            }
        }
        return true;
    }

    final byte[] issueToken() {
        return tokens.issue(holder);
    }

    @Override
    public void closeAll() {
        tokens.unregister(holder);
    }

    void onDeclareJob(DeclareMiningJob request) {
        out.send(new DeclareMiningJobError(request.requestId(), ErrorCodes.MISSING_DECLARE_TX_DATA_FLAG, NO_DETAILS));
    }

    /** Ignores the message, because the pool never requests transactions in this mode. */
    void onMissingTransactions(ProvideMissingTransactionsSuccess response) {}

    void onSolution(PushSolution solution) {
        log.info(
                "own work",
                "a miner reported a block on " + solution.prevHash() + " from a custom job; its own node submits it");
    }

    /** Returns the required output, serialized with a CompactSize count of one. */
    private byte[] outputs() {
        return ByteArrays.concat(new byte[] {1}, customJobs.requiredOutput());
    }
}
