/** Monero's data formats: addresses, block templates and hashing blobs. No I/O. */
@NullMarked
package io.otedama.monero.chain;

import org.jspecify.annotations.NullMarked;
