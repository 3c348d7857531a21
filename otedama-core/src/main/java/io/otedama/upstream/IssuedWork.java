package io.otedama.upstream;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Difficulty;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Work;
import io.otedama.internal.ByteArrays;
import io.otedama.job.Job;
import io.otedama.job.Solution;
import io.otedama.job.SolutionSink;
import io.otedama.job.UpstreamWork;
import io.otedama.spi.ClientClass;
import io.otedama.spi.JobVariant;
import io.otedama.spi.MiningJob.Purpose;
import io.otedama.spi.UpstreamJob;
import io.otedama.spi.UpstreamVerdict;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;

/**
 * Links a job that the pool sent to its miners to the upstream pool's job from which it was derived, and forwards its
 * shares and blocks to that upstream. The extranonce2 that it submits is composed as shown below. Thread-safe.
 *
 * <pre>
 *   the upstream's extranonce2 = zero padding | job counter | miner's extranonce1 | miner's extranonce2
 *                                \______ head ____________/
 * </pre>
 */
final class IssuedWork implements UpstreamWork, SolutionSink {

    private final UpstreamSource source;
    private final ReceivedWork work;
    private final byte[] extranonce2Prefix;

    IssuedWork(UpstreamSource source, ReceivedWork work, byte[] extranonce2Prefix) {
        this.source = source;
        this.work = work;
        this.extranonce2Prefix = extranonce2Prefix;
    }

    /** Builds the job that miners receive. */
    Job toJob(long number, Purpose purpose) {
        UpstreamJob job = work.job();
        BlockHeader header = job.header();
        ClientClass smallest = ClientClass.all().stream()
                .filter(clientClass -> clientClass.maxUpstreamCoinbaseBytes() >= work.coinbaseBytes())
                .findFirst()
                .orElseThrow();
        byte[] prefix = ByteArrays.concat(job.coinbasePrefix(), extranonce2Prefix);
        return Job.builder()
                .number(number)
                .purpose(purpose)
                .header(
                        header.version(),
                        header.previousBlock(),
                        header.bits(),
                        work.coinbase().height())
                .times(work.minTime(), work.minTime())
                .coinbaseValue(work.coinbase().total())
                .merkleBranch(job.merkleBranch())
                .variants(List.of(new JobVariant(smallest, "", 0, prefix, job.coinbaseSuffix())))
                .solutions(this)
                .upstream(this)
                .build();
    }

    @Override
    public String source() {
        return source.config().name();
    }

    @Override
    public String earningsAccount() {
        return source.config().earningsAccount();
    }

    @Override
    public int earningsSlot() {
        return source.earningsSlot();
    }

    @Override
    public boolean isLive() {
        return work.isLive();
    }

    @Override
    public long maxTime(long nowSeconds) {
        return work.maxTime(nowSeconds);
    }

    @Override
    public Difficulty difficultyCap() {
        return work.difficultyCap();
    }

    @Override
    public ShareTarget shareTarget() {
        return work.target();
    }

    @Override
    public ShareTarget credit(ShareTarget minerTarget) {
        return minerTarget.work().compareTo(work.target().work()) > 0 ? work.target() : minerTarget;
    }

    @Override
    public boolean onShare(String worker, ShareTarget minerTarget, long proofHigh, long proofLow) {
        Work credited = credit(minerTarget).work();
        if (credited.compareTo(minerTarget.work()) < 0) {
            source.onCapped(worker, minerTarget.work(), credited);
        }
        Threshold required = source.requiredThreshold(work);
        boolean met = required.isMetBy(proofHigh, proofLow);
        source.audit().onCredited(worker, Math.min(1, Hashes.of(credited) / Hashes.toMeet(required)), met);
        return met || source.meetsNewerTarget(proofHigh, proofLow);
    }

    @Override
    public void forward(byte[] extranonce, int version, int time, int nonce, long proofHigh, long proofLow) {
        boolean onNewerTarget = !work.threshold().isMetBy(proofHigh, proofLow);
        work.job()
                .submitter()
                .submit(ByteArrays.concat(extranonce2Prefix, extranonce), version, time, nonce, verdict -> {
                    // The rejection of a share for an expired job is not informative.
                    if (verdict.isRejection() && work.isLive()) {
                        if (onNewerTarget) {
                            source.onNewerTargetRejected();
                        } else if (verdict != UpstreamVerdict.STALE && verdict != UpstreamVerdict.DUPLICATE) {
                            source.onJobTargetRejected(proofHigh, proofLow);
                        }
                    }
                    source.onVerdict(verdict, onNewerTarget || isSuperseded());
                });
    }

    /**
     * Returns whether the job has expired or the upstream has raised its difficulty since, which excuses a rejection.
     * The rejection reason is not used, because many pools send no standard error code.
     */
    private boolean isSuperseded() {
        return !work.isLive() || source.hasRaisedDifficultySince(work);
    }

    /** Forwards a block at once, before the stale, time and duplicate checks that a share must pass. */
    @Override
    public void onSolution(Solution solution) {
        ByteBuffer header = ByteBuffer.wrap(solution.header()).order(ByteOrder.LITTLE_ENDIAN);
        int version = header.getInt(0);
        int time = header.getInt(BlockHeader.TIME_OFFSET);
        UpstreamJob job = work.job();
        boolean versionAllowed = ((version ^ job.header().version()) & ~job.versionMask()) == 0;
        if (!versionAllowed || !source.isNewBlock(solution.blockHash())) {
            return;
        }
        int from = job.coinbasePrefix().length;
        byte[] extranonce2 = Arrays.copyOfRange(solution.coinbase(), from, from + job.extranonceBytes());
        long seconds = Integer.toUnsignedLong(time);
        boolean timeInRange = seconds >= work.minTime() && seconds <= work.maxTime(source.nowSeconds());
        // On a test network, a block may be easier than the upstream's shares.
        boolean hardEnough = solution.job().networkTarget().compareTo(job.target()) <= 0;
        job.submitter()
                .submit(
                        extranonce2,
                        version,
                        time,
                        header.getInt(BlockHeader.NONCE_OFFSET),
                        verdict -> source.onVerdict(verdict, !timeInRange || !hardEnough || isSuperseded()));
        source.onBlock(solution);
    }
}
