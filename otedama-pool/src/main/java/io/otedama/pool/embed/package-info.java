/**
 * Runs a complete pool inside an application; start with {@link
 * io.otedama.pool.embed.Otedama}. This is the only package of the module that is public API.
 */
@NullMarked
package io.otedama.pool.embed;

import org.jspecify.annotations.NullMarked;
