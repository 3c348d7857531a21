package io.otedama.stratum.v2;

import io.otedama.job.CustomJobs;
import io.otedama.job.CustomWork;
import io.otedama.job.CustomWorkException;
import io.otedama.job.DeclaredJob;
import io.otedama.job.Job;
import io.otedama.security.RepeatLog;
import io.otedama.stratum.v2.message.ErrorCodes;
import io.otedama.stratum.v2.message.MiningMessages.SetCustomMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.SetCustomMiningJobError;
import io.otedama.stratum.v2.message.MiningMessages.SetCustomMiningJobSuccess;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Handles the {@code SetCustomMiningJob} messages of one connection. Confined to the event loop.
 *
 * <p>A job that builds on a block unknown to the pool is held briefly instead of being rejected, because the miner's
 * node may just have received that block first.
 */
final class CustomWorkIntake {
    /** Set in the IDs of custom jobs, and never in those of the pool's own jobs. */
    static final long ID_BIT = 0x8000_0000L;

    /** How long to wait for the pool's node to catch up with the miner's. */
    private static final long MAX_WAIT_NS = 5_000_000_000L;

    private final RepeatLog log;
    private final V2Outbound out;
    private final V2Connection connection;
    private final ChannelJobs channelJobs;
    private final JobTokens tokens;
    private final DeclaredJobTable declared;
    private final @Nullable CustomJobs customJobs; // Null if the pool does not accept custom jobs.
    private @Nullable JobRequest deferred;
    private long jobCounter;

    CustomWorkIntake(V2Connection connection) {
        V2Loop loop = connection.loop;
        this.connection = connection;
        this.tokens = loop.shared.tokens();
        this.declared = loop.shared.declarations().jobs();
        this.customJobs = loop.customJobs();
        this.log = loop.context().log();
        this.out = connection.out;
        this.channelJobs = connection.jobs;
    }

    void handle(SetCustomMiningJob request, long nowNs) {
        List<MiningChannel> targets = customJobChannels(request.channelId());
        if (customJobs == null) {
            reject(request, ErrorCodes.JD_NOT_SUPPORTED);
        } else if (targets.isEmpty()) {
            reject(request, ErrorCodes.INVALID_CHANNEL_ID);
        } else if (!tokens.isValid(request.miningJobToken())) {
            reject(request, ErrorCodes.INVALID_MINING_JOB_TOKEN);
        } else {
            rejectDeferred();
            JobRequest jobRequest =
                    new JobRequest(request, toCustomWork(request), declared.find(request.miningJobToken()), nowNs);
            if (customJobs.isAhead(jobRequest.work)) {
                deferred = jobRequest;
            } else {
                createJob(jobRequest, targets, customJobs);
            }
        }
    }

    /**
     * Accepts the deferred request if the pool's new job has reached its block.
     *
     * @return true if something was written
     */
    boolean onNewBlock() {
        JobRequest waiting = deferred;
        if (waiting == null || customJobs == null || customJobs.isAhead(waiting.work)) {
            return false;
        }
        deferred = null;
        List<MiningChannel> targets = customJobChannels(waiting.message.channelId());
        if (!targets.isEmpty()) {
            createJob(waiting, targets, customJobs);
        }
        return !targets.isEmpty();
    }

    /** Returns the addressed channel, or the channels of the addressed group, that mine custom jobs. */
    private List<MiningChannel> customJobChannels(long channelId) {
        return connection.resolve(channelId).stream()
                .filter(channel -> channel.selectsWork)
                .toList();
    }

    /**
     * Rejects a deferred request that has waited too long, because the miner must be on another chain. Called once a
     * second.
     */
    void tick(long nowNs) {
        if (deferred != null && nowNs - deferred.sinceNs >= MAX_WAIT_NS) {
            rejectDeferred();
        }
    }

    private void rejectDeferred() {
        if (deferred != null) {
            reject(deferred.message, ErrorCodes.STALE_CHAIN_TIP);
            deferred = null;
        }
    }

    private void createJob(JobRequest request, List<MiningChannel> targets, CustomJobs factory) {
        try {
            Job job = factory.make(request.work, request.declared);
            long id = ID_BIT | jobCounter++; // The job has the same ID on all channels.
            if (!table().add(targets, id, job, request.coinbaseBytes())) {
                reject(
                        request.message,
                        ErrorCodes.STALE_CHAIN_TIP); // The reference client retries only after this code.
                return;
            }
            targets.forEach(channel -> channelJobs.assignCustom(channel, job));
            connection.declarer = tokens.issuedTo(request.message.miningJobToken());
            out.send(new SetCustomMiningJobSuccess(request.message.channelId(), request.message.requestId(), id));
        } catch (CustomWorkException e) {
            reject(request.message, e.errorCode());
        }
    }

    private CustomJobTable table() {
        if (connection.customJobTable == null) {
            connection.customJobTable = new CustomJobTable(connection.client());
        }
        return connection.customJobTable;
    }

    /** Returns the memory of the deferred request, whose outputs are kept twice. */
    int heldBytes() {
        return deferred == null ? 0 : CustomJobTable.JOB_BYTES + 2 * deferred.coinbaseBytes();
    }

    private static CustomWork toCustomWork(SetCustomMiningJob request) {
        return new CustomWork(
                (int) request.version(),
                request.prevHash(),
                request.minNtime(),
                (int) request.nbits(),
                (int) request.coinbaseTxVersion(),
                request.coinbasePrefix(),
                (int) request.coinbaseTxInputNSequence(),
                request.coinbaseTxOutputs(),
                (int) request.coinbaseTxLocktime(),
                request.merklePath());
    }

    private void reject(SetCustomMiningJob request, String code) {
        log.info("custom job " + code, "rejected a custom job: " + code);
        out.send(new SetCustomMiningJobError(request.channelId(), request.requestId(), code));
    }

    private record JobRequest(
            SetCustomMiningJob message,
            CustomWork work,
            @Nullable DeclaredJob declared,
            long sinceNs) {
        /** A job keeps the coinbase of its declaration too, even after that has left its table. */
        int coinbaseBytes() {
            return message.coinbaseTxOutputs().length + (declared == null ? 0 : declared.coinbaseBytes());
        }
    }
}
