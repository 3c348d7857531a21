/**
 * The {@code status} command. The pool's process reports on itself through its data directory, so the command needs neither an
 * HTTP port nor a key.
 */
@NullMarked
package io.otedama.pool.status;

import org.jspecify.annotations.NullMarked;
