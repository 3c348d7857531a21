package io.otedama.stratum.client.sv2;

import io.otedama.internal.RecentMap;
import io.otedama.job.CustomWork;
import io.otedama.stratum.client.ExtranonceSpace;
import io.otedama.stratum.client.ProtocolException;
import io.otedama.stratum.transport.JobParts;
import io.otedama.stratum.v2.frame.FrameWriter;
import io.otedama.stratum.v2.message.MiningMessages.SetNewPrevHash;
import io.otedama.stratum.v2.message.SetupFlags;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the future and active jobs of one channel, and their previous block. Does no I/O; confined to the event loop.
 *
 * <ul>
 *   <li>A job without {@code min_ntime} is a future job. It is stored with the extranonce prefix in force when it
 *       arrives.
 *   <li>SetNewPrevHash activates the stored job that it names, and drops all other jobs, whether stored or active.
 *   <li>A job with {@code min_ntime} becomes active immediately, on the latest previous block.
 *   <li>SetTarget applies to jobs that become active later, including stored ones, but never to a job that is already
 *       active.
 *   <li>SetExtranoncePrefix applies to jobs that arrive later.
 * </ul>
 */
final class JobTracker {
    /** The maximum number of future jobs stored; the oldest is evicted first. */
    static final int MAX_FUTURE_JOBS = 64;

    private record FutureJob(Sv2Channel channel, JobNotice notice) {}

    private final int versionMask;
    private final Map<Long, FutureJob> futureJobs = RecentMap.byAge(MAX_FUTURE_JOBS);
    private Sv2Channel channel;
    private @Nullable SetNewPrevHash tip;

    /** @param versionMask the version bits that the client rolls if the job allows it */
    JobTracker(Sv2Channel channel, int versionMask) {
        boolean fixed = (channel.setupFlags() & SetupFlags.REQUIRES_FIXED_VERSION) != 0;
        this.versionMask = fixed ? 0 : versionMask;
        this.channel = channel;
    }

    /** Applies a new target, extranonce or group. Jobs that are already active are not affected. */
    void updateChannel(Sv2Channel changed) {
        channel = changed;
    }

    int futureJobCount() {
        return futureJobs.size();
    }

    /**
     * Adds a job that the server has announced.
     *
     * @param minTime the job's {@code min_ntime}, or {@link FrameWriter#ABSENT} for a future job
     * @return the job if it is active immediately, otherwise null
     * @throws ProtocolException if the job should be active but no previous block is known
     */
    @Nullable
    Sv2Job add(JobNotice notice, long minTime) {
        if (minTime == FrameWriter.ABSENT) {
            futureJobs.remove(notice.jobId()); // Removed first, so that it is reinserted as the newest.
            futureJobs.put(notice.jobId(), new FutureJob(channel, notice));
            return null;
        }
        if (tip == null) {
            throw new ProtocolException("job " + notice.jobId() + " came before any SetNewPrevHash");
        }
        return activate(channel, notice, notice.toParts(tip.prevHash(), minTime, tip.nbits()));
    }

    /**
     * Handles a new previous block, and returns the future job that it activates.
     *
     * @throws ProtocolException if that job is not stored
     */
    Sv2Job onPrevHash(SetNewPrevHash message) {
        FutureJob futureJob = futureJobs.remove(message.jobId());
        if (futureJob == null) {
            throw new ProtocolException("SetNewPrevHash refers to job " + message.jobId() + ", which is not among the "
                    + futureJobs.size() + " future jobs");
        }
        futureJobs.clear();
        tip = message;
        return activate(
                futureJob.channel(),
                futureJob.notice(),
                futureJob.notice().toParts(tip.prevHash(), tip.minNtime(), tip.nbits()));
    }

    /** Activates a custom job that the server has accepted. */
    Sv2Job activateCustom(long jobId, CustomWork work) {
        ExtranonceSpace space = channel.extranonce();
        JobNotice notice = JobNotice.of(jobId, work, space.extranonce1Bytes().length + space.extranonce2Size());
        return activate(channel, notice, notice.toParts(work.previousBlock(), work.minTime(), work.bits()));
    }

    private Sv2Job activate(Sv2Channel channelAtArrival, JobNotice notice, JobParts parts) {
        try {
            return new Sv2Job(channelAtArrival, notice, parts, channel.target(), notice.rollable() ? versionMask : 0);
        } catch (IllegalArgumentException e) {
            throw new ProtocolException("job " + notice.jobId() + ": " + e.getMessage(), e);
        }
    }
}
