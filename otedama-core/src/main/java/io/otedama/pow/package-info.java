/**
 * Proof-of-work algorithms as strategies, found by name.
 *
 * <p>Rank 3: sees {@code chain} and below. {@link io.otedama.pow.ProofOfWork} describes an algorithm and is shared by all
 * threads; {@link io.otedama.pow.PowHasher} does the hashing, allocates nothing per hash, and belongs to one thread.
 * Third parties add algorithms through {@link java.util.ServiceLoader}, one each or, as a {@link io.otedama.pow.ProofOfWorkSource}, several.
 *
 * <pre>
 *   Sha256dProofOfWork, ScryptProofOfWork; DigiByte's SkeinProofOfWork and OdoProofOfWork, which has an OdoCipher for each key
 *   ChainedProofOfWork  X11 and qubit: one Hash512 after the other, most of which are a PaddedHash
 *   ScryptHasher        one header at a time: ScryptFrame -> ScryptMix -> ScryptFrame
 *                       several at once: a ScryptFrame each, around one VectorScryptMix (in src/vector), if there is one
 * </pre>
 */
@NullMarked
package io.otedama.pow;

import org.jspecify.annotations.NullMarked;
