/** The daemon adapter: templates with failover, block submission and block confirmations. */
@NullMarked
package io.otedama.monero.node;

import org.jspecify.annotations.NullMarked;
