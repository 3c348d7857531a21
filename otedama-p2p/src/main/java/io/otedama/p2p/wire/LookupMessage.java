package io.otedama.p2p.wire;

import io.otedama.chain.Hash256;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Question and answer by which a pool finds where another one is. */
public sealed interface LookupMessage extends LinkMessage {
    /** Of an answer: a whole bucket, the one asked for, and the sender's own. */
    int MAX_RECORDS = 22;

    /** The first message in each direction between pools of which one does not list the other: chains and federations cannot mix. */
    record Visit(int version, Hash256 genesis, String federation) implements LookupMessage {}

    /**
     * Which pools nearest to this place do you know?
     *
     * @param id comes back with the answer
     * @param own where the sender can be reached, or null
     */
    record Find(long id, Hash256 target, @Nullable SignedRecord own) implements LookupMessage {}

    /**
     * The answer, the nearest first.
     *
     * @param seen the address that the question came from; empty when it has none
     */
    record Found(long id, String seen, List<SignedRecord> records) implements LookupMessage {}
}
