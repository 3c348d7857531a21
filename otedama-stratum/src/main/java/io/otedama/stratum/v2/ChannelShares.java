package io.otedama.stratum.v2;

import io.otedama.internal.ByteArrays;
import io.otedama.job.Job;
import io.otedama.session.ShareSubmission;
import io.otedama.share.ShareVerdict;
import io.otedama.stratum.v2.message.ErrorCodes;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesError;
import io.otedama.stratum.v2.message.SubmittedShare;
import java.util.Locale;

/**
 * Passes the shares of one Stratum V2 connection to the engine, and acknowledges or rejects them. Confined to the
 * event loop.
 */
final class ChannelShares {
    private final V2Loop loop;
    private final V2Outbound out;
    private final ChannelTable channels;
    private final V2Connection connection;

    ChannelShares(V2Connection connection) {
        this.connection = connection;
        this.loop = connection.loop;
        this.out = connection.out;
        this.channels = connection.channels;
    }

    void submit(SubmittedShare share) {
        MiningChannel channel = channels.find(share.channelId);
        if (channel == null) {
            refuse(share.channelId, share.sequenceNumber, ErrorCodes.INVALID_CHANNEL_ID);
        } else if (share.isExtended != channel.extended || share.extranonceSize != channel.extranonceSize()) {
            answer(channel, share.sequenceNumber, ShareVerdict.BAD_EXTRANONCE2);
        } else {
            submit(channel, share);
        }
    }

    private void submit(MiningChannel channel, SubmittedShare share) {
        ShareSubmission s = loop.submission;
        int high = Math.max(0, share.extranonceSize - Long.BYTES);
        s.extranonce2High = ByteArrays.bigEndian(share.extranonce, 0, high);
        s.extranonce2 = ByteArrays.bigEndian(share.extranonce, high, share.extranonceSize - high);
        s.extranonce2Size =
                share.isExtended ? share.extranonceSize : channel.session().extranonce2Size();
        s.fixedRoot = channel.fixedRoot;
        s.jobNumber = share.jobId;
        s.customJob = null;
        s.nonce = share.nonce;
        s.ntime = share.ntime;
        s.versionBits = share.version;
        s.hasVersionBits = true;
        s.isWholeVersion = true;
        s.worker = channel.worker();
        s.minTime = channel.minTime;
        if ((s.jobNumber & CustomWorkIntake.ID_BIT) != 0 && !findCustomJob(channel, s)) {
            refuse(channel.id, share.sequenceNumber, ErrorCodes.INVALID_JOB_ID);
            connection.guard().answered(channel.guarded(), ShareVerdict.JOB_NOT_FOUND);
            return;
        }
        channel.guarded().onShare(loop.nowNs());
        s.token = (s.jobNumber << 32) | share.sequenceNumber;
        ShareVerdict verdict = connection.submit(channel.session(), s);
        if (verdict == ShareVerdict.PENDING) {
            channel.inFlight.addLong(loop.nowNs());
        } else {
            answer(channel, s.token, verdict);
        }
    }

    private static boolean findCustomJob(MiningChannel channel, ShareSubmission s) {
        Job job = channel.customJobs.get((int) s.jobNumber);
        if (job == null) {
            return false;
        }
        s.customJob = job;
        s.jobNumber = job.number();
        s.minTime = 0; // The custom job's own minimum time applies.
        return true;
    }

    /** Handles the verdict on a pending submit. */
    void onVerdict(MiningChannel channel, long token, ShareVerdict verdict) {
        connection.onAnswered(channel.inFlight.pollLong());
        answer(channel, token, verdict);
    }

    private void answer(MiningChannel channel, long token, ShareVerdict verdict) {
        loop.terms().metrics().answered(verdict);
        long sequence = token & 0xffffffffL;
        if (verdict.isAccepted()) {
            channel.acknowledgement.add(sequence, channel.session().targetFor(token >>> 32), loop.nowNs());
            if (channel.acknowledgement.isFull(loop.shared.settings().acknowledgedShares())) {
                acknowledge(channel);
            }
        } else {
            refuse(channel.id, sequence, errorCode(verdict, channel.rolls()));
        }
        connection.guard().answered(channel.guarded(), verdict); // This may close the channel.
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
    void forget(MiningChannel channel) {
        acknowledge(channel);
        connection.forgetSubmits(channel.inFlight.size());
    }

    private void acknowledge(MiningChannel channel) {
        if (!channel.acknowledgement.isEmpty()) {
            channel.acknowledgement.write(out.frames(), channel.id);
            out.seal();
        }
    }

    private void refuse(long channelId, long sequence, String code) {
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
