/** Toycoin, a minimal coin family. Start reading at {@link io.otedama.examples.toy.ToyFamily}. */
@NullMarked
package io.otedama.examples.toy;

import org.jspecify.annotations.NullMarked;
