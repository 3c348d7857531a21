package io.otedama.p2p.wire;

import io.otedama.chain.Hash256;
import io.otedama.chain.Sha256d;
import java.util.List;

/** The messages of the gossip protocol. */
@SuppressWarnings("ArrayRecordComponent") // Instances are read once and never compared.
public sealed interface GossipMessage extends LinkMessage {
    /** The maximum number of IDs per message. */
    int MAX_IDS = 256;

    /** The maximum number of headers per message: about a day and a half of Bitcoin blocks. */
    int MAX_HEADERS = 200;

    /** Carries a signed record. */
    record GossipRecord(SignedRecord record) implements GossipMessage {
        /** Returns the hash of the whole record. */
        public Hash256 id() {
            return Sha256d.of(record.toBytes());
        }
    }

    /** Announces the hashes of the items that the sender has; a block is identified by its block hash. */
    record Have(List<Hash256> ids) implements GossipMessage {}

    /** Requests announced items. */
    record Want(List<Hash256> ids) implements GossipMessage {}

    /**
     * Proves the work behind a {@link LinkMessage.Tip}.
     *
     * @param height of the last header
     * @param headers concatenated, 80 bytes each, ending with the tip's
     */
    record TipProof(int height, byte[] headers) implements GossipMessage {}
}
