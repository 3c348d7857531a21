package io.otedama.stratum.v2;

import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.spi.JobVariant;
import io.otedama.spi.MiningJob;
import io.otedama.stratum.loop.LoopJob;
import io.otedama.stratum.v2.frame.FrameWriter;
import io.otedama.stratum.v2.message.MiningMessages.NewExtendedMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.NewMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.SetNewPrevHash;
import io.otedama.stratum.v2.message.MiningMessages.SetTarget;
import java.util.Objects;

/**
 * Sends jobs and targets to the channels of one Stratum V2 connection. Confined to the event loop.
 *
 * <p>If the previous block or its difficulty bits have changed, or the time has gone back, a channel gets a future job
 * followed by SetNewPrevHash. Otherwise it gets a job with {@code min_ntime}, which is active immediately. SetTarget is
 * sent first where needed.
 *
 * <p>If several channels all accept extended jobs and share one coinbase, SetTarget goes to each channel that needs
 * it, and a single job is then sent to their group.
 */
final class ChannelJobs {
    /**
     * How far a channel's minimum time may be ahead of a job's time. Shares for an upstream job may be ten minutes
     * ahead.
     */
    private static final long MAX_TIME_LEAD_SECONDS = 300;

    private final V2Loop loop;
    private final V2Outbound out;
    private final ChannelTable channels;

    /** Whether the client cannot compute a merkle root, so that standard channels always get their own jobs. */
    boolean standardJobsOnly;

    ChannelJobs(V2Loop loop, V2Outbound out, ChannelTable channels) {
        this.loop = loop;
        this.out = out;
        this.channels = channels;
    }

    /** Resends the current target, unless a difficulty change is pending. */
    void confirmTarget(MiningChannel channel) {
        if (!channel.session().hasPendingDifficulty()) {
            repeatTarget(channel);
        }
    }

    /**
     * Resends the current target, capped at the client's latest maximum target; exceeding that would make the client
     * disconnect.
     */
    private void repeatTarget(MiningChannel channel) {
        ShareTarget target = channel.session().currentTarget();
        if (target != null) {
            Target current = target.target();
            boolean withinMax = current.compareTo(channel.maxTarget) <= 0;
            out.send(new SetTarget(channel.id, withinMax ? current : channel.maxTarget));
        }
    }

    boolean isWanted(LoopJob job) {
        for (MiningChannel channel : channels.all()) {
            if (!channel.skips(job)) {
                return true;
            }
        }
        return false;
    }

    /** Resends a target as a keep-alive, even while a new target is waiting for its job. */
    void sendKeepAlive() {
        if (!channels.isEmpty()) {
            repeatTarget(channels.first());
        }
    }

    void send(LoopJob job) {
        if (isForGroup(job)) {
            sendToGroup(job.job());
            return;
        }
        for (MiningChannel channel : channels.all()) {
            if (!channel.skips(job)) {
                assign(channel, job.job());
                send(channel, job.job());
            }
        }
    }

    private void assign(MiningChannel channel, MiningJob job) {
        if (channel.session().assign(job)) {
            writeTarget(channel);
        }
    }

    private void writeTarget(MiningChannel channel) {
        ShareTarget target = channel.session().currentTarget();
        if (target != null) {
            new SetTarget(channel.id, target.target()).encode(out.frames());
        }
    }

    /**
     * Fixes the target of a custom job, and sends it if it has changed. Must precede the job's acceptance, because the
     * client keeps the target that it knows at that moment. The pool's job of the same number may still be on its way
     * to this connection.
     */
    void assignCustom(MiningChannel channel, MiningJob job) {
        if (channel.session().assignCustom(job)) {
            writeTarget(channel);
            out.seal();
        }
    }

    /**
     * Sends a job that has been assigned. A channel that mines custom jobs gets only the frames that were already
     * written.
     */
    void send(MiningChannel channel, MiningJob job) {
        if (channel.selectsWork) {
            channel.lastJobNumber = job.number();
        } else {
            write(channel.id, channel, job, minNtime(channel, job));
            recordSent(channel, job);
        }
        out.seal();
    }

