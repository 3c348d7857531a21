package io.otedama.stratum.v2;

import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.job.WideCoinbase;
import io.otedama.security.GuardedWorker;
import io.otedama.security.RepeatLog;
import io.otedama.session.MinerSession;
import io.otedama.stratum.loop.PeerGuard;
import io.otedama.stratum.v2.message.ErrorCodes;
import io.otedama.stratum.v2.message.MiningMessages.CloseChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannelSuccess;
import io.otedama.stratum.v2.message.MiningMessages.OpenMiningChannelError;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannelSuccess;
import io.otedama.stratum.v2.message.MiningMessages.UpdateChannel;
import io.otedama.stratum.v2.message.MiningMessages.UpdateChannelError;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Opens, changes and closes the channels of one connection. Event loop only. */
final class ChannelOpening {
    private static final String COINBASE_TOO_LARGE = "coinbase-too-large-for-firmware";

    private final V2Loop loop;
    private final V2Outbound out;
    private final V2Connection connection;
    private final ChannelTable channels;
    private final ChannelJobs jobs;
    private final ChannelShares shares;
    private final String userAgent;
    private final boolean ownWork;

    /**
     * @param userAgent what the client says it is: decides how large its coinbases may be
     * @param ownWork true for a client that selects its work itself
     */
    ChannelOpening(
            V2Loop loop,
            V2Outbound out,
            V2Connection connection,
            ChannelTable channels,
            ChannelJobs jobs,
            ChannelShares shares,
            String userAgent,
            boolean ownWork) {
        this.loop = loop;
        this.out = out;
        this.connection = connection;
        this.channels = channels;
        this.jobs = jobs;
        this.shares = shares;
        this.userAgent = userAgent;
        this.ownWork = ownWork;
    }

    void open(OpenStandardMiningChannel wish) {
        if (ownWork) {
            refuse(wish.requestId(), ErrorCodes.STANDARD_CHANNELS_NOT_SUPPORTED_FOR_CUSTOM_WORK);
            return;
        }
        MiningChannel channel =
                open(wish.requestId(), false, wish.userIdentity(), wish.nominalHashRate(), wish.maxTarget());
        if (channel != null) {
            byte[] prefix = channel.extranoncePrefix();
            new OpenStandardMiningChannelSuccess(
                            wish.requestId(),
                            channel.id(),
                            targetOf(channel, wish.maxTarget()),
                            prefix,
                            channel.group())
                    .encode(out.frames());
            begin(channel);
        }
    }

    void open(OpenExtendedMiningChannel wish) {
        if (jobs.isStandardOnly()) {
            refuse(wish.requestId(), ErrorCodes.EXTENDED_CHANNELS_NOT_SUPPORTED_FOR_STANDARD_JOBS);
            return;
        }
        MiningChannel channel =
                open(wish.requestId(), true, wish.userIdentity(), wish.nominalHashRate(), wish.maxTarget());
        if (channel == null) {
            return;
        }
        if (!hasExtranonce(channel, wish.minExtranonceSize())) {
            end(channel);
            loop.terms()
                    .log()
                    .info(
                            "extranonce",
                            RepeatLog.clean(userAgent) + " at " + connection.remoteAddress() + " wants "
                                    + wish.minExtranonceSize() + " bytes of extranonce: there is room for "
                                    + channel.extranonceSize());
            refuse(wish.requestId(), ErrorCodes.MIN_EXTRANONCE_SIZE_TOO_LARGE);
            return;
        }
        byte[] prefix = channel.extranoncePrefix();
        new OpenExtendedMiningChannelSuccess(
                        wish.requestId(),
                        channel.id(),
                        targetOf(channel, wish.maxTarget()),
                        channel.extranonceSize(),
                        prefix,
                        channel.group())
                .encode(out.frames());
        begin(channel);
    }

    /** As many bytes as the client needs: those of all channels, or more when the coinbase of the present job has room. */
    private boolean hasExtranonce(MiningChannel channel, int least) {
        V2Job job = loop.currentJob();
        int usual = channel.extranonceSize();
        if (least > usual
                && least <= WideCoinbase.EXTRANONCE2_BYTES
                && (job == null || WideCoinbase.hasRoom(channel.variantOf(job.job()), usual))) {
            channel.widen();
        }
        return least <= channel.extranonceSize();
    }

    private @Nullable MiningChannel open(
            long requestId, boolean extended, String user, float hashrate, Target maxTarget) {
        if (!isHashrate(hashrate)) {
            return refuse(requestId, ErrorCodes.INVALID_NOMINAL_HASHRATE);
        }
        if (channels.isFull()) {
            return refuse(requestId, "too-many-channels");
        }
        int maxInFlight = loop.terms().limits().maxInFlightSubmits();
        MiningChannel channel = new MiningChannel(channels.nextId(), extended, ownWork, connection, maxInFlight);
        String refusal = loop.gate().enter(connection.address());
        if (refusal != null) {
            return refuse(requestId, refusal);
        }
        MinerSession session = loop.lane().connect(channel, connection.port());
        if (session == null) {
            loop.gate().leave(connection.address());
            return refuse(requestId, ChannelGate.POOL_FULL);
        }
        PeerGuard.Login login = connection.guard().login(session, user, "");
        if (!(login instanceof PeerGuard.Admitted admitted)) {
            disconnect(session);
            return ((PeerGuard.Refused) login).banned()
                    ? turnAway(requestId, channel, maxTarget)
                    : refuse(requestId, ErrorCodes.UNKNOWN_USER);
        }
        prepare(session, hashrate, maxTarget);
        channel.open(session, admitted.worker(), admitted.guarded());
        channel.easiestTarget = maxTarget;
        return assignFirstJob(requestId, channel);
    }

