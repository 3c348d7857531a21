package io.otedama.stratum.v2;

import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.job.WideCoinbase;
import io.otedama.security.AddressVerdict;
import io.otedama.security.GuardedWorker;
import io.otedama.security.RepeatLog;
import io.otedama.session.MinerSession;
import io.otedama.stratum.loop.LoopJob;
import io.otedama.stratum.loop.PeerGuard;
import io.otedama.stratum.transport.Rejections;
import io.otedama.stratum.v2.frame.FrameException;
import io.otedama.stratum.v2.message.ErrorCodes;
import io.otedama.stratum.v2.message.MessageReader;
import io.otedama.stratum.v2.message.MiningMessages.CloseChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannelSuccess;
import io.otedama.stratum.v2.message.MiningMessages.OpenMiningChannelError;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenStandardMiningChannelSuccess;
import io.otedama.stratum.v2.message.MiningMessages.SetCustomMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.UpdateChannel;
import io.otedama.stratum.v2.message.MiningMessages.UpdateChannelError;
import io.otedama.stratum.v2.message.SubmittedShare;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;

/**
 * The server side of the Mining Protocol for one miner or proxy: opens, updates and closes channels, and dispatches
 * shares and custom jobs. Confined to the event loop.
 */
final class MiningDialog implements Dialog {
    private static final String POOL_FULL = "pool-takes-no-more-channels";
    private static final String ADDRESS_FULL = "too-many-channels-from-this-address";
    private static final String WORKER_BANNED = "worker-banned";
    private static final String COINBASE_TOO_LARGE = "coinbase-too-large-for-firmware";

    private final V2Loop loop;
    private final V2Outbound out;
    private final V2Connection connection;
    private final ChannelTable channels;
    private final ChannelJobs jobs;
    private final ChannelShares shares;
    private final CustomWorkIntake customWork;
    private final SubmittedShare share = new SubmittedShare();
    private final String userAgent;
    private final boolean ownWork;

    /**
     * @param userAgent the client's user agent, which determines its maximum coinbase size
     * @param ownWork whether the client selects its own work
     */
    MiningDialog(V2Connection connection, String userAgent, boolean ownWork) {
        this.connection = connection;
        this.loop = connection.loop;
        this.out = connection.out;
        this.channels = connection.channels;
        this.jobs = connection.jobs;
        this.shares = connection.shares;
        this.userAgent = userAgent;
        this.ownWork = ownWork;
        this.customWork = new CustomWorkIntake(loop, out, channels, jobs);
    }

    /**
     * Exempts a connection without channels unless connection slots are scarce. Proxies may wait for days for their
     * first miner, and abandon the pool permanently if they are disconnected.
     */
    @Override
    public boolean mayBeSilent() {
        return !channels.isEmpty() || !loop.terms().gate().isCrowded(connection.address());
    }

    @Override
    public boolean onMessage(MessageReader message) throws FrameException {
        switch (message.type()) {
            case SUBMIT_SHARES_STANDARD, SUBMIT_SHARES_EXTENDED -> {
                share.read(message);
                shares.submit(share);
            }
            case OPEN_STANDARD_MINING_CHANNEL -> open(message.read(OpenStandardMiningChannel.class));
            case OPEN_EXTENDED_MINING_CHANNEL -> open(message.read(OpenExtendedMiningChannel.class));
            case UPDATE_CHANNEL -> update(message.read(UpdateChannel.class));
            case CLOSE_CHANNEL -> close(message.read(CloseChannel.class));
            case SET_CUSTOM_MINING_JOB -> customWork.take(message.read(SetCustomMiningJob.class), loop.nowNs());
            default -> {
                return false;
            }
        }
        return true;
    }

    /** Called once a second. Also closes the channels of workers that were banned through another connection. */
    @Override
    public void tick(long nowNs) {
        expelBanned();
        customWork.tick(nowNs);
    }

    @Override
    public boolean onNewJob() {
        return customWork.onNewBlock();
    }

    // ---- opening

    private void open(OpenStandardMiningChannel wish) {
        if (ownWork) {
            refuse(wish.requestId(), ErrorCodes.STANDARD_CHANNELS_NOT_SUPPORTED_FOR_CUSTOM_WORK);
        } else {
            open(wish.requestId(), false, wish.userIdentity(), wish.nominalHashRate(), wish.maxTarget(), 0);
        }
    }

