package io.otedama.stratum.template;

import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.stratum.client.ProtocolException;
import io.otedama.stratum.v2.message.TemplateMessages.SetNewPrevHash;

/**
 * The chain tip from a SetNewPrevHash message: the block to build on.
 *
 * @param headerTimestamp the header time to start mining with, in Unix seconds
 * @param receivedNs when the message arrived, on the pool's monotonic clock
 */
record ChainTip(Hash256 prevHash, long headerTimestamp, int bits, long receivedNs) {
    /**
     * Parses a SetNewPrevHash message.
     *
     * @throws ProtocolException if nBits is invalid or does not match the message's target
     */
    static ChainTip read(SetNewPrevHash message, long nowNs) {
        int bits = (int) message.nBits();
        try {
            if (!Target.ofCompact(bits).equals(message.target())) {
                throw new ProtocolException("SetNewPrevHash: target does not match nBits " + Integer.toHexString(bits));
            }
        } catch (IllegalArgumentException e) {
            throw new ProtocolException("SetNewPrevHash.nBits: " + e.getMessage(), e);
        }
        return new ChainTip(message.prevHash(), message.headerTimestamp(), bits, nowNs);
    }
}
