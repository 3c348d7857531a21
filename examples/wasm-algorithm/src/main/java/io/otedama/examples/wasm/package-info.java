/**
 * Proof-of-work algorithms in WebAssembly: each {@code .wasm} file beside this jar provides one.
 *
 * <p>{@code WasmAlgorithms} provides one {@code WasmProofOfWork} per file, which is compiled, checked against its
 * test vectors and timed when the pool first uses it. Each thread hashes with its own {@code WasmHasher}, which has
 * its own memory. {@code TimeLimit} interrupts a hash that runs too long.
 */
@NullMarked
package io.otedama.examples.wasm;

import org.jspecify.annotations.NullMarked;
