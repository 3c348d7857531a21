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
    /** The miner's part then: what a share can carry. */
    public static final int EXTRANONCE2_BYTES = CustomJobs.EXTRANONCE2_BYTES;

    private WideCoinbase() {}

    /** False when the script of this coinbase is too long for it. */
    public static boolean hasRoom(JobVariant variant, int extranonce2Size) {
        int scriptBytes = variant.coinbasePrefix()[Coinbases.SCRIPT_LENGTH_AT] & 0xff;
        return scriptBytes + EXTRANONCE2_BYTES - extranonce2Size <= Coinbases.MAX_SCRIPT_BYTES;
    }

    /**
     * @param extranonce2Size what the variant was made for
     * @throws IllegalArgumentException when it has no room
     */
    public static JobVariant of(JobVariant variant, int extranonce2Size) {
        if (!hasRoom(variant, extranonce2Size)) {
            throw new IllegalArgumentException(
                    "the coinbase script has no room for an extranonce2 of " + EXTRANONCE2_BYTES + " bytes");
        }
        byte[] prefix = variant.coinbasePrefix().clone();
        int more = EXTRANONCE2_BYTES - extranonce2Size;
        prefix[Coinbases.SCRIPT_LENGTH_AT] += (byte) more;
        prefix[prefix.length - CoinbaseBuilder.BOOT_AND_JOB_BYTES - 1] += (byte) more; // the push
        return new JobVariant(
                variant.clientClass(), variant.owner(), variant.splitId(), prefix, variant.coinbaseSuffix());
    }
}
