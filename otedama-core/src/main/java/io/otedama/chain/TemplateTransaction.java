package io.otedama.chain;

import io.otedama.annotation.Internal;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One transaction of a block template, in the template's order (which is never changed).
 *
 * @param data the full serialisation including witness; shared, never modified
 * @param txid leaf of the header's merkle tree
 * @param wtxid leaf of the witness merkle tree ({@code hash} in {@code getblocktemplate}); equals txid without witness
 * @param fee base units
 * @param weight weight units
 */
// The bytes are shared on purpose; equals does not compare them.
@SuppressWarnings("ArrayRecordComponent")
public record TemplateTransaction(byte[] data, Hash256 txid, Hash256 wtxid, long fee, long weight) {
    /** Returns whether the transaction's serialisation carries witness bytes. */
    public boolean hasWitness() {
        return !txid.equals(wtxid);
    }

    /**
     * Returns an earlier copy if it is the same in every field, and otherwise this one. Equal hashes are not enough, because
     * a faulty node may have reported them with other bytes.
     */
    @Internal
    public TemplateTransaction orIdentical(@Nullable TemplateTransaction earlier) {
        return earlier != null
                        && txid.equals(earlier.txid)
                        && wtxid.equals(earlier.wtxid)
                        && fee == earlier.fee
                        && weight == earlier.weight
                        && Arrays.equals(data, earlier.data)
                ? earlier
                : this;
    }
}