    private void open(OpenExtendedMiningChannel wish) {
        if (jobs.standardJobsOnly) {
            refuse(wish.requestId(), ErrorCodes.EXTENDED_CHANNELS_NOT_SUPPORTED_FOR_STANDARD_JOBS);
        } else {
            int least = wish.minExtranonceSize();
            open(wish.requestId(), true, wish.userIdentity(), wish.nominalHashRate(), wish.maxTarget(), least);
        }
    }

    /** @param least the extranonce size that the client needs, in bytes */
    private void open(long requestId, boolean extended, String user, float hashrate, Target maxTarget, int least) {
        if (!isHashrate(hashrate)) {
            refuse(requestId, ErrorCodes.INVALID_NOMINAL_HASHRATE);
        } else if (channels.isFull()) {
            refuse(requestId, "too-many-channels");
        } else {
            MiningChannel channel = new MiningChannel(channels.nextId(), extended, ownWork, connection);
            channel.easiestTarget = maxTarget;
            if (admit(requestId, channel, user)) {
                prepare(channel.session(), hashrate, maxTarget);
                begin(requestId, channel, least);
            }
        }
    }

    /**
     * Returns whether the channel's extranonce is as large as the client needs, widening it if necessary and if the
     * current job's coinbase has room.
     */
    private boolean hasExtranonce(MiningChannel channel, int least) {
        LoopJob job = loop.currentJob();
        int usual = channel.extranonceSize();
        if (least > usual
                && least <= WideCoinbase.EXTRANONCE2_BYTES
                && loop.terms().ingress().allowsWideExtranonces()
                && (job == null || WideCoinbase.hasRoom(channel.variantOf(job.job()), usual))) {
            channel.widen();
        }
        return least <= channel.extranonceSize();
    }

    /** Gives the channel a slot, a session and a worker. On failure, responds to the request and returns false. */
    private boolean admit(long requestId, MiningChannel channel, String user) {
        AddressVerdict verdict = loop.shared.gate().enter(connection.address());
        if (verdict != AddressVerdict.ADMITTED) {
            refuse(requestId, verdict == AddressVerdict.ADDRESS_FULL ? ADDRESS_FULL : POOL_FULL);
            return false;
        }
        boolean inTime = loop.terms().guard().admitChannel(connection.address());
        MinerSession session = inTime ? loop.lane().connect(channel, connection.port) : null;
        if (session == null) {
            loop.shared.gate().leave(connection.address());
            refuse(requestId, inTime ? POOL_FULL : "channels-opened-too-fast");
            return false;
        }
        PeerGuard.Login login = connection.guard().login(session, user, "");
        if (login instanceof PeerGuard.Admitted admitted) {
            channel.open(session, admitted);
            return true;
        }
        disconnect(session);
        if (((PeerGuard.Refused) login).banned()) {
            turnAway(requestId, channel);
        } else {
            refuse(requestId, ErrorCodes.UNKNOWN_USER);
        }
        return false;
    }

    /**
     * Returns whether the job's coinbase is too large for the channel, and logs the reason if so, because the protocol
     * can carry only an error code.
     */
    private boolean isTooLarge(LoopJob job, MiningChannel channel) {
        String reason = channel.refusalOf(job.job());
        if (reason != null) {
            connection.guard().logRefusal(channel.worker().name(), reason);
        }
        return reason != null;
    }

    @Override
    public boolean dismissFrom(LoopJob job) {
        List<MiningChannel> unable = channels.all().stream()
                .filter(channel -> !channel.passesOver(job) && isTooLarge(job, channel))
                .toList();
        unable.forEach(channel -> dismiss(channel, COINBASE_TOO_LARGE));
        return !unable.isEmpty();
    }

    /** Configures the session before its first job is assigned. */
    private void prepare(MinerSession session, float hashrate, Target maxTarget) {
        session.identify(userAgent);
        session.allowVersionRolling();
        session.nominalHashrate(hashes(hashrate));
        session.easiestTarget(maxTarget);
    }

    /**
     * Rejects a banned worker's channel. If the connection has other channels, the channel is opened and closed at
     * once, without a session: translators leave a pool that rejects a channel and take all their miners with them, but
     * disconnect only the affected miner when a channel is closed.
     */
    private void turnAway(long requestId, MiningChannel banned) {
        if (channels.isEmpty()) {
            refuse(requestId, WORKER_BANNED);
            return;
        }

        int own = channels.first().session().extranonce1Size();
        int rolled = WideCoinbase.EXTRANONCE2_BYTES;
        byte[] prefix = new byte[banned.extended ? own : own + rolled];
        confirm(requestId, banned, banned.easiestTarget, rolled, prefix, ChannelTable.WIDE_GROUP);
        out.send(new CloseChannel(banned.id, WORKER_BANNED));
    }

