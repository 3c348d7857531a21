/** The smallest pool, to copy from: {@link io.otedama.examples.EmbeddedPool}. */
package io.otedama.examples;
