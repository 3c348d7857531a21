/** What a pool shares with its signer: the key with which they authenticate each other. It needs no signer on the class path. */
@NullMarked
package io.otedama.pool.signer;

import org.jspecify.annotations.NullMarked;
