/** The Stratum dialect of xmrig and other Monero miners. */
@NullMarked
package io.otedama.monero.protocol;

import org.jspecify.annotations.NullMarked;
