package io.otedama.p2p.wire;

import io.otedama.chain.Hash256;

/** How a pool that is far behind learns which blocks it lacks. */
@SuppressWarnings("ArrayRecordComponent") // read once, never compared
public sealed interface HeaderMessage extends LinkMessage {
    /** Of one message. A check of scrypt takes half a millisecond. */
    int MAX_HEADERS = 128;

    /** The headers that lead to this block, please. */
    record AskForHeaders(Hash256 last) implements HeaderMessage {}

    /**
     * The answer.
     *
     * @param last as asked
     * @param headers one behind the other, 80 bytes each, beginning with that of {@code last} and going back; empty when the sender
     *     has none, or will not give them now
     */
    record Headers(Hash256 last, byte[] headers) implements HeaderMessage {}
}
