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
final class JobBook {
    /** Jobs that wait for their previous block; the oldest makes room. */
    static final int MAX_FUTURE_JOBS = 64;

    private record Stored(Sv2Channel channel, JobNotice notice) {}

    private final int versionMask;
    private final Map<Long, Stored> future = RecentMap.byAge(MAX_FUTURE_JOBS);
    private Sv2Channel channel;
    private @Nullable SetNewPrevHash tip;

    /**
     * @param versionMask bits that the client would roll where the job allows it
     */
    JobBook(Sv2Channel channel, int versionMask) {
        boolean fixed = (channel.setupFlags() & SetupFlags.REQUIRES_FIXED_VERSION) != 0;
        this.versionMask = fixed ? 0 : versionMask;
        this.channel = channel;
    }

    /** Other target, extranonce or group: for what comes, not for what was. */
    void change(Sv2Channel changed) {
        channel = changed;
    }

    int futureJobs() {
        return future.size();
    }

    /**
     * A job was announced.
     *
     * @param minTime {@link FrameWriter#ABSENT} for a future job
     * @return the job when it is active at once, else null
     * @throws ProtocolException when it is to be active and no previous block is known
     */
    @Nullable
    Sv2Job add(JobNotice notice, long minTime) {
        if (minTime == FrameWriter.ABSENT) {
            future.remove(notice.jobId()); // enters again as the youngest
            future.put(notice.jobId(), new Stored(channel, notice));
            return null;
        }
        if (tip == null) {
            throw new ProtocolException("job " + notice.jobId() + " came before any SetNewPrevHash");
        }
        return activate(channel, notice, notice.on(tip.prevHash(), minTime, tip.nbits()));
    }

    /**
     * There is a new block to build on.
     *
     * @throws ProtocolException when the job that it names is not stored
     */
    Sv2Job onPrevHash(SetNewPrevHash message) {
        Stored named = future.remove(message.jobId());
        if (named == null) {
            throw new ProtocolException("SetNewPrevHash refers to job " + message.jobId() + ", which is not among the "
                    + future.size() + " future jobs");
        }
        future.clear();
        tip = message;
        return activate(
                named.channel(), named.notice(), named.notice().on(tip.prevHash(), tip.minNtime(), tip.nbits()));
    }

    /** A job of the miner's own. */
    Sv2Job custom(long jobId, CustomWork work) {
        ExtranonceSpace space = channel.extranonce();
        JobNotice notice = JobNotice.of(jobId, work, space.extranonce1Bytes().length + space.extranonce2Size());
        return activate(channel, notice, notice.on(work.previousBlock(), work.minTime(), work.bits()));
    }

    private Sv2Job activate(Sv2Channel arrivedOn, JobNotice notice, JobParts parts) {
        try {
            return new Sv2Job(arrivedOn, notice, parts, channel.target(), notice.rollable() ? versionMask : 0);
        } catch (IllegalArgumentException e) {
            throw new ProtocolException("job " + notice.jobId() + ": " + e.getMessage(), e);
        }
    }
}
