/**
 * Runs the complete pool of {@code pool.yaml} inside an application; start with {@link
 * io.otedama.pool.embed.ConfiguredPool}. This is the only package of the module that is public API.
 */
@NullMarked
package io.otedama.pool.embed;

import org.jspecify.annotations.NullMarked;