    /**
     * Returns whether the job needs a SetNewPrevHash. Only that message carries the bits, which a test network changes
     * within a block, and only it can lower the earliest time, as a switch between upstream pools may require.
     */
    private static boolean isNewBlockFor(MiningChannel channel, MiningJob job) {
        Hash256 sentPreviousBlock = channel.previousBlock;
        return sentPreviousBlock == null
                || !job.previousBlock().equals(sentPreviousBlock)
                || job.bits() != channel.bits
                || Integer.toUnsignedLong(channel.minTime) - job.curTime() > MAX_TIME_LEAD_SECONDS;
    }

    /** Returns the job ID that miners use. */
    private static long jobId(MiningJob job) {
        return job.number() & 0xffffffffL;
    }

    /**
     * Writes a job. A future job is followed by the SetNewPrevHash that activates it.
     *
     * @param id the channel ID or group ID
     */
    private void write(long id, MiningChannel channel, MiningJob job, long minNtime) {
        FrameWriter frames = out.frames();
        JobVariant variant = channel.variantOf(job);
        if (channel.extended || id == ChannelTable.GROUP) {
            new NewExtendedMiningJob(
                            id,
                            jobId(job),
                            minNtime,
                            job.version(),
                            channel.allowsVersionRolling(),
                            job.merkleBranch(),
                            variant.coinbasePrefix(),
                            variant.coinbaseSuffix())
                    .encode(frames);
        } else {
            Hash256 root = loop.merkleRoot(job, variant, channel.extranoncePrefix());
            new NewMiningJob(id, jobId(job), minNtime, job.version(), root).encode(frames);
        }
        if (minNtime == FrameWriter.ABSENT) {
            new SetNewPrevHash(id, jobId(job), job.previousBlock(), job.curTime(), job.bits()).encode(frames);
        }
    }

    /**
     * Returns the job's {@code min_ntime}, which is absent for a future job. It is never earlier than the time in the
     * last SetNewPrevHash, because such shares would be rejected.
     */
    private static long minNtime(MiningChannel channel, MiningJob job) {
        return isNewBlockFor(channel, job)
                ? FrameWriter.ABSENT
                : Math.max(job.curTime(), Integer.toUnsignedLong(channel.minTime));
    }

    private static void recordSent(MiningChannel channel, MiningJob job) {
        channel.lastJobNumber = job.number();
        if (isNewBlockFor(channel, job)) {
            boolean sameBlock = Objects.equals(job.previousBlock(), channel.previousBlock);
            // On the same tip, older shares that are still in flight remain valid.
            long earlier = Math.min(Integer.toUnsignedLong(channel.minTime), job.curTime());
            channel.minTime = (int) (sameBlock ? earlier : job.curTime());
            channel.previousBlock = job.previousBlock();
            channel.bits = job.bits();
        }
    }

    // ---- the group

    private boolean isForGroup(LoopJob job) {
        if (standardJobsOnly || channels.size() < 2 || !job.isForAllSessions()) {
            return false;
        }
        MiningChannel first = channels.first();
        for (MiningChannel channel : channels.all()) {
            if (channel.selectsWork || channel.skips(job) || !canShareJob(channel, first, job.job())) {
                return false;
            }
        }
        return true;
    }

    // Each variant is one object; at worst, an equal copy makes the job be sent per channel.
    @SuppressWarnings("ReferenceEquality")
    private static boolean canShareJob(MiningChannel channel, MiningChannel first, MiningJob job) {
        return isNewBlockFor(channel, job) == isNewBlockFor(first, job)
                && channel.variantOf(job) == first.variantOf(job);
    }

    private void sendToGroup(MiningJob job) {
        MiningChannel first = channels.first();
        long minNtime = minNtime(first, job);
        for (MiningChannel channel : channels.all()) {
            minNtime = Math.max(minNtime, minNtime(channel, job)); // Either all values are absent or none is.
            assign(channel, job);
        }
        write(ChannelTable.GROUP, first, job, minNtime);
        for (MiningChannel channel : channels.all()) {
            recordSent(channel, job);
        }
        out.seal();
    }
}
