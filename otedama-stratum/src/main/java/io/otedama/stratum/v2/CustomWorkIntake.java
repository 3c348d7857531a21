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
    /** Ids of custom jobs have this bit, the pool's own never do. */
    static final long ID_BIT = 0x8000_0000L;

    /** How long the pool's node may be behind a miner's. */
    private static final long MAX_WAIT_NS = 5_000_000_000L;

    private final RepeatLog log;
    private final V2Outbound out;
    private final ChannelTable channels;
    private final ChannelJobs channelJobs;
    private final JobTokens tokens;
    private final DeclaredJobTable declared;
    private final @Nullable CustomJobs jobs; // null when the pool takes no such work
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
     * A new job has come: what waited for its block is taken now.
     *
     * @return true when something was written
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

    /** The channel, or those of the group, that select their work. */
    private List<MiningChannel> selecting(long channelId) {
        return channels.named(channelId).stream()
                .filter(channel -> channel.ownWork)
                .toList();
    }

    /** Each second: whoever has waited too long is on another chain. */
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
            long id = ID_BIT | made++; // one name on all channels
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
