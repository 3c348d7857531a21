package io.otedama.share;

import io.otedama.annotation.Internal;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Sha256d;
import io.otedama.chain.ShareTarget;
import io.otedama.internal.LittleEndian;
import io.otedama.job.Job;
import io.otedama.job.MergedCommitment;
import io.otedama.pow.PowHasher;
import io.otedama.pow.ProofOfWork;
import io.otedama.spi.JobVariant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Validates a share by rebuilding its block header and hashing it. Use one instance per thread. Allocates only when
 * the coinbase size changes.
 *
 * <p>The coinbase txid is the double SHA-256 of the coinbase prefix, extranonce1, extranonce2 and the coinbase suffix.
 * Hashing it with each entry of the merkle branch in turn gives the merkle root. The version, previous block hash,
 * merkle root, ntime, bits and nonce form the header, from which the proof-of-work hash is computed.
 *
 * <p>The hash is computed first and compared with the network's target, and those of merged chains, before any check
 * can reject the share: a late or doubtful share can still be a block. The other checks follow.
 */
@Internal
public final class ShareValidator {
    private final Sha256d sha = new Sha256d();
    private final PowHasher hasher;
    private final PowHasher blockIdHasher;
    private final boolean powIsHeaderHash;
    private final byte[] merklePair = new byte[2 * Hash256.BYTES];
    /** The headers of the candidates that are hashed in one batch. */
    private byte[][] headers = new byte[0][];

    private byte[][] powHashes = new byte[0][];
    private @Nullable JobVariant bufferedVariant;
    private byte[] coinbase = new byte[0];
    private int extranonceOffset;

    public ShareValidator(ProofOfWork algorithm) {
        this.hasher = algorithm.newHasher();
        this.blockIdHasher = algorithm.blockNames().newHasher();
        this.powIsHeaderHash = algorithm.name().equals(algorithm.blockNames().name());
    }

    /**
     * Validates a share, and fills in {@code headerHash}, {@code isBlock}, {@code isSolution} and {@code solvedAlong}.
     *
     * @param candidate a candidate with its job and variant set
     * @param nowSeconds the wall-clock time, in seconds since 1970
     * @return {@link ShareVerdict#ACCEPTED} or the reason for rejection
     */
    public ShareVerdict validate(ShareCandidate candidate, long nowSeconds) {
        ensureBatchCapacity(1);
        buildHeader(candidate);
        byte[] hash = candidate.headerHash;
        if (!powIsHeaderHash) {
            hash = powHashes[0];
            hasher.hash(candidate.header, 0, hash, 0);
        }
        return evaluate(candidate, hash, nowSeconds);
    }

    /**
     * Like {@link #validate(ShareCandidate, long)}, for a batch of shares, which some algorithms hash faster together.
     *
     * @param verdicts receives the verdict of each candidate
     * @param count the number of entries used in both arrays
     */
    public void validate(ShareCandidate[] candidates, ShareVerdict[] verdicts, int count, long nowSeconds) {
        ensureBatchCapacity(count);
        for (int i = 0; i < count; i++) {
            buildHeader(candidates[i]);
            headers[i] = candidates[i].header;
        }
        if (!powIsHeaderHash) {
            hasher.hashAll(headers, powHashes, count);
        }
        for (int i = 0; i < count; i++) {
            ShareCandidate candidate = candidates[i];
            verdicts[i] = evaluate(candidate, powIsHeaderHash ? candidate.headerHash : powHashes[i], nowSeconds);
        }
    }

    /** Returns how many candidates the algorithm hashes in parallel during batch validation. */
    public int lanes() {
        return hasher.lanes();
    }

    private void ensureBatchCapacity(int count) {
        if (headers.length < count) {
            headers = new byte[count][];
            powHashes = new byte[count][Hash256.BYTES];
        }
    }

    private static Job jobOf(ShareCandidate candidate) {
        Job job = candidate.job;
        if (job == null) {
            throw new IllegalStateException("cannot validate a share candidate without a job");
        }
        return job;
    }

