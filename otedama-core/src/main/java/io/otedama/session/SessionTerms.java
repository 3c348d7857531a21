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
 * @param maxDifficulty the pool's ceiling; the network difficulty is also a ceiling
 * @param versionMask header version bits that miners may roll (BIP 320), 0 for none
 * @param extranonce1Size the size of extranonce1 in bytes
 * @param extranonce2Size the size of extranonce2 in bytes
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
    /** Creates settings for a chain that lets miners roll all the version bits of BIP 323. */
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

    /** Creates settings whose firmware table has only coinbase sizes, and no difficulties. */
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

    /** Creates settings for a pool whose coinbases are the same for all owners. */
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

    /** Returns a copy in which miners may roll at most these version bits. */
    public SessionTerms rolling(int allowedMask) {
        return with(firmware, allowedMask & WIDEST_MASK);
    }

    /** Returns a copy with the firmware table for this algorithm, unless a table is already set. */
    public SessionTerms on(String algorithm) {
        return firmware.equals(FirmwareTable.sizesOnly()) ? on(algorithm, null) : this;
    }

    /**
     * Returns a copy with the firmware table for this algorithm. The table never goes below a minimum difficulty that
     * the operator configured.
     *
     * @param firmwareFile a file with the operator's own firmware entries, or null for none
     */
    public SessionTerms on(String algorithm, @Nullable Path firmwareFile) {
        boolean hasCustomMinimum = !minDifficulty.equals(vardiff.floorDifficulty());
        FirmwareTable table = FirmwareTable.load(firmwareFile, algorithm, hasCustomMinimum ? minDifficulty : null);
        return with(table, widestMask);
    }

    /** The sixteen version bits that BIP 320 leaves to miners. */
    public static final int BIP320_MASK = 0x1fffe000;

    /**
     * The version bits of BIP 323: the most that miners may ever roll, and what Stratum V2 means by version rolling.
     */
    public static final int WIDEST_MASK = 0x1fffffe0;

    /**
     * Returns whether a mask is contiguous and avoids the version bits that the network interprets. An empty mask is
     * valid too.
     */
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
