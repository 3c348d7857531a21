package io.otedama.stratum.client.sv2;

import io.otedama.job.CustomWork;
import io.otedama.stratum.client.ProtocolException;
import io.otedama.stratum.v2.frame.FrameException;
import io.otedama.stratum.v2.message.MessageReader;
import io.otedama.stratum.v2.message.MiningMessages.CloseChannel;
import io.otedama.stratum.v2.message.MiningMessages.NewExtendedMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.NewMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.SetCustomMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.SetCustomMiningJobError;
import io.otedama.stratum.v2.message.MiningMessages.SetCustomMiningJobSuccess;
import io.otedama.stratum.v2.message.MiningMessages.SetExtranoncePrefix;
import io.otedama.stratum.v2.message.MiningMessages.SetGroupChannel;
import io.otedama.stratum.v2.message.MiningMessages.SetNewPrevHash;
import io.otedama.stratum.v2.message.MiningMessages.SetTarget;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesError;
import io.otedama.stratum.v2.message.MiningMessages.UpdateChannel;
import io.otedama.stratum.v2.message.MiningMessages.UpdateChannelError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Handles the server's messages for a client's open channel, and ignores those for other channels. Confined to the
 * event loop; {@link #current} and {@link #currentJob} are thread-safe.
 */
final class ChannelDialog {
    /** The maximum number of custom jobs that await a response. */
    static final int MAX_PENDING_CUSTOM_JOBS = 16;

    /** The first request ID for custom jobs. Lower IDs belong to other requests. */
    private static final long FIRST_REQUEST_ID = 16;

    private final Sv2Connection connection;
    private final Sv2Client client;

    private final JobTracker jobs;
    private final Map<Long, PendingCustomJob> pendingCustomJobs = new HashMap<>();
    private long nextRequestId = FIRST_REQUEST_ID;
    private boolean closedByClient;
    private volatile Sv2Channel current;
    private volatile @Nullable Sv2Job currentJob;

    ChannelDialog(Sv2Channel granted, int versionMask, Sv2Connection connection, Sv2Client client) {
        this.connection = connection;
        this.client = client;

        this.jobs = new JobTracker(granted, versionMask);
        this.current = granted;
    }

    Sv2Channel current() {
        return current;
    }

    @Nullable
    Sv2Job currentJob() {
        return currentJob;
    }

    /** Handles a message that {@link Sv2Connection#onMessage} has passed on. */
    void onMessage(MessageReader message) throws FrameException {
        switch (message.type()) {
            case SUBMIT_SHARES_SUCCESS -> {
                // Reads single fields to avoid allocation, since this message can arrive for every share.
                if (message.u32("channel_id") == current.id()) {
                    connection.onAccepted(message.u32("last_sequence_number"));
                }
            }
            case SUBMIT_SHARES_ERROR -> onShareRejected(message.read(SubmitSharesError.class));
            case NEW_MINING_JOB -> onJob(message.read(NewMiningJob.class));
            case NEW_EXTENDED_MINING_JOB -> onJob(message.read(NewExtendedMiningJob.class));
            case SET_NEW_PREV_HASH -> onPrevHash(message.read(SetNewPrevHash.class));
            case SET_TARGET -> onTarget(message.read(SetTarget.class));
            case SET_EXTRANONCE_PREFIX -> onPrefix(message.read(SetExtranoncePrefix.class));
            case SET_GROUP_CHANNEL -> onGroup(message.read(SetGroupChannel.class));
            case UPDATE_CHANNEL_ERROR -> onUpdateError(message.read(UpdateChannelError.class));
            case SET_CUSTOM_MINING_JOB_SUCCESS -> onCustomJobResponse(message.read(SetCustomMiningJobSuccess.class));
            case SET_CUSTOM_MINING_JOB_ERROR -> onCustomJobResponse(message.read(SetCustomMiningJobError.class));
            case CLOSE_CHANNEL -> onClose(message.read(CloseChannel.class));
            default -> {
                // Ignores messages that a server should not send, or that need no action.
            }
        }
    }

    private void onShareRejected(SubmitSharesError error) {
        if (error.channelId() == current.id()) {
            connection.onRejected(error.sequenceNumber(), error.errorCode());
        }
    }

    private void onUpdateError(UpdateChannelError error) {
        if (error.channelId() == current.id()) {
            client.notifyListeners(listener -> listener.onUpdateRefused(error.errorCode()));
        }
    }

    private void onClose(CloseChannel message) {
        if (current.isAddressedBy(message.channelId())) {
            connection.onChannelClosed(message.reasonCode());
        }
    }

    // ---- jobs

    private void onJob(NewMiningJob job) {
        if (job.channelId() != current.id()) {
            return;
        }
        if (current.kind() == ChannelKind.EXTENDED) {
            throw new ProtocolException("received NewMiningJob " + job.jobId() + " on an extended channel");
        }
        publish(jobs.add(JobNotice.of(job), job.minNtime()));
    }

    private void onJob(NewExtendedMiningJob job) {
        if (current.isAddressedBy(job.channelId())) {
            publish(jobs.add(JobNotice.of(job), job.minNtime()));
        }
    }

    private void onPrevHash(SetNewPrevHash message) {
        if (current.isAddressedBy(message.channelId())) {
            Sv2Job job = jobs.onPrevHash(message);
            client.notifyListeners(Sv2Listener::onJobsInvalidated);
            publish(job);
        }
    }

    /** Announces an active job. A custom job remains the current one until the previous block changes. */
    private void publish(@Nullable Sv2Job job) {
        if (job == null) {
            return;
        }
        Sv2Job previous = currentJob;
        boolean keepsCustomJob = previous != null
                && previous.isCustom()
                && !job.isCustom()
                && previous.previousBlock().equals(job.previousBlock());
        if (!keepsCustomJob) {
            currentJob = job;
        }
        client.onJob(job, !keepsCustomJob);
    }

    // ---- channel updates

    private void onTarget(SetTarget message) {
        if (current.isAddressedBy(message.channelId())) {
            applyChange(current.withTarget(message.maximumTarget()));
        }
    }

    private void onPrefix(SetExtranoncePrefix message) {
        if (message.channelId() == current.id()) {
            int size = current.extranonce().extranonce2Size();
            applyChange(current.withExtranonce(Sv2Connection.extranonceSpace(message.extranoncePrefix(), size)));
        }
    }

    private void onGroup(SetGroupChannel message) {
        if (LongStream.of(message.channelIds()).anyMatch(id -> id == current.id())) {
            applyChange(current.withGroup(message.groupChannelId()));
        }
    }

    private void applyChange(Sv2Channel changed) {
        current = changed;
        jobs.updateChannel(changed);
        client.notifyListeners(listener -> listener.onChannel(changed));
    }

    // ---- client requests

    void update(ChannelRequest request) {
        connection.send(new UpdateChannel(current.id(), request.nominalHashRate(), request.maxTarget()));
    }

    void closeChannel(String reasonCode) {
        closedByClient = true;
        connection.send(new CloseChannel(current.id(), reasonCode));
    }

    /** Returns whether the client has closed the channel. */
    boolean isClosedByClient() {
        return closedByClient;
    }

    /** Sends a custom job to the server, or fails the future if too many are pending. */
    void sendCustomJob(byte[] token, CustomWork work, CompletableFuture<Sv2Job> result) {
        PendingCustomJob request = new PendingCustomJob(work, result);
        if (pendingCustomJobs.size() >= MAX_PENDING_CUSTOM_JOBS) {
            request.fail(
                    CustomJobException.NOT_ANSWERED,
                    "too many pending custom jobs: " + MAX_PENDING_CUSTOM_JOBS + " still await a response");
            return;
        }
        connection.send(new SetCustomMiningJob(
                current.id(),
                nextRequestId,
                token,
                work.version(),
                work.previousBlock(),
                work.minTime(),
                work.bits(),
                work.coinbaseVersion(),
                work.scriptPrefix(),
                work.sequence(),
                work.outputs(),
                work.lockTime(),
                work.merkleBranch()));
        pendingCustomJobs.put(nextRequestId++, request);
    }

    private void onCustomJobResponse(SetCustomMiningJobSuccess response) {
        PendingCustomJob request =
                response.channelId() == current.id() ? pendingCustomJobs.remove(response.requestId()) : null;
        if (request != null) {
            Sv2Job job = jobs.activateCustom(response.jobId(), request.work());
            publish(job);
            request.result().complete(job);
        }
    }

    private void onCustomJobResponse(SetCustomMiningJobError response) {
        PendingCustomJob request =
                response.channelId() == current.id() ? pendingCustomJobs.remove(response.requestId()) : null;
        if (request != null) {
            request.fail(response.errorCode(), "the server rejected the custom job: " + response.errorCode());
        }
    }

    void close(String detail) {
        List<PendingCustomJob> unanswered = new ArrayList<>(pendingCustomJobs.values());
        pendingCustomJobs.clear();
        unanswered.forEach(request -> request.fail(CustomJobException.NOT_ANSWERED, detail));
    }

    /** A custom job that awaits the server's response. */
    private record PendingCustomJob(CustomWork work, CompletableFuture<Sv2Job> result) {
        void fail(String errorCode, String message) {
            result.completeExceptionally(new CustomJobException(errorCode, message));
        }
    }
}
