package io.otedama.accounting;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The payout rounds (one per round-based scheme) that ended with a block which reached the journal late, for example
 * after a crash. The ledger did not know of that block and left their shares in the current round, so the next block
 * must subtract them or they would be paid twice. The rounds are stored as scheme state rather than as weights, because
 * a scheme's weights may depend on who finds the block.
 *
 * @param lastSequence the sequence of the last journal record that belongs to these rounds
 * @param knownBlocks the number of blocks in the ledger at that record; rounds with the same number began at the same
 *     point
 * @param isLegacy whether the {@linkplain LedgerRules rules of an older release} applied, which did not track the rounds
 *     paid by mature blocks
 * @param schemeStates the state of each scheme as serialised by {@link ReplacedScheme#write}, keyed by the scheme's
 *     {@link SchemePart#lastShare}
 */
record EndedRounds(long lastSequence, int knownBlocks, boolean isLegacy, Map<Long, byte[]> schemeStates) {
    private static final int LOST_BLOCK = -1;

    /** Returns the rounds at the end of a restored backup, which the first block that it lacks has ended. */
    static EndedRounds ofBackup(long lastSequence, Map<Long, byte[]> schemeStates) {
        return new EndedRounds(lastSequence, LOST_BLOCK, false, schemeStates);
    }

    boolean isOfBackup() {
        return knownBlocks == LOST_BLOCK;
    }

    static void write(StateWriter out, @Nullable EndedRounds rounds) {
        out.putBoolean(rounds != null);
        if (rounds != null) {
            out.putLong(rounds.lastSequence).putInt(rounds.knownBlocks).putBoolean(rounds.isLegacy);
            out.putAll(
                    rounds.schemeStates,
                    (lastShare, state) -> out.putLong(lastShare).putBytes(state));
        }
    }

    static @Nullable EndedRounds read(StateReader in) {
        if (!in.getBoolean()) {
            return null;
        }
        return new EndedRounds(in.getLong(), in.getInt(), in.getBoolean(), in.getMap(in::getLong, in::getBytes));
    }
}