    private @Nullable MiningChannel assignFirstJob(long requestId, MiningChannel channel) {
        V2Job job = loop.currentJob();
        if (job != null) {
            if (isTooLarge(job, channel)) {
                end(channel);
                return refuse(requestId, COINBASE_TOO_LARGE);
            }
            channel.session().assign(job.job());
        }
        return channel;
    }

    /** Tells the operator when it is: the protocol has a code for it, and no words. */
    private boolean isTooLarge(V2Job job, MiningChannel channel) {
        String reason = channel.refusalOf(job.job());
        if (reason != null) {
            String worker = Objects.requireNonNull(channel.worker()).name();
            connection.guard().logRefusal(worker, reason);
        }
        return reason != null;
    }

    /**
     * Ends the channels whose firmware cannot take the coinbase of a new job, and says so.
     *
     * @return true when there were any
     */
    boolean dismissFrom(V2Job job) {
        List<MiningChannel> unable = channels.all().stream()
                .filter(channel -> !channel.passesOver(job) && isTooLarge(job, channel))
                .toList();
        unable.forEach(channel -> dismiss(channel, COINBASE_TOO_LARGE));
        return !unable.isEmpty();
    }

    /** What a session must know before its first job is assigned. */
    private void prepare(MinerSession session, float hashrate, Target maxTarget) {

        session.identify(userAgent);
        session.allowVersionRolling();
        session.nominalHashrate(hashes(hashrate));
        session.easiestTarget(maxTarget);
    }

    private @Nullable MiningChannel turnAway(long requestId, MiningChannel banned, Target maxTarget) {
        if (channels.isEmpty()) {
            return refuse(requestId, BannedChannel.REASON);
        }

        BannedChannel.send(
                out, requestId, banned, maxTarget, channels.all().iterator().next());
        return null;
    }

    /** The target of the first job; before there is one, what the miner asked for: the first job then brings another. */
    private static Target targetOf(MiningChannel channel, Target maxTarget) {
        ShareTarget target = channel.session().currentTarget();
        return target == null ? maxTarget : target.target();
    }

    private void begin(MiningChannel channel) {
        out.seal();
        channels.add(channel);
        V2Job job = loop.currentJob();
        if (job != null) {
            jobs.sendFirst(channel, job);
            connection.spoke();
        }
    }

    private @Nullable MiningChannel refuse(long requestId, String code) {
        out.send(new OpenMiningChannelError(requestId, code));
        return null;
    }

    private static boolean isHashrate(float hashrate) {
        return Float.isFinite(hashrate) && hashrate >= 0;
    }

    private static BigInteger hashes(float hashrate) {
        return new BigDecimal(hashrate).toBigInteger();
    }

    /** What changes is said by SetTarget, with the next job; when nothing does, at once, for those who wait for it. */
    void update(UpdateChannel wish) {
        MiningChannel channel = channels.find(wish.channelId());
        if (channel == null) {
            refuseUpdate(wish.channelId(), ErrorCodes.INVALID_CHANNEL_ID);
        } else if (!isHashrate(wish.nominalHashRate())) {
            refuseUpdate(wish.channelId(), ErrorCodes.INVALID_NOMINAL_HASHRATE);
        } else {
            channel.session().nominalHashrate(hashes(wish.nominalHashRate()));
            channel.session().easiestTarget(wish.maximumTarget());
            channel.easiestTarget = wish.maximumTarget();
            jobs.confirmTarget(channel);
        }
    }

    private void refuseUpdate(long channelId, String code) {
        out.send(new UpdateChannelError(channelId, code));
    }

    boolean hasChannels() {
        return !channels.isEmpty();
    }

    /** Closes a channel, or all of a group. */
    void close(CloseChannel wish) {
        channels.named(wish.channelId()).forEach(this::close);
    }

    void closeAll() {
        channels.copy().forEach(this::close);
    }

    private void close(MiningChannel channel) {
        shares.forget(channel);
        channels.remove(channel);
        end(channel);
    }

    /** Each second: ends the channels of a worker whose ban was spoken on another connection. */
    void expelBanned() {
        GuardedWorker banned = null;
        for (MiningChannel channel : channels.all()) {
            banned = channel.guarded().isBanned() ? channel.guarded() : banned;
        }
        if (banned != null) {
            expel(banned);
        }
    }

    /** Ends all channels of a banned worker, and says so. */
    void expel(GuardedWorker culprit) {
        for (MiningChannel channel : channels.copy()) {
            if (channel.guarded().equals(culprit)) {
                dismiss(channel, BannedChannel.REASON);
            }
        }
    }

    private void dismiss(MiningChannel channel, String code) {
        close(channel);
        out.send(new CloseChannel(channel.id(), code));
    }

    private void end(MiningChannel channel) {
        connection.guard().forget(channel.guarded());
        disconnect(channel.session());
    }

    private void disconnect(MinerSession session) {
        loop.lane().disconnect(session);
        loop.gate().leave(connection.address());
    }
}
