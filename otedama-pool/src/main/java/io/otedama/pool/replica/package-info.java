/**
 * The keys and the takeover of a high-availability cluster, in which several hosts replicate one pool.
 *
 * <p>The {@code replica found} command creates a cluster and its secret key, and prints the {@code replica join}
 * command that stores this key on each further host. At every start, a node derives the cluster's certificate
 * authority from the key and issues itself a new TLS certificate.
 */
@NullMarked
package io.otedama.pool.replica;

import org.jspecify.annotations.NullMarked;
