/** RandomX hashing through the system's {@code librandomx}, and the life cycle of its seeds. */
@NullMarked
package io.otedama.monero.randomx;

import org.jspecify.annotations.NullMarked;
