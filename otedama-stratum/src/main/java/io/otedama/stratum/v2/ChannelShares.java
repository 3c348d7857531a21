package io.otedama.stratum.v2;

import io.otedama.chain.ShareTarget;
import io.otedama.internal.ByteArrays;
import io.otedama.job.Job;
import io.otedama.session.ShareSubmission;
import io.otedama.share.ShareVerdict;
import io.otedama.stratum.v2.message.ErrorCodes;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesError;
import io.otedama.stratum.v2.message.SubmittedShare;
import java.nio.ByteBuffer;
import java.util.Locale;
import org.agrona.collections.LongArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * Passes the shares of one Stratum V2 connection to the engine, and acknowledges or rejects them. Confined to the
 * event loop.
 */
final class ChannelShares {
    private final V2Loop loop;
    private final V2Outbound out;
    private final ChannelTable channels;
    private final V2Connection connection;
    private int queueBytes;

    ChannelShares(V2Connection connection) {
        this.connection = connection;
        this.loop = connection.loop;
        this.out = connection.out;
        this.channels = connection.channels;
    }

    /** @param workerName see {@link ShareSubmission#proxiedName} */
    void submit(SubmittedShare share, @Nullable ByteBuffer workerName) {
        MiningChannel channel = channels.find(share.channelId);
        if (channel == null) {
            reject(share.channelId, share.sequenceNumber, ErrorCodes.INVALID_CHANNEL_ID);
        } else if (share.isExtended != channel.extended || share.extranonceSize != channel.extranonceSize()) {
            respond(channel, share.sequenceNumber, ShareVerdict.BAD_EXTRANONCE2);
        } else {
            submit(channel, share, workerName);
        }
    }

    private void submit(MiningChannel channel, SubmittedShare share, @Nullable ByteBuffer workerName) {
        ShareSubmission submission = loop.submission;
        int highBytes = Math.max(0, share.extranonceSize - Long.BYTES);
        submission.extranonce2High = ByteArrays.bigEndian(share.extranonce, 0, highBytes);
        submission.extranonce2 = ByteArrays.bigEndian(share.extranonce, highBytes, share.extranonceSize - highBytes);
        submission.extranonce2Size =
                share.isExtended ? share.extranonceSize : channel.session().extranonce2Size();
        submission.fixedRoot = channel.fixedRoot;
        submission.jobNumber = share.jobId;
        submission.customJob = null;
        submission.nonce = share.nonce;
        submission.ntime = share.ntime;
        submission.versionBits = share.version;
        submission.hasVersionBits = true;
        submission.isWholeVersion = true;
        submission.worker = channel.worker();
        submission.proxiedName = workerName;
        submission.minTime = channel.minTime;
        if ((submission.jobNumber & CustomWorkIntake.ID_BIT) != 0 && !findCustomJob(channel, submission)) {
            reject(channel.id, share.sequenceNumber, ErrorCodes.INVALID_JOB_ID);
            connection.guard().onVerdict(channel.guarded(), ShareVerdict.JOB_NOT_FOUND);
            return;
        }
        channel.guarded().onShare(loop.nowNs());
        submission.token = (submission.jobNumber << 32) | share.sequenceNumber;
        ShareVerdict verdict = connection.submit(channel.session(), submission);
        if (verdict == ShareVerdict.PENDING) {
            queueBytes -= heldBytes(channel);
            channel.inFlight.addLong(loop.nowNs());
            queueBytes += heldBytes(channel);
        } else {
            respond(channel, submission.token, verdict);
        }
    }

    private boolean findCustomJob(MiningChannel channel, ShareSubmission submission) {
        CustomJobTable jobs = connection.customJobTable;
        Job job = jobs == null ? null : jobs.find(channel, submission.jobNumber);
        if (job == null) {
            return false;
        }
        submission.customJob = job;
        submission.jobNumber = job.number();
        submission.minTime = 0; // The custom job's own minimum time applies.
        return true;
    }

    /** Returns by how much the channels' queues of pending submits have grown. They never shrink. */
    int heldBytes() {
        return queueBytes;
    }

    private static int heldBytes(MiningChannel channel) {
        return Long.BYTES * (channel.inFlight.capacity() - LongArrayQueue.MIN_CAPACITY);
    }

    /** Handles the verdict on a pending submit. */
    void onVerdict(MiningChannel channel, long token, ShareVerdict verdict) {
        connection.onVerdictReceived(channel.inFlight.pollLong());
        respond(channel, token, verdict);
    }

    private void respond(MiningChannel channel, long token, ShareVerdict verdict) {
        loop.context().metrics().recordVerdict(verdict);
        long sequence = token & 0xffffffffL;
        if (verdict.isAccepted()) {
            ShareTarget target = channel.session().targetFor(token >>> 32);
            channel.acknowledgement.add(sequence, target, loop.nowNs());
            if (connection.declarer != null && target != null) {
                connection.declarer.onWork(target.work());
            }
            if (channel.acknowledgement.isFull(loop.shared.settings().acknowledgedShares())) {
                acknowledge(channel);
            }
        } else {
            reject(channel.id, sequence, errorCode(verdict, channel.allowsVersionRolling()));
        }
        connection.guard().onVerdict(channel.guarded(), verdict); // This may close the channel.
    }

    /** Acknowledges the shares that have waited long enough. Called once a second. */
    void tick(long nowNs) {
        long maxWaitNs = loop.shared.settings().acknowledgeWait().toNanos();
        for (MiningChannel channel : channels.all()) {
            if (channel.acknowledgement.isOverdue(maxWaitNs, nowNs)) {
                acknowledge(channel);
            }
        }
    }

    /** Acknowledges all accepted shares. Call before closing the connection or a channel. */
    void acknowledgeAll() {
        channels.all().forEach(this::acknowledge);
    }

    /** Acknowledges a closing channel's accepted shares and stops waiting for its outstanding verdicts. */
    void onChannelClosed(MiningChannel channel) {
        acknowledge(channel);
        connection.forgetSubmits(channel.inFlight.size());
        queueBytes -= heldBytes(channel);
    }

    private void acknowledge(MiningChannel channel) {
        if (!channel.acknowledgement.isEmpty()) {
            channel.acknowledgement.write(out.frames(), channel.id);
            out.seal();
        }
    }

    private void reject(long channelId, long sequence, String code) {
        out.send(new SubmitSharesError(channelId, sequence, code));
    }

    /**
     * Returns the error code for a rejected share, using the reference implementation's code where there is one.
     *
     * @param rolling whether the channel may roll the version
     */
    private static String errorCode(ShareVerdict verdict, boolean rolling) {
        return switch (verdict) {
            case JOB_NOT_FOUND -> ErrorCodes.INVALID_JOB_ID;
            case STALE -> ErrorCodes.STALE_SHARE;
            case DUPLICATE -> ErrorCodes.DUPLICATE_SHARE;
            case LOW_DIFFICULTY -> ErrorCodes.DIFFICULTY_TOO_LOW;
            case BAD_EXTRANONCE2 -> ErrorCodes.BAD_EXTRANONCE_SIZE;
            case BAD_VERSION_BITS ->
                rolling ? ErrorCodes.INVALID_NON_ROLLABLE_VERSION_BIT : ErrorCodes.VERSION_ROLLING_NOT_ALLOWED;
            case TIME_TOO_OLD, TIME_TOO_NEW, UNAUTHORIZED, NOT_SUBSCRIBED -> ErrorCodes.INVALID_SHARE;
            default -> verdict.name().toLowerCase(Locale.ROOT).replace('_', '-');
        };
    }
}
