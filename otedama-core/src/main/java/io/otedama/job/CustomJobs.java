package io.otedama.job;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.CoinbaseHeight;
import io.otedama.chain.Hash256;
import io.otedama.internal.Coinbases;
import io.otedama.spi.ClientClass;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.CoinbaseSplitSource.Output;
import io.otedama.spi.JobVariant;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Makes jobs of work that miners selected themselves. Any thread.
 *
 * <p>A custom job stands beside the pool's newest job, on the same previous block: it bears that job's number, so its shares
 * are credited, journaled and replayed as shares of it. It is never in the {@link JobTable}; whoever declared it keeps it.
 *
 * <pre>
 *   prefix = version ‖ 01 ‖ 00…00 ffffffff ‖ length ‖ script prefix      (extranonce)      suffix = sequence ‖ outputs ‖ lock time
 * </pre>
 *
 * <p>What the pool asks of the coinbase is that its own script is paid what the pool's newest job would bring, but for fees that the
 * miner's node may not know of; only what is beyond that may go elsewhere, and all of it must be possible. How much is paid to the pool
 * is what the block is worth in the books. A block whose transactions were declared is sent by the pool as well; others
 * are assembled and sent by the miner's own node, and the pool only follows them.
 */
@SuppressWarnings("removal")
public final class CustomJobs {
    /** The miner's own part of the extranonce, behind the pool's: as much as clients that select work ask for. */
    public static final int EXTRANONCE2_BYTES = 16;

    /** So much of what the pool's own job brings may be missing: the miner's node has heard of other transactions. */
    static final int MISSING_PERCENT = 5;

    /**
     * Fees of more than so many times those of the pool's own job, and a tenth of what the block creates, are none that a block can have;
     * one without transactions has none.
     */
    static final int MOST_FEES_FACTOR = 2;

    /** A tree of more transactions fits no block. */
    static final int MAX_BRANCH = 24;

    /** Lowest block version that is still valid (BIP 65). */
    private static final int MIN_VERSION = 4;

    private static final int FINAL_SEQUENCE = 0xffffffff;

    private final JobTable jobs;
    private final byte[] poolScript;
    private final int extranonceBytes;
    private final @Nullable DeclaredBlocks declared;
    private final ToLongFunction<Job> subsidy;

    /**
     * @param poolScript output script that every coinbase must pay
     */
    public CustomJobs(JobTable jobs, byte[] poolScript, ExtranonceLayout layout) {
        this(jobs, poolScript, layout, null);
    }

    /**
     * @param declared who judges and sends blocks whose transactions miners declare; null: nobody
     */
    public CustomJobs(JobTable jobs, byte[] poolScript, ExtranonceLayout layout, @Nullable DeclaredBlocks declared) {
        this(jobs, poolScript.clone(), layout.extranonce1Size() + EXTRANONCE2_BYTES, declared, Job::subsidy);
    }

    private CustomJobs(
            JobTable jobs,
            byte[] poolScript,
            int extranonceBytes,
            @Nullable DeclaredBlocks declared,
            ToLongFunction<Job> subsidy) {
        this.jobs = jobs;
        this.poolScript = poolScript;
        this.extranonceBytes = extranonceBytes;
        this.declared = declared;
        this.subsidy = subsidy;
    }

    /**
     * The same, for a pool that knows better what a block creates.
     *
     * @param known base units without fees, of the pool's newest job
     */
    public CustomJobs withSubsidy(ToLongFunction<Job> known) {
        return new CustomJobs(jobs, poolScript, extranonceBytes, declared, known);
    }

    /** The output that every coinbase must have, with value 0 for the miner to fill in: value 8, length, script. */
    public byte[] requiredOutput() {
        CoinbaseBytes out = new CoinbaseBytes(CoinbaseBytes.outputSize(poolScript));
        out.writeOutput(0, poolScript);
        return out.toByteArray();
    }

    /**
     * Who judges and sends blocks whose transactions miners declare; null when such work is taken unseen: without a node, and on
     * Litecoin, whose extension block cannot be declared.
     */
    public @Nullable DeclaredBlocks declaredBlocks() {
        BlockTemplate newest = template();
        return newest != null && newest.mweb() != null ? null : declared;
    }

    /** What the pool's newest job is made of; null before the first. */
    public @Nullable BlockTemplate template() {
        Job newest = jobs.newest();
        return newest == null ? null : newest.template();
    }

    /** Whether the coinbase pays the pool what its own job would bring, and no more than a block can have. */
    public boolean isPaidBy(DeclaredJob job) {
        Job newest = jobs.newest();
        try {
            return newest == null || isFair(read(job.outputs()), job.merkleBranch(), newest);
        } catch (CustomWorkException e) {
            return false;
        }
    }

    private boolean isFair(Paid paid, List<Hash256> branch, Job newest) {
        long created = subsidy.applyAsLong(newest);
        long own = created + fees(newest);
        long usual = usualFees(newest);
        long least = Math.max(Math.max(1, created), own - own / 100 * MISSING_PERCENT);
        long most = created + (branch.isEmpty() ? 0 : MOST_FEES_FACTOR * usual + created / 10);
        return paid.toPool >= least
                && paid.toPool >= Math.min(paid.inAll, created + usual)
                && (paid.inAll <= most || newest.coinbaseValue() == 0); // which is not known then
    }

