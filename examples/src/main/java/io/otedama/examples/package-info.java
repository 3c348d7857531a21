/** The smallest pool, to copy from: {@link io.otedama.examples.EmbeddedPool}. */
@NullMarked
package io.otedama.examples;

import org.jspecify.annotations.NullMarked;
