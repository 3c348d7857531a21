package io.otedama.pipeline;

import io.otedama.share.ShareCandidate;

/** Approximates proof-of-work hashes for statistics. Validation and accounting use the exact values. */
final class ProofHashes {
    private ProofHashes() {}

    /** Returns the hash of a validated share as a fraction of 2^256, greater than 0. */
    static double fraction(ShareCandidate share) {
        // Convert in pieces, because the halves are unsigned.
        return (share.proofHigh >>> 1) * 0x1p-63
                + (share.proofHigh & 1) * 0x1p-64
                + ((share.proofLow >>> 1) | 1) * 0x1p-127;
    }
}
