package io.otedama.p2p.wire;

import io.otedama.chain.Hash256;
import io.otedama.chain.Sha256d;
import java.util.List;

/** How news spreads from pool to pool. */
@SuppressWarnings("ArrayRecordComponent") // read once, never compared
public sealed interface GossipMessage extends LinkMessage {
    /** Of one message. */
    int MAX_IDS = 256;

    /** Of one message: a day and a half of Bitcoin. */
    int MAX_HEADERS = 200;

    /** Something that a pool has signed. */
    record News(SignedRecord record) implements GossipMessage {
        /** Hash of the whole record. */
        public Hash256 id() {
            return Sha256d.of(record.toBytes());
        }
    }

    /** What the sender can give: hashes of contents, of a block its own. */
    record Have(List<Hash256> ids) implements GossipMessage {}

    /** Give me these, please. */
    record Want(List<Hash256> ids) implements GossipMessage {}

    /**
     * Shows that a {@link LinkMessage.Tip} has been worked for.
     *
     * @param height of the last header
     * @param headers one behind the other, 80 bytes each, the tip's last
     */
    record TipProof(int height, byte[] headers) implements GossipMessage {}
}
