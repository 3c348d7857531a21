package io.otedama.p2p.wire;

import io.otedama.chain.Hash256;

/** The header synchronization messages, with which a pool that is far behind finds the blocks that it lacks. */
@SuppressWarnings("ArrayRecordComponent") // Instances are read once and never compared.
public sealed interface HeaderMessage extends LinkMessage {
    /** The maximum number of headers per message. Verifying one scrypt header takes half a millisecond. */
    int MAX_HEADERS = 128;

    /** Requests the headers leading to a block. */
    record AskForHeaders(Hash256 last) implements HeaderMessage {}

    /**
     * The response to {@link AskForHeaders}.
     *
     * @param last the requested block
     * @param headers concatenated, 80 bytes each, from {@code last} backwards; empty if the sender has none or declines
     *     for now
     */
    record Headers(Hash256 last, byte[] headers) implements HeaderMessage {}
}
