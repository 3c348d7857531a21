package io.otedama.accounting;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The rounds that a late block has ended. The books went on counting them, so the next block leaves them out. They are kept as books, not
 * as weights: a scheme may weigh by the finder.
 *
 * @param moment last record of them
 * @param knownBlocks blocks that the books knew then: rounds with the same number have the same begin
 * @param isOlder whether {@linkplain BookRules older rules} held then, which did not recall how far mature blocks have paid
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
