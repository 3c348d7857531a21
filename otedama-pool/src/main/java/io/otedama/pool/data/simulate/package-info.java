/**
 * The {@code payout simulate} command: its options and input files, and its report as text or as an HTML page. Both forms show
 * the same {@code Document}.
 */
@NullMarked
package io.otedama.pool.data.simulate;

import org.jspecify.annotations.NullMarked;
