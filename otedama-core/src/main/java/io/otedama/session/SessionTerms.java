package io.otedama.session;

import io.otedama.annotation.Internal;
import io.otedama.chain.Difficulty;
import io.otedama.spi.FirmwareTable;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.PoolClock;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The pool-wide settings and services that every miner session uses. Immutable.
 *
 * @param multiplier the coin's share multiplier M
 * @param minDifficulty the pool's floor
 * @param maxDifficulty the pool's ceiling; the network's difficulty is one as well
 * @param versionMask header version bits that miners may roll (BIP 320), 0 for none
 * @param extranonce1Size bytes
 * @param extranonce2Size bytes
 * @param authenticator admits workers and names the owner of their work
 * @param perOwner true if each session's coinbase pays the miner's own account, as in solo mining. A session then works
 *     for only one account, which must have a payout script
 * @param redifficulty requests a new job, so that pending difficulty changes take effect
 * @param firmware the limits of mining firmware, by user agent
 * @param widestMask all version bits that a miner of any protocol may roll. Unless {@code versionMask} is 0, these are
 *     the bits that Stratum V2 allows
 */
@Internal
public record SessionTerms(
        VardiffPolicy vardiff,
        long multiplier,
        Difficulty minDifficulty,
        Difficulty maxDifficulty,
        int versionMask,
        int extranonce1Size,
        int extranonce2Size,
        MinerAuthenticator authenticator,
        boolean perOwner,
        WorkerTable workers,
        PoolClock clock,
        Runnable redifficulty,
        FirmwareTable firmware,
        int widestMask) {
    /** Terms of a pool whose chain leaves all bits to miners that BIP 323 does. */
    public SessionTerms(
            VardiffPolicy vardiff,
            long multiplier,
            Difficulty minDifficulty,
            Difficulty maxDifficulty,
            int versionMask,
            int extranonce1Size,
            int extranonce2Size,
            MinerAuthenticator authenticator,
            boolean perOwner,
            WorkerTable workers,
            PoolClock clock,
            Runnable redifficulty,
            FirmwareTable firmware) {
        this(
                vardiff,
                multiplier,
                minDifficulty,
                maxDifficulty,
                versionMask,
                extranonce1Size,
                extranonce2Size,
                authenticator,
                perOwner,
                workers,
                clock,
                redifficulty,
                firmware,
                WIDEST_MASK);
    }

    /** Terms of a pool that knows what firmware takes, and nothing of its difficulties. */
    public SessionTerms(
            VardiffPolicy vardiff,
            long multiplier,
            Difficulty minDifficulty,
            Difficulty maxDifficulty,
            int versionMask,
            int extranonce1Size,
            int extranonce2Size,
            MinerAuthenticator authenticator,
            boolean perOwner,
            WorkerTable workers,
            PoolClock clock,
            Runnable redifficulty) {
        this(
                vardiff,
                multiplier,
                minDifficulty,
                maxDifficulty,
                versionMask,
                extranonce1Size,
                extranonce2Size,
                authenticator,
                perOwner,
                workers,
                clock,
                redifficulty,
                FirmwareTable.sizesOnly());
    }

    /** Terms of a pool whose coinbases are the same for all owners. */
    public SessionTerms(
            VardiffPolicy vardiff,
            long multiplier,
            Difficulty minDifficulty,
            Difficulty maxDifficulty,
            int versionMask,
            int extranonce1Size,
            int extranonce2Size,
            MinerAuthenticator authenticator,
            WorkerTable workers,
            PoolClock clock,
            Runnable redifficulty) {
        this(
                vardiff,
                multiplier,
                minDifficulty,
                maxDifficulty,
                versionMask,
                extranonce1Size,
                extranonce2Size,
                authenticator,
                false,
                workers,
                clock,
                redifficulty);
    }

    /** The same, where blocks may have these bits of the version changed at most. */
    public SessionTerms rolling(int widest) {
        return with(firmware, widest & WIDEST_MASK);
    }

    /** The same, with what firmware needs on this algorithm, unless that is known already. */
    public SessionTerms on(String algorithm) {
        return firmware.equals(FirmwareTable.sizesOnly()) ? on(algorithm, null) : this;
    }

    /**
     * The same, with what firmware needs on this algorithm; an operator's own minimum is not undercut.
     *
     * @param rows file of an operator's own rows, null: none
     */
    public SessionTerms on(String algorithm, @Nullable Path rows) {
        boolean ownMinimum = !minDifficulty.equals(vardiff.floorDifficulty());
        FirmwareTable known = FirmwareTable.load(rows, algorithm, ownMinimum ? minDifficulty : null);
        return with(known, widestMask);
    }

    /** BIP 320: the sixteen version bits that are free for miners. */
    public static final int BIP320_MASK = 0x1fffe000;

    /** BIP 323: the most that miners may ever roll; what Stratum V2 means by version rolling. */
    public static final int WIDEST_MASK = 0x1fffffe0;

    /** True for a mask without holes that leaves alone what the network reads: no bits at all are fine too. */
    public static boolean isUsableMask(int mask) {
        int upper = mask + Integer.lowestOneBit(mask);
        return (mask & ~WIDEST_MASK) == 0 && (upper & mask) == 0;
    }

    private SessionTerms with(FirmwareTable firmware, int widestMask) {
        return new SessionTerms(
                vardiff,
                multiplier,
                minDifficulty,
                maxDifficulty,
                versionMask,
                extranonce1Size,
                extranonce2Size,
                authenticator,
                perOwner,
                workers,
                clock,
                redifficulty,
                firmware,
                widestMask);
    }
}
