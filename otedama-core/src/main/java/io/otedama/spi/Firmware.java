package io.otedama.spi;

import io.otedama.annotation.Internal;
import io.otedama.chain.Difficulty;
import org.jspecify.annotations.Nullable;

/**
 * The capabilities and quirks of a miner firmware or service: one row of the {@link FirmwareTable}. Immutable.
 *
 * @param userAgent the lower-case prefix of its user agent or, after a leading {@code *}, a substring; either may
 *     follow {@code extended:}
 * @param clientClass its coinbase size limit
 * @param lowest its minimum share difficulty, which may be above or below the pool's; null to use the pool's
 * @param first its initial share difficulty; null to use the pool's
 * @param rolling how it uses version rolling
 * @param leastExtranonce2Bytes the smallest extranonce2 it supports
 * @param reconnectsWhenAsked false if it ignores reconnect requests and reconnects only when the connection closes
 * @param source the source of this information
 * @param takesAnyExtranonce2 false if it always sends {@code leastExtranonce2Bytes}, whatever size the pool sets
 */
@Internal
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
    /** Restricts a row to Stratum V2 extended channels, whose jobs carry the coinbase in one frame. */
    private static final String EXTENDED = "extended:";

    /** The profile of firmware that is not in the table. */
    public static final Firmware UNKNOWN =
            new Firmware("", ClientClass.UNKNOWN, null, null, Rolling.ASKS, 1, true, "not in the firmware table");

    /** Creates the profile of a miner that honours the pool's extranonce2 size. */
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
     * Returns the extranonce2 size that this firmware sends. If it is smaller than the pool's, the difference is filled
     * with zeros at the end of extranonce1.
     *
     * @param poolBytes the pool's extranonce2 size
     */
    public int extranonce2Bytes(int poolBytes) {
        return takesAnyExtranonce2 ? poolBytes : Math.min(leastExtranonce2Bytes, poolBytes);
    }

    /** How a firmware uses version rolling (AsicBoost). */
    public enum Rolling {
        /** Does not roll the version. */
        NO,
        /** Negotiates with {@code mining.configure} and rolls the bits it is granted. */
        ASKS,
        /** Sends version bits without negotiating. */
        UNASKED,
        /** Negotiates, and disconnects if the pool allows no version rolling. */
        NEEDS
    }

    /**
     * Returns how well this row matches, or 0 if it does not. A longer match ranks higher, and of two equally long ones, the
     * row for extended channels.
     */
    int matchRank(String lowerCaseUserAgent, boolean isExtendedChannel) {
        boolean isForExtended = userAgent.startsWith(EXTENDED);
        String pattern = patternOf(userAgent);
        boolean isSubstring = pattern.startsWith("*");
        String text = isSubstring ? pattern.substring(1) : pattern;
        boolean matches = isSubstring ? lowerCaseUserAgent.contains(text) : lowerCaseUserAgent.startsWith(text);
        if (!matches || (isForExtended && !isExtendedChannel)) {
            return 0;
        }
        return 2 * text.length() + (isForExtended ? 1 : 0);
    }

    /** Returns the first column of a row without its restriction to extended channels. */
    static String patternOf(String column) {
        return column.startsWith(EXTENDED) ? column.substring(EXTENDED.length()).strip() : column;
    }
}