    /** Sends the success response for an opened channel. */
    private void confirm(
            long requestId, MiningChannel channel, Target target, int extranonceSize, byte[] prefix, long group) {
        out.send(
                channel.extended
                        ? new OpenExtendedMiningChannelSuccess(
                                requestId, channel.id, target, extranonceSize, prefix, group)
                        : new OpenStandardMiningChannelSuccess(requestId, channel.id, target, prefix, group));
    }

    /** Opens an admitted channel with the current job, unless the coinbase or the extranonce does not fit. */
    private void begin(long requestId, MiningChannel channel, int least) {
        LoopJob job = loop.currentJob();
        if (job != null) {
            if (isTooLarge(job, channel)) {
                end(channel);
                refuse(requestId, COINBASE_TOO_LARGE);
                return;
            }
            channel.session().assign(job.job());
        }
        if (!hasExtranonce(channel, least)) {
            end(channel);
            String client = RepeatLog.clean(userAgent) + " at " + connection.remoteAddress();
            String lack = " wants " + least + " bytes of extranonce: there is room for " + channel.extranonceSize();
            loop.terms().log().info("extranonce", client + lack);
            refuse(requestId, ErrorCodes.MIN_EXTRANONCE_SIZE_TOO_LARGE);
            return;
        }
        // If there is no job yet, use the miner's maximum target; the first job then sets the real one.
        ShareTarget assigned = channel.session().currentTarget();
        Target target = assigned == null ? channel.easiestTarget : assigned.target();
        confirm(requestId, channel, target, channel.extranonceSize(), channel.extranoncePrefix(), channel.group());
        channels.add(channel);
        if (job != null) {
            jobs.send(channel, job.job()); // The target was already sent in the success response.
            connection.spoke();
        }
    }

    private void refuse(long requestId, String code) {
        Rejections.log(loop.terms().log(), "a channel", connection.address(), code);
        out.send(new OpenMiningChannelError(requestId, code));
    }

    private static boolean isHashrate(float hashrate) {
        return Float.isFinite(hashrate) && hashrate >= 0;
    }

    private static BigInteger hashes(float hashrate) {
        return new BigDecimal(hashrate).toBigInteger();
    }

    // ---- updating and closing

    /**
     * Handles UpdateChannel. A changed target is sent with the next job. An unchanged one is resent immediately, for
     * clients that wait for SetTarget.
     */
    private void update(UpdateChannel wish) {
        MiningChannel channel = channels.find(wish.channelId());
        if (channel == null) {
            out.send(new UpdateChannelError(wish.channelId(), ErrorCodes.INVALID_CHANNEL_ID));
        } else if (!isHashrate(wish.nominalHashRate())) {
            out.send(new UpdateChannelError(wish.channelId(), ErrorCodes.INVALID_NOMINAL_HASHRATE));
        } else {
            channel.session().nominalHashrate(hashes(wish.nominalHashRate()));
            channel.session().easiestTarget(wish.maximumTarget());
            channel.easiestTarget = wish.maximumTarget();
            jobs.confirmTarget(channel);
        }
    }

    /** Closes a channel, or all of a group. */
    private void close(CloseChannel wish) {
        channels.named(wish.channelId()).forEach(this::close);
    }

    @Override
    public void closeAll() {
        channels.copy().forEach(this::close);
    }

    private void close(MiningChannel channel) {
        shares.forget(channel);
        channels.remove(channel);
        end(channel);
    }

    private void expelBanned() {
        GuardedWorker banned = null;
        for (MiningChannel channel : channels.all()) {
            banned = channel.guarded().isBanned() ? channel.guarded() : banned;
        }
        if (banned != null) {
            expel(banned);
        }
    }

    @Override
    public void expel(GuardedWorker culprit) {
        dismissAll(culprit, WORKER_BANNED);
    }

    @Override
    public void closeChannelsOf(GuardedWorker culprit) {
        dismissAll(culprit, "too-many-rejected-shares");
    }

    private void dismissAll(GuardedWorker culprit, String code) {
        for (MiningChannel channel : channels.copy()) {
            if (channel.guarded().equals(culprit)) {
                dismiss(channel, code);
            }
        }
    }

    private void dismiss(MiningChannel channel, String code) {
        close(channel);
        out.send(new CloseChannel(channel.id, code));
    }

    private void end(MiningChannel channel) {
        connection.guard().forget(channel.guarded());
        disconnect(channel.session());
    }

    private void disconnect(MinerSession session) {
        loop.lane().disconnect(session);
        loop.shared.gate().leave(connection.address());
    }
}
