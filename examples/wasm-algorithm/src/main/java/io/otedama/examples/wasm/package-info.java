/**
 * Proof-of-work algorithms in WebAssembly: each {@code .wasm} file beside this jar provides one.
 *
 * <pre>
 *   WasmAlgorithms -> WasmProofOfWork   one for each file; compiled, tried and timed when the pool first asks for it
 *                      -> WasmHasher    one for each thread, with memory of its own
 *                          TimeLimit     interrupts one that does not end
 * </pre>
 */
@NullMarked
package io.otedama.examples.wasm;

import org.jspecify.annotations.NullMarked;
