/**
 * The signer's rules, as a state machine without I/O or clocks. Start at {@link io.otedama.signer.policy.SignerPolicy}.
 *
 * <p>Amounts are in base units. An address is identified by its output script in lower-case hex, so that it has one
 * spelling, and a UTXO by {@code txid:index}.
 */
@NullMarked
package io.otedama.signer.policy;

import org.jspecify.annotations.NullMarked;
