package io.otedama.stratum.v2;

import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.internal.ByteArrays;
import io.otedama.job.Job;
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
import org.agrona.collections.Int2ObjectCache;
import org.agrona.collections.LongArrayQueue;
import org.jspecify.annotations.Nullable;

/** One Stratum V2 mining channel: an engine session and its channel id. Confined to the event loop. */
final class MiningChannel implements MinerConnection {
    /** Custom jobs kept; a miner that brings more has left the first ones behind. */
    private static final int MAX_CUSTOM_JOBS = 16;

    final long id;
    final boolean extended;

    /** True when the miner selects its work itself: the pool sends no jobs here. */
    final boolean ownWork;

    private final V2Connection connection;

    private boolean wide;
    private @Nullable MinerSession session;
    private PeerGuard.@Nullable Admitted login;

    /** When each submit was decoded that has no verdict yet; verdicts come in this order. */
    final LongArrayQueue inFlight = new LongArrayQueue();

    final Acknowledgement acknowledgement = new Acknowledgement();

    /** The last jobs that this miner selected, by their ids. */
    final Int2ObjectCache<Job> customJobs = new Int2ObjectCache<>(1, MAX_CUSTOM_JOBS, forgotten -> {});

    /** Null for an extended channel. */
    final @Nullable FixedRoot fixedRoot;

    /** Number of the last job sent, -1 before the first. */
    long lastJob = -1;

    /** What the miner last named as max_target. */
    Target easiestTarget = Target.MAX;

    /** What the last SetNewPrevHash said, null before the first. */
    @Nullable
    Hash256 previousBlock;

    /** The network's compact target by the last SetNewPrevHash. */
    int bits;

    /** Earliest header time by the last SetNewPrevHash, unsigned. */
    int minTime;

    MiningChannel(long id, boolean extended, boolean ownWork, V2Connection connection) {
        this.ownWork = ownWork;
        this.id = id;
        this.extended = extended;
        this.fixedRoot = extended ? null : new FixedRoot();
        this.connection = connection;
    }

    /** Takes the session over; once, before anything else. */
    void open(MinerSession opened, PeerGuard.Admitted admitted) {
        session = opened;
        login = admitted;
    }

    MinerSession session() {
        return Objects.requireNonNull(session, "the channel is not open");
    }

    Worker worker() {
        return Objects.requireNonNull(login, "the channel is not open").worker();
    }

    /** The guard's hand on the worker. */
    GuardedWorker guarded() {
        return Objects.requireNonNull(login, "the channel is not open").guarded();
    }

    /** Bytes of the extranonce that are the miner's; 0 for a standard channel. */
    int extranonceSize() {
        if (ownWork || wide) {
            return WideCoinbase.EXTRANONCE2_BYTES;
        }
        return extended ? session().extranonce2Size() : 0;
    }

    /** Whether its miner may roll the version. */
    boolean rolls() {
        return session().versionMask() != 0;
    }

    /** All channels of a group have extranonces of one length. */
    long group() {
        return wide ? ChannelTable.WIDE_GROUP : ChannelTable.GROUP;
    }

    /** Gives the miner more bytes of the extranonce; before its first job. */
    void widen() {
        wide = true;
    }

    /** The coinbase of that job on this channel. */
    JobVariant variantOf(MiningJob job) {
        JobVariant variant = job.variant(session().clientClass(), session().owner());
        return wide ? WideCoinbase.of(variant, session().extranonce2Size()) : variant;
    }

    /** Why the channel cannot be sent that job; null when it can, or never sees the pool's coinbase. */
    @Nullable
    String refusalOf(MiningJob job) {
        return extended && !ownWork ? session().refusalOf(job) : null;
    }

    /** The part of the extranonce that the pool chose: all of it for a standard channel. */
    byte[] extranoncePrefix() {
        MinerSession s = session();
        int size = s.extranonce1Size();
        byte[] prefix = new byte[extended ? size : size + s.extranonce2Size()];
        ByteArrays.putBigEndian(prefix, 0, size, s.extranonce1());
        return prefix;
    }

    /** True when the job must not be sent to this channel, or need not. */
    boolean passesOver(LoopJob offered) {
        return !offered.isWantedBy(session(), lastJob);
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
    public void onVerdictsDelivered() {
        connection.onVerdictsDelivered();
    }

    /**
     * Batches the acknowledgement of one channel's accepted shares. The first shares are acknowledged at once, so that
     * a newly configured miner is seen to work; later ones in batches, at the latest with the next block. Confined to
     * the event loop.
     */
    static final class Acknowledgement {
        /** Shares of a channel that are acknowledged one by one. */
        static final int AT_ONCE = 10;

        private long lastSequence;
        private int count;
        private long difficultySum;
        private long sinceNs;
        private int total;
        private @Nullable ShareTarget known;
        private long knownDifficulty;

        /**
         * One more accepted share.
         *
         * @param target what it was judged by, null when nobody remembers
         */
        void add(long sequence, @Nullable ShareTarget target, long nowNs) {
            if (count++ == 0) {
                sinceNs = nowNs;
            }
            lastSequence = sequence;
            difficultySum += whole(target);
            total += total <= AT_ONCE ? 1 : 0;
        }

        /** The whole part of a difficulty: the field of the message has no place for the rest. */
        @SuppressWarnings("ReferenceEquality") // only spares the conversion
        private long whole(@Nullable ShareTarget target) {
            if (target != known) {
                known = target;
                BigDecimal difficulty =
                        target == null ? BigDecimal.ZERO : target.difficulty().toBigDecimal();
                knownDifficulty = difficulty.longValue();
            }
            return knownDifficulty;
        }

        boolean isFull(int batch) {
            return count >= batch || (count > 0 && total <= AT_ONCE);
        }

        boolean isOverdue(long maxWaitNs, long nowNs) {
            return count > 0 && nowNs - sinceNs >= maxWaitNs;
        }

        boolean isEmpty() {
            return count == 0;
        }

        /** Writes the message and starts anew. */
        void write(FrameWriter out, long channelId) {
            SubmitSharesSuccess.encode(out, channelId, lastSequence, count, difficultySum);
            count = 0;
            difficultySum = 0;
        }
    }
}
