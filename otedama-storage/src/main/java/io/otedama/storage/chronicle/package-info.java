/**
 * Persists worker state across restarts in a Chronicle Map, an off-heap memory-mapped file.
 *
 * <h2>Implementation</h2>
 *
 * <p>Each field is given as its byte offset, its name and its size in bytes.
 *
 * <pre>
 *   map:   user name, ASCII -> two copies of the worker's state, little endian
 *   copy:  0 generation 8 | 8 WorkerState 40 | 48 CRC-32C of the 48 before 4 | 52 zero 4     generation g is in copy g % 2
 *
 *   A save writes generation g + 1 over the older copy, and rewrites the other copy unchanged.
 *   If the process is killed, at least one copy is intact; the newest intact copy is used.
 * </pre>
 */
@NullMarked
package io.otedama.storage.chronicle;

import org.jspecify.annotations.NullMarked;
