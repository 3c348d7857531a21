package io.otedama.job;

import io.otedama.annotation.Internal;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.MerkleTree;
import io.otedama.chain.Network;
import io.otedama.chain.Puzzle;
import io.otedama.chain.TemplateTransaction;
import io.otedama.spi.ClientClass;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.JobVariant;
import io.otedama.spi.MiningJob.Purpose;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds jobs from block templates. The merkle branch and witness commitment are computed once per template. Coinbases
 * are built once per job and contain the job number, so every job is distinct work. Job thread only.
 */
@Internal
public final class JobFactory {
    private static final int BIP9_TOP_BITS = 1;

    /** The version bits that BIP 320 leaves to miners; no node requires them. */
    private static final int ROLLABLE = 0x1fffe000;

    /**
     * The only variant of a job whose daemon has built the coinbase. {@link Job#variant} never returns null, and
     * solutions and journal records take the payout split from it. This one has no split and fits every miner.
     */
    private static final JobVariant EMPTY_COINBASE =
            new JobVariant(ClientClass.all().get(0), "", 0, new byte[0], new byte[0]);

    private final CoinbaseBuilder coinbases;
    private final SolutionSink solutions;
    private final long boot;
    private final ExtranonceLayout layout;
    private final byte[] poolScript;
    private final boolean perOwner;
    private final OwnerCache owners =
            new OwnerCache(OwnerCache.defaultBytes(Runtime.getRuntime().maxMemory()));
    private Supplier<@Nullable MergedCommitment> merged = () -> null;
    private int clearedVersionBits = ROLLABLE;
    private long nextNumber;

    private @Nullable BlockTemplate cachedTemplate;
    private List<Hash256> cachedBranch = List.of();
    private byte @Nullable [] cachedCommitment;

    /**
     * @param poolScript the output script of the pool's own output
     * @param tag the ASCII text in every coinbase, at most {@value CoinbaseBuilder#MAX_TAG_BYTES} bytes
     * @param boot the boot number of this run
     */
    public JobFactory(
            ExtranonceLayout layout,
            byte[] poolScript,
            String tag,
            CoinbaseSplitSource splits,
            SolutionSink solutions,
            long boot) {
        this.coinbases = new CoinbaseBuilder(layout, poolScript, tag, splits);
        this.layout = layout;
        this.poolScript = poolScript.clone();
        this.perOwner = splits.perOwner();
        this.solutions = solutions;
        this.boot = boot;
        this.nextNumber = firstNumber(boot);
    }

    /**
     * Varies the first job number per start: a miner that sees a job id again after a restart may keep hashing the old,
     * worthless work. Boot numbers are milliseconds, and no restart takes less than 256 ms.
     */
    private static long firstNumber(long boot) {
        return 1 + (boot >>> 8 & 0xffff);
    }

    /**
     * Enables merged mining: each job commits to what the source returns when it is built. Call before the first job.
     */
    public void mergeWith(Supplier<@Nullable MergedCommitment> source) {
        merged = source;
    }

    /**
     * Preserves the version bits that miners may not roll on this chain, such as a chain id. Call before the first job.
     */
    public void keepVersionsOf(Network chain) {
        clearedVersionBits = ROLLABLE & chain.rules().versionMask();
    }

    /** Returns the validator for miner-selected work, or null if each miner has its own coinbase, as in solo mode. */
    public @Nullable CustomJobs customJobs(JobTable table) {
        return customJobs(table, null);
    }

    /**
     * Like {@link #customJobs(JobTable)}.
     *
     * @param declared validates and submits blocks with declared transactions; may be null
     */
    public @Nullable CustomJobs customJobs(JobTable table, @Nullable DeclaredBlocks declared) {
        return perOwner ? null : new CustomJobs(table, poolScript, layout, declared);
    }

    /** Returns the maximum tag length, in bytes. */
    public static int maxTagBytes() {
        return CoinbaseBuilder.MAX_TAG_BYTES;
    }

    /** Reserves the next job number for a job that is built elsewhere. */
    public long takeNumber() {
        return nextNumber++;
    }

    /** Returns the number that the next job will get. */
    long nextNumber() {
        return nextNumber;
    }

    /**
     * Builds the next job.
     *
     * @param curTime the initial header time in seconds since 1970; raised to the template's minimum if it is earlier
     * @throws IllegalArgumentException if no valid block can be built from the template
     */
    public Job make(BlockTemplate template, Purpose purpose, long curTime) {
        return make(template, "", purpose, curTime);
    }

    /** @param source the name of the node that supplied the template */
    Job make(BlockTemplate template, String source, Purpose purpose, long curTime) {
        Puzzle puzzle = template.puzzle();
        if (puzzle != null) {
            return puzzleJob(template, source, puzzle, purpose);
        }
        if (template != cachedTemplate) {
            cachedBranch = MerkleTree.coinbaseBranch(template.transactions().stream()
                    .map(TemplateTransaction::txid)
                    .toList());
            cachedCommitment = WitnessCommitment.of(template);
            cachedTemplate = template;
        }
        long number = nextNumber;
        MergedCommitment commitment = merged.get();
        byte[] commitmentBytes = commitment == null ? new byte[0] : commitment.bytes();
        List<CoinbasePlan> plans = coinbases.plan(template, cachedCommitment, commitmentBytes, boot, number);
        List<JobVariant> variants =
                plans.stream().map(plan -> plan.payRemainderTo("", poolScript)).toList();
        Job job = Job.builder()
                .template(template)
                .source(source)
                .header(versionOf(template), template.previousBlock(), template.bits(), template.height())
                .number(number)
                .purpose(purpose)
                .times(template.minTime(), Math.max(curTime, template.minTime()))
                .merkleBranch(cachedBranch)
                .variants(variants)
                .owners(perOwner ? owners.add(plans) : null)
                .solutions(solutions)
                .merged(commitment)
                .build();
        nextNumber++; // Increment only after success: the job table relies on numbers without gaps.
        return job;
    }

    private Job puzzleJob(BlockTemplate template, String source, Puzzle puzzle, Purpose purpose) {
        Job job = Job.builder()
                .template(template)
                .source(source)
                .puzzle(puzzle.forJob(boot, nextNumber))
                .number(nextNumber)
                .purpose(purpose)
                .variants(List.of(EMPTY_COINBASE))
                .solutions(solutions)
                .build();
        nextNumber++;
        return job;
    }

    /**
     * Returns the template's version with the rollable bits cleared. Some firmware replaces those bits, as BIP 310
     * specifies, and some ORs its own into them; both give the same result only if the bits start at zero. Versions
     * that do not follow BIP 9 have no rollable bits.
     */
    private int versionOf(BlockTemplate template) {
        int version = template.version();
        return version >>> 29 == BIP9_TOP_BITS ? version & ~clearedVersionBits : version;
    }
}
