/** Mutual TLS from one shared secret, for the nodes of a cluster and for a pool and its signer. */
@NullMarked
package io.otedama.pool.tls;

import org.jspecify.annotations.NullMarked;
