/**
 * One budget for the memory that clients cause, on and off the heap. Not exported.
 *
 * <pre>
 *   MemoryBudget
 *     |-- Client    a connection; may be closed        --\
 *     |-- Table     state that outlives connections    ---+-- Lease: a number of bytes
 *     `-- trusted   never refused, and never closed    --/
 * </pre>
 *
 * <p>The budget counts estimates that its users report, and allocates nothing for them. {@code Shedding} chooses the
 * clients to close when it runs low.
 */
@NullMarked
package io.otedama.memory;

import org.jspecify.annotations.NullMarked;