    private static ShareVerdict evaluate(ShareCandidate candidate, byte[] hash, long nowSeconds) {
        Job job = jobOf(candidate);
        candidate.proofHigh = (long) LittleEndian.LONGS.get(hash, 24);
        candidate.proofLow = (long) LittleEndian.LONGS.get(hash, 16);
        candidate.isSolution = job.easiestTarget().isMetBy(hash, 0);
        candidate.isBlock = candidate.isSolution && job.networkTarget().isMetBy(hash, 0);
        if (candidate.isSolution || !candidate.solvedAlong.isEmpty()) {
            MergedCommitment merged = candidate.isSolution ? job.merged() : null;
            candidate.solvedAlong = merged == null ? List.of() : merged.solvedBy(hash);
        }
        return checkShare(candidate, job, hash, nowSeconds);
    }

    private static ShareVerdict checkShare(ShareCandidate candidate, Job job, byte[] hash, long nowSeconds) {
        if (candidate.refusal != null) {
            return candidate.refusal;
        }
        if (candidate.hasVersionBits && (candidate.versionBits & ~candidate.versionMask) != 0) {
            return ShareVerdict.BAD_VERSION_BITS;
        }
        long time = candidate.ntime & 0xffffffffL;
        if (time < job.minTime()) {
            return ShareVerdict.TIME_TOO_OLD;
        }
        if (time > job.maxTime(nowSeconds)) {
            return ShareVerdict.TIME_TOO_NEW;
        }
        ShareTarget target = candidate.target;
        if (target == null) {
            return ShareVerdict.JOB_NOT_FOUND;
        }
        return target.target().isMetBy(hash, 0) ? ShareVerdict.ACCEPTED : ShareVerdict.LOW_DIFFICULTY;
    }

    private void buildHeader(ShareCandidate candidate) {
        Job job = jobOf(candidate);
        byte[] header = candidate.header;
        FixedRoot fixedRoot = candidate.fixedRoot;
        if (fixedRoot == null || !fixedRoot.writeTo(header, job)) {
            computeMerkleRoot(candidate, job);
            if (fixedRoot != null) {
                fixedRoot.readFrom(header, job);
            }
        }
        LittleEndian.INTS.set(header, 0, candidate.version(job));
        job.previousBlock().writeTo(header, BlockHeader.PREVIOUS_OFFSET);
        LittleEndian.INTS.set(header, BlockHeader.TIME_OFFSET, candidate.ntime);
        LittleEndian.INTS.set(header, BlockHeader.BITS_OFFSET, job.bits());
        LittleEndian.INTS.set(header, BlockHeader.NONCE_OFFSET, candidate.nonce);
        blockIdHasher.hash(header, 0, candidate.headerHash, 0);
    }

    private void computeMerkleRoot(ShareCandidate candidate, Job job) {
        JobVariant variant = candidate.variant;
        if (variant == null) {
            throw new IllegalStateException("cannot validate a share candidate without a coinbase");
        }
        bufferCoinbase(variant, candidate.extranonce1Size + candidate.extranonce2Size);
        candidate.writeExtranonce(coinbase, extranonceOffset);
        sha.hash(coinbase, 0, coinbase.length, merklePair, 0);
        byte[] branch = job.flatBranch();
        for (int i = 0; i < branch.length; i += Hash256.BYTES) {
            System.arraycopy(branch, i, merklePair, Hash256.BYTES, Hash256.BYTES);
            sha.hash(merklePair, 0, merklePair.length, merklePair, 0);
        }
        System.arraycopy(merklePair, 0, candidate.header, BlockHeader.MERKLE_OFFSET, Hash256.BYTES);
    }

    /**
     * Copies the coinbase into one buffer, which hashes faster than three parts. Consecutive shares usually have the
     * same coinbase, so the copy is mostly skipped.
     */
    private void bufferCoinbase(JobVariant variant, int extranonceSize) {
        byte[] prefix = variant.coinbasePrefix();
        byte[] suffix = variant.coinbaseSuffix();
        int size = prefix.length + extranonceSize + suffix.length;
        if (variant.equals(bufferedVariant) && coinbase.length == size) {
            return;
        }
        if (coinbase.length != size) {
            coinbase = new byte[size];
        }
        System.arraycopy(prefix, 0, coinbase, 0, prefix.length);
        System.arraycopy(suffix, 0, coinbase, prefix.length + extranonceSize, suffix.length);
        extranonceOffset = prefix.length;
        bufferedVariant = variant;
    }
}
