/**
 * Preflight checks: ports in use, unwritable files, a wallet that cannot pay, a node on the wrong chain. The {@code
 * check} command runs all of them, and every start runs those that need no waiting. These checks query the nodes and
 * the host; {@link io.otedama.PoolConfig} validates the settings against each other and against the chain.
 */
@NullMarked
package io.otedama.pool.check;

import org.jspecify.annotations.NullMarked;
