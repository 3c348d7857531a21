/** The {@code signer} commands, which run on the wallet's host. The rules that they apply are in {@code otedama-signer}. */
@NullMarked
package io.otedama.pool.signer.command;

import org.jspecify.annotations.NullMarked;
