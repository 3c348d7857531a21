package io.otedama.spi;

import io.otedama.chain.Difficulty;
import org.jspecify.annotations.Nullable;

/**
 * What a miner's firmware, or a service, can take: a row of the {@link FirmwareTable}. Immutable.
 *
 * @param userAgent what its name begins with, lower case; behind a {@code *}: what stands anywhere in it
 * @param clientClass the size of its coinbases
 * @param lowest difficulty below which it cannot work, or down to which it must get; null: what the pool says
 * @param first difficulty to start with; null: what the pool says
 * @param rolling how it uses version bits
 * @param leastExtranonce2Bytes of its own part of the extranonce
 * @param reconnectsWhenAsked false for one that connects again only when its connection ends
 * @param source where that is known from
 * @param takesAnyExtranonce2 false for one that always sends {@code leastExtranonce2Bytes}, whatever it is told
 */
public record Firmware(
        String userAgent,
        ClientClass clientClass,
        @Nullable Difficulty lowest,
        @Nullable Difficulty first,
        Rolling rolling,
        int leastExtranonce2Bytes,
        boolean reconnectsWhenAsked,
        String source,
        boolean takesAnyExtranonce2) {
    /** Whatever the table does not know. */
    public static final Firmware UNKNOWN =
            new Firmware("", ClientClass.UNKNOWN, null, null, Rolling.ASKS, 1, true, "not in the table");

    /** Of a miner that sends as many bytes of extranonce2 as it is told. */
    public Firmware(
            String userAgent,
            ClientClass clientClass,
            @Nullable Difficulty lowest,
            @Nullable Difficulty first,
            Rolling rolling,
            int leastExtranonce2Bytes,
            boolean reconnectsWhenAsked,
            String source) {
        this(userAgent, clientClass, lowest, first, rolling, leastExtranonce2Bytes, reconnectsWhenAsked, source, true);
    }

    /**
     * How many bytes of extranonce2 it sends. Where these are fewer than the pool gives, zeros stand before them, which it takes
     * for the end of extranonce1.
     *
     * @param given by the pool
     */
    public int extranonce2Bytes(int given) {
        return takesAnyExtranonce2 ? given : Math.min(leastExtranonce2Bytes, given);
    }

    /** How firmware uses version bits. */
    public enum Rolling {
        /** Leaves the version as it is. */
        NO,
        /** Asks with {@code mining.configure}, and rolls what it is given. */
        ASKS,
        /** Sends version bits and never asks. */
        UNASKED,
        /** Asks, and leaves a pool that allows none. */
        NEEDS
    }

    /** How much of the name is recognised, 0 when it is another one's. */
    int fit(String lowerCaseName) {
        if (userAgent.startsWith("*")) {
            return lowerCaseName.contains(userAgent.substring(1)) ? userAgent.length() - 1 : 0;
        }
        return lowerCaseName.startsWith(userAgent) ? userAgent.length() : 0;
    }
}
