/**
 * Formats journal records, block explanations and verification results as text and JSON for the data commands. Does no
 * I/O.
 */
@NullMarked
package io.otedama.pool.data.text;

import org.jspecify.annotations.NullMarked;
