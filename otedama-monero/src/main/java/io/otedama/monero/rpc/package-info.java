/** The JSON-RPC client for {@code monerod} and {@code monero-wallet-rpc}. */
@NullMarked
package io.otedama.monero.rpc;

import org.jspecify.annotations.NullMarked;
