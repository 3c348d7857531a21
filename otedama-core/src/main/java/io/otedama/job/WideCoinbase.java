package io.otedama.job;

import io.otedama.annotation.Internal;
import io.otedama.internal.Coinbases;
import io.otedama.spi.JobVariant;

/**
 * Derives coinbases with a larger extranonce2, for proxies that divide it among their miners. Only the two length bytes
 * before the extranonce change.
 */
@Internal
public final class WideCoinbase {
    /** The size of the enlarged extranonce2, which is the most that a share can carry. */
    public static final int EXTRANONCE2_BYTES = CustomJobs.EXTRANONCE2_BYTES;

    private WideCoinbase() {}

    /** Returns whether the script of this coinbase has room for the larger extranonce2. */
    public static boolean hasRoom(JobVariant variant, int extranonce2Size) {
        int scriptBytes = variant.coinbasePrefix()[Coinbases.SCRIPT_LENGTH_OFFSET] & 0xff;
        return scriptBytes + EXTRANONCE2_BYTES - extranonce2Size <= Coinbases.MAX_SCRIPT_BYTES;
    }

    /**
     * Returns the variant with the larger extranonce2.
     *
     * @param extranonce2Size the size that the variant was built for
     * @throws IllegalArgumentException if its script has no room
     */
    public static JobVariant of(JobVariant variant, int extranonce2Size) {
        if (!hasRoom(variant, extranonce2Size)) {
            throw new IllegalArgumentException(
                    "the coinbase script has no room for an extranonce2 of " + EXTRANONCE2_BYTES + " bytes");
        }
        byte[] prefix = variant.coinbasePrefix().clone();
        int extraBytes = EXTRANONCE2_BYTES - extranonce2Size;
        prefix[Coinbases.SCRIPT_LENGTH_OFFSET] += (byte) extraBytes;
        // The length byte of the push that contains the extranonce.
        prefix[prefix.length - CoinbaseBuilder.BOOT_AND_JOB_BYTES - 1] += (byte) extraBytes;
        return new JobVariant(
                variant.clientClass(), variant.owner(), variant.splitId(), prefix, variant.coinbaseSuffix());
    }
}
