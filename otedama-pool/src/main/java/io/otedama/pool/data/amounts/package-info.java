/**
 * Reads lists of accounts and amounts, from arguments and from tables as spreadsheets and wallets export them. A list is
 * accepted whole or not at all.
 */
@NullMarked
package io.otedama.pool.data.amounts;

import org.jspecify.annotations.NullMarked;
