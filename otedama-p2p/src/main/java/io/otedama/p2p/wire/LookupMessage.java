package io.otedama.p2p.wire;

import io.otedama.chain.Hash256;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The DHT messages with which a pool discovers another pool's address. */
public sealed interface LookupMessage extends LinkMessage {
    /** The maximum number of records in a response: a full bucket, the requested record and the sender's own. */
    int MAX_RECORDS = 22;

    /**
     * The first message in each direction on a DHT-only connection. It keeps pools of different chains or federations
     * from connecting.
     */
    record Visit(int version, Hash256 genesis, String federation) implements LookupMessage {}

    /**
     * Requests the known pools closest to a target ID, like Kademlia's FIND_NODE.
     *
     * @param id echoed in the response
     * @param senderRecord the sender's address record, or null
     */
    record Find(long id, Hash256 target, @Nullable SignedRecord senderRecord) implements LookupMessage {}

    /**
     * The response to {@link Find}, closest first.
     *
     * @param observedHost the source address of the request; empty if there is none
     */
    record Found(long id, String observedHost, List<SignedRecord> records) implements LookupMessage {}
}