    private long fees(Job job) {
        return Math.max(0, job.coinbaseValue() - subsidy.applyAsLong(job));
    }

    /** Just after a new block the pool's job has no transactions yet: then at least what the job before it had. */
    private long usualFees(Job newest) {
        BlockTemplate template = newest.template();
        boolean early = template != null && template.transactions().isEmpty();
        Job before = early ? jobs.find(newest.number() - 1) : null;
        return Math.max(fees(newest), before == null ? 0 : fees(before));
    }

    /** True for work on a block that the pool has not heard of: the miner's node may only have been faster. */
    public boolean isAhead(CustomWork work) {
        return !jobs.isKnown(work.previousBlock());
    }

    /**
     * A job for this work.
     *
     * @throws CustomWorkException when its shares cannot be credited
     */
    public Job make(CustomWork work) throws CustomWorkException {
        return make(work, null);
    }

    /**
     * A job for this work.
     *
     * @param declaredJob what the miner has declared it to be; null for work that is taken unseen
     * @throws CustomWorkException when its shares cannot be credited, or it is other work than was declared
     */
    public Job make(CustomWork work, @Nullable DeclaredJob declaredJob) throws CustomWorkException {
        Job base = jobs.newest();
        if (base == null || !base.previousBlock().equals(work.previousBlock())) {
            throw new CustomWorkException("stale-chain-tip");
        }
        require(work.bits() == base.bits(), "invalid-nbits");
        require(work.version() >= MIN_VERSION, "invalid-version");
        boolean timely = work.minTime() >= base.minTime() && work.minTime() <= base.curTime() + Job.MAX_FUTURE_SECONDS;
        require(timely, "invalid-min-ntime");
        require(isPrefix(work.scriptPrefix(), base.height()), "invalid-coinbase-prefix");
        boolean isFinal =
                work.sequence() == FINAL_SEQUENCE || Integer.compareUnsigned(work.lockTime(), base.height()) < 0;
        require(isFinal, "invalid-coinbase-tx-locktime");
        boolean isDeclared = declaredJob == null || declaredJob.merkleBranch().equals(work.merkleBranch());
        require(isDeclared && work.merkleBranch().size() <= MAX_BRANCH, "invalid-merkle-path");
        Paid paid = read(work.outputs());
        require(isFair(paid, work.merkleBranch(), base), "invalid-coinbase-tx-outputs");
        return Job.builder()
                .number(base.number())
                .header(work.version(), work.previousBlock(), work.bits(), base.height())
                .times(work.minTime(), Math.max(base.curTime(), work.minTime()))
                .coinbaseValue(paid.toPool)
                .merkleBranch(work.merkleBranch())
                .variants(List.of(variant(work)))
                .selectedByMiner()
                .solutions(sink(base.solutions(), declaredJob))
                .build();
    }

    private static SolutionSink sink(SolutionSink pool, @Nullable DeclaredJob declaredJob) {
        return declaredJob == null ? pool : solution -> pool.onSolution(declaredJob.complete(solution));
    }

    private static void require(boolean condition, String errorCode) throws CustomWorkException {
        if (!condition) {
            throw new CustomWorkException(errorCode);
        }
    }

    private boolean isPrefix(byte[] prefix, int height) {
        byte[] push = CoinbaseHeight.write(height);
        return prefix.length + extranonceBytes <= Coinbases.MAX_SCRIPT_BYTES
                && prefix.length >= push.length
                && Arrays.equals(push, 0, push.length, prefix, 0, push.length);
    }

    private JobVariant variant(CustomWork work) {
        byte[] prefix = Coinbases.prefix(work.coinbaseVersion(), work.scriptPrefix(), extranonceBytes);
        byte[] suffix = Coinbases.suffix(work.sequence(), work.outputs(), work.lockTime());
        return new JobVariant(ClientClass.NICEHASH, "", CoinbaseSplitSource.POOL_SPLIT, prefix, suffix);
    }

    /** The bytes must be outputs and nothing else. */
    private Paid read(byte[] bytes) throws CustomWorkException {
        ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        long toPool = 0;
        long inAll = 0;
        try {
            for (Output output : CoinbaseBytes.readOutputs(in)) {
                require(output.value() >= 0, "invalid-coinbase-tx-outputs");
                inAll = Math.addExact(inAll, output.value());
                toPool += Arrays.equals(output.script(), poolScript) ? output.value() : 0;
            }
            require(!in.hasRemaining(), "invalid-coinbase-tx-outputs");
            return new Paid(toPool, inAll);
        } catch (BufferUnderflowException | IllegalArgumentException | ArithmeticException e) {
            throw new CustomWorkException("invalid-coinbase-tx-outputs");
        }
    }

    /**
     * Base units of a coinbase's outputs.
     *
     * @param toPool to its script
     */
    private record Paid(long toPool, long inAll) {}
}
