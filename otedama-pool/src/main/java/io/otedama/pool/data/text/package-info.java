/** Puts records, statements of blocks and verdicts on books into lines and JSON. Commands print them; nothing here opens a file. */
@NullMarked
package io.otedama.pool.data.text;

import org.jspecify.annotations.NullMarked;
