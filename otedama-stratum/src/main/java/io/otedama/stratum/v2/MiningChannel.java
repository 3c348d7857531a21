package io.otedama.stratum.v2;

import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.internal.ByteArrays;
import io.otedama.job.WideCoinbase;
import io.otedama.security.GuardedWorker;
import io.otedama.session.MinerConnection;
import io.otedama.session.MinerSession;
import io.otedama.session.Worker;
import io.otedama.share.FixedRoot;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.JobVariant;
import io.otedama.spi.MiningJob;
import io.otedama.stratum.loop.LoopJob;
import io.otedama.stratum.loop.PeerGuard;
import io.otedama.stratum.v2.frame.FrameWriter;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesSuccess;
import java.math.BigDecimal;
import java.util.Objects;
import org.agrona.collections.LongArrayQueue;
import org.jspecify.annotations.Nullable;

/** One Stratum V2 mining channel: an engine session and its channel id. Confined to the event loop. */
final class MiningChannel implements MinerConnection {
    final long id;
    final boolean extended;

    /** Whether the miner selects its own work, in which case the pool sends no jobs on this channel. */
    final boolean selectsWork;

    private final V2Connection connection;

    private boolean wide;
    private @Nullable MinerSession session;
    private PeerGuard.@Nullable Admitted login;

    /** The decode time of each submit that awaits a verdict, in the order in which verdicts arrive. */
    final LongArrayQueue inFlight = new LongArrayQueue();

    final AcknowledgementBatch acknowledgement = new AcknowledgementBatch();

    /** Null for an extended channel. */
    final @Nullable FixedRoot fixedRoot;

    /** The number of the last job sent, or -1 before the first. */
    long lastJobNumber = -1;

    /** The miner's latest max_target. */
    Target maxTarget = Target.MAX;

    /** The previous block hash in the last SetNewPrevHash, or null before the first. */
    @Nullable
    Hash256 previousBlock;

    /** The network's compact target in the last SetNewPrevHash. */
    int bits;

    /** The earliest header time according to the last SetNewPrevHash, unsigned. */
    int minTime;

    MiningChannel(long id, boolean extended, boolean selectsWork, V2Connection connection) {
        this.selectsWork = selectsWork;
        this.id = id;
        this.extended = extended;
        this.fixedRoot = extended ? null : new FixedRoot();
        this.connection = connection;
    }

    /** Takes ownership of the session. Call once, before any other method. */
    void open(MinerSession session, PeerGuard.Admitted admitted) {
        this.session = session;
        login = admitted;
    }

    MinerSession session() {
        return Objects.requireNonNull(session, "the channel is not open");
    }

    Worker worker() {
        return Objects.requireNonNull(login, "the channel is not open").worker();
    }

    /** Returns the guard's handle for the worker. */
    GuardedWorker guarded() {
        return Objects.requireNonNull(login, "the channel is not open").guarded();
    }

    /** Returns the number of extranonce bytes that the miner controls; 0 for a standard channel. */
    int extranonceSize() {
        if (selectsWork || wide) {
            return WideCoinbase.EXTRANONCE2_BYTES;
        }
        return extended ? session().extranonce2Size() : 0;
    }

    /** Returns whether the miner may roll the version. */
    boolean allowsVersionRolling() {
        return session().versionMask() != 0;
    }

    /** Returns the channel's group ID. All channels of a group have the same extranonce length. */
    long group() {
        return wide ? ChannelTable.WIDE_GROUP : ChannelTable.GROUP;
    }

    /** Gives the miner a longer extranonce. Call before its first job. */
    void widen() {
        wide = true;
    }

    /** Returns the job's coinbase variant for this channel. */
    JobVariant variantOf(MiningJob job) {
        JobVariant variant = job.variant(session().clientClass(), session().owner());
        return wide ? WideCoinbase.of(variant, session().extranonce2Size()) : variant;
    }

    /**
     * Returns why the job cannot be sent to this channel, or null if it can or the channel never receives the pool's
     * coinbase.
     */
    @Nullable
    String rejectionReason(MiningJob job) {
        return extended && !selectsWork ? session().refusalOf(job) : null;
    }

    /** Returns whether older versions of the channel's firmware may drop the connection when they get this job. */
    boolean needsNewerFirmware(MiningJob job) {
        return extended && !selectsWork && session().needsNewerFirmware(job);
    }

    /** Returns the part of the extranonce that the pool assigns, which is all of it for a standard channel. */
    byte[] extranoncePrefix() {
        MinerSession activeSession = session();
        int size = activeSession.extranonce1Size();
        byte[] prefix = new byte[extended ? size : size + activeSession.extranonce2Size()];
        ByteArrays.putBigEndian(prefix, 0, size, activeSession.extranonce1());
        return prefix;
    }

    /** Returns whether this channel already has the job or does not need it. */
    boolean skips(LoopJob job) {
        return !job.isWantedBy(session(), lastJobNumber);
    }

    @Override
    public void onVerdict(long token, ShareVerdict verdict) {
        connection.shares.onVerdict(this, token, verdict);
    }

    @Override
    public String remoteAddress() {
        return connection.remoteAddress();
    }

    @Override
    public void onLoginRevoked(String reason) {
        connection.onLoginRevoked(reason);
    }

    @Override
    public void onVerdictsDelivered() {
        connection.onVerdictsDelivered();
    }

    /**
     * Batches the acknowledgement of one channel's accepted shares. The first shares are acknowledged at once, so that
     * a newly configured miner is seen to work; later ones in batches, at the latest with the next block. Confined to
     * the event loop.
     */
    static final class AcknowledgementBatch {
        /** The number of a channel's first shares that are acknowledged individually. */
        static final int UNBATCHED_SHARES = 10;

        private long lastSequence;
        private int count;
        private long difficultySum;
        private long sinceNs;
        private int total;
        private @Nullable ShareTarget cachedTarget;
        private long cachedDifficulty;

        /**
         * Adds an accepted share.
         *
         * @param target the target that it was validated against, or null if that is no longer known
         */
        void add(long sequence, @Nullable ShareTarget target, long nowNs) {
            if (count++ == 0) {
                sinceNs = nowNs;
            }
            lastSequence = sequence;
            difficultySum += integerDifficulty(target);
            total += total <= UNBATCHED_SHARES ? 1 : 0;
        }

        /** Returns the integer part of the difficulty, because the message field cannot hold a fraction. */
        @SuppressWarnings("ReferenceEquality") // The identity check only avoids repeating the conversion.
        private long integerDifficulty(@Nullable ShareTarget target) {
            if (target != cachedTarget) {
                cachedTarget = target;
                BigDecimal difficulty =
                        target == null ? BigDecimal.ZERO : target.difficulty().toBigDecimal();
                cachedDifficulty = difficulty.longValue();
            }
            return cachedDifficulty;
        }

        boolean isFull(int batchSize) {
            return count >= batchSize || (count > 0 && total <= UNBATCHED_SHARES);
        }

        boolean isOverdue(long maxWaitNs, long nowNs) {
            return count > 0 && nowNs - sinceNs >= maxWaitNs;
        }

        boolean isEmpty() {
            return count == 0;
        }

        /** Writes SubmitSharesSuccess and starts a new batch. */
        void write(FrameWriter out, long channelId) {
            SubmitSharesSuccess.encode(out, channelId, lastSequence, count, difficultySum);
            count = 0;
            difficultySum = 0;
        }
    }
}
