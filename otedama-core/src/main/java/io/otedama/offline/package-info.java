/**
 * The tools that work on a pool's stored data without running the pool: audits, statements, payouts and operator
 * actions. Not exported to applications, which use the {@code Offline} classes of {@code io.otedama}.
 */
@NullMarked
package io.otedama.offline;

import org.jspecify.annotations.NullMarked;
