package io.otedama.session;

import io.otedama.annotation.Internal;
import io.otedama.job.Job;
import io.otedama.share.FixedRoot;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A decoded share, as a front end passes it to the engine. Mutable; each event loop reuses one instance. */
public final class ShareSubmission {
    /** The submitting worker; null if the name is not authorized on this connection. */
    public @Nullable Worker worker;

    /**
     * The name of the worker behind a proxy, or null if the share has none. The lane then replaces {@link #worker}. An
     * empty buffer stands for a name that could not be decoded, and rejects the share.
     */
    @Internal
    public @Nullable ByteBuffer proxiedName;

    /** The job's number ({@code MiningJob.number()}), or -1 if the submitted job id is invalid. */
    public long jobNumber;

    /** The miner-selected job; null if {@link #jobNumber} identifies the job. */
    @Internal
    public @Nullable Job customJob;

    /** The last 8 extranonce2 bytes as a big-endian number, or all when there are fewer. */
    public long extranonce2;

    /** The extranonce2 bytes before the last 8, as a big-endian number; only custom jobs have room for them. */
    public long extranonce2High;

    /** The number of extranonce2 bytes that were sent. */
    public int extranonce2Size;

    /** The cached merkle root of a miner that always sends the same extranonce2, otherwise null. */
    @Internal
    public @Nullable FixedRoot fixedRoot;

    /** Header time, unsigned 32 bit. */
    public int ntime;

    /** The nonce of the block header. */
    public int nonce;

    /** Rolled version bits, or the whole version; meaningful when {@link #hasVersionBits}. */
    public int versionBits;

    /** Whether the miner sent {@link #versionBits}. */
    public boolean hasVersionBits;

    /** Whether {@link #versionBits} is the header's whole version, as Stratum V2 sends it. */
    public boolean isWholeVersion;

    /**
     * The minimum header time that was sent to this miner, in addition to the job's own; unsigned 32 bit, 0 if none was
     * sent.
     */
    public int minTime;

    /**
     * Whether the connection exceeds its rate limit. A valid share is then {@code OVERLOADED} unless it solves a
     * block. For algorithms that are expensive to hash, stale shares are skipped and the others are processed as
     * usual.
     */
    public boolean aboveLimit;

    /** Set by the lane if it computed the hash and the hash solves a block on any chain. */
    public boolean isSolution;

    /** An opaque value that is returned with the verdict. */
    public long token;

    /**
     * The solution to a coin family's {@link io.otedama.chain.Puzzle}, in place of the header fields; otherwise null.
     */
    public byte @Nullable [] answer;

    /** Creates an empty submission, to be refilled for each share. */
    public ShareSubmission() {}
}
