/**
 * Finds what would go wrong later: ports in use, files that cannot be written, a wallet that cannot pay, a node on another
 * chain. {@code CheckCommand} asks for all of it, and each start for what can be known without a wait. The checks here ask
 * daemons and the machine. Whether the settings fit each other and the chain is asked of {@link io.otedama.PoolConfig}, as a start does.
 */
@NullMarked
package io.otedama.pool.check;

import org.jspecify.annotations.NullMarked;
