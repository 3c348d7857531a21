/** Lets a running pool wake when a file changes, instead of polling for it. Start with {@link io.otedama.pool.files.FileWatch}. */
@NullMarked
package io.otedama.pool.files;

import org.jspecify.annotations.NullMarked;
