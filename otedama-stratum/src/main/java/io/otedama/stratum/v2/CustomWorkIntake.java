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
    private final ChannelTable channels;
    private final ChannelJobs channelJobs;
    private final JobTokens tokens;
    private final DeclaredJobTable declared;
    private final @Nullable CustomJobs jobs; // Null if the pool does not accept custom jobs.
    private @Nullable Wish ahead;
    private long made;

    CustomWorkIntake(V2Loop loop, V2Outbound out, ChannelTable channels, ChannelJobs channelJobs) {
        this.tokens = loop.shared.tokens();
        this.declared = loop.shared.declarations().jobs();
        this.jobs = loop.terms().ingress().customJobs();
        this.log = loop.terms().log();
        this.out = out;
        this.channels = channels;
        this.channelJobs = channelJobs;
    }

    void take(SetCustomMiningJob wish, long nowNs) {
        List<MiningChannel> named = selecting(wish.channelId());
        if (jobs == null) {
            refuse(wish, ErrorCodes.JD_NOT_SUPPORTED);
        } else if (named.isEmpty()) {
            refuse(wish, ErrorCodes.INVALID_CHANNEL_ID);
        } else if (!tokens.isValid(wish.miningJobToken())) {
            refuse(wish, ErrorCodes.INVALID_MINING_JOB_TOKEN);
        } else {
            refuseWaiting();
            Wish whole = new Wish(wish, work(wish), declared.find(wish.miningJobToken()), nowNs);
            if (jobs.isAhead(whole.work)) {
                ahead = whole;
            } else {
                make(whole, named, jobs);
            }
        }
    }

    /**
     * Accepts the deferred request if the pool's new job has reached its block.
     *
     * @return true if something was written
     */
    boolean onNewBlock() {
        Wish waiting = ahead;
        if (waiting == null || jobs == null || jobs.isAhead(waiting.work)) {
            return false;
        }
        ahead = null;
        List<MiningChannel> named = selecting(waiting.message.channelId());
        if (!named.isEmpty()) {
            make(waiting, named, jobs);
        }
        return !named.isEmpty();
    }

    /** Returns the addressed channel, or the channels of the addressed group, that mine custom jobs. */
    private List<MiningChannel> selecting(long channelId) {
        return channels.named(channelId).stream()
                .filter(channel -> channel.ownWork)
                .toList();
    }

    /**
     * Rejects a deferred request that has waited too long, because the miner must be on another chain. Called once a
     * second.
     */
    void tick(long nowNs) {
        if (ahead != null && nowNs - ahead.sinceNs >= MAX_WAIT_NS) {
            refuseWaiting();
        }
    }

    private void refuseWaiting() {
        if (ahead != null) {
            refuse(ahead.message, ErrorCodes.STALE_CHAIN_TIP);
            ahead = null;
        }
    }

    private void make(Wish wish, List<MiningChannel> named, CustomJobs factory) {
        try {
            Job job = factory.make(wish.work, wish.declared);
            long id = ID_BIT | made++; // The job has the same ID on all channels.
            for (MiningChannel channel : named) {
                channelJobs.assignCustom(channel, job);
                channel.customJobs.put((int) id, job);
            }
            out.send(new SetCustomMiningJobSuccess(wish.message.channelId(), wish.message.requestId(), id));
        } catch (CustomWorkException e) {
            refuse(wish.message, e.errorCode());
        }
    }

    private static CustomWork work(SetCustomMiningJob wish) {
        return new CustomWork(
                (int) wish.version(),
                wish.prevHash(),
                wish.minNtime(),
                (int) wish.nbits(),
                (int) wish.coinbaseTxVersion(),
                wish.coinbasePrefix(),
                (int) wish.coinbaseTxInputNSequence(),
                wish.coinbaseTxOutputs(),
                (int) wish.coinbaseTxLocktime(),
                wish.merklePath());
    }

    private void refuse(SetCustomMiningJob wish, String code) {
        log.info("custom job " + code, "rejected a custom job: " + code);
        out.send(new SetCustomMiningJobError(wish.channelId(), wish.requestId(), code));
    }

    private record Wish(
            SetCustomMiningJob message,
            CustomWork work,
            @Nullable DeclaredJob declared,
            long sinceNs) {}
}
