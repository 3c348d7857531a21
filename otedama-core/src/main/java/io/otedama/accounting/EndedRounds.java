package io.otedama.accounting;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The rounds that were ended by a block that was recorded late. The ledger kept counting their shares, so the next
 * block must exclude them. They are stored as scheme state rather than as weights, because a scheme's weights may
 * depend on the finder.
 *
 * @param moment the sequence of their last record
 * @param knownBlocks the number of blocks in the ledger then; rounds with the same number start together
 * @param isOlder whether {@linkplain LedgerRules older rules} applied, which did not track the rounds paid by mature blocks
 * @param books each as {@link ReplacedScheme#write} gives it, by {@link SchemePart#lastShare}
 */
record EndedRounds(long moment, int knownBlocks, boolean isOlder, Map<Long, byte[]> books) {
    static void write(StateWriter out, @Nullable EndedRounds rounds) {
        out.putBoolean(rounds != null);
        if (rounds != null) {
            out.putLong(rounds.moment).putInt(rounds.knownBlocks).putBoolean(rounds.isOlder);
            out.putAll(rounds.books, (lastShare, book) -> out.putLong(lastShare).putBytes(book));
        }
    }

    static @Nullable EndedRounds read(StateReader in) {
        if (!in.getBoolean()) {
            return null;
        }
        return new EndedRounds(in.getLong(), in.getInt(), in.getBoolean(), in.getMap(in::getLong, in::getBytes));
    }
}
