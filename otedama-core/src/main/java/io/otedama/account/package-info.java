/**
 * The values that describe a customer account: its fee, its payout addresses and when it is paid. Read and change
 * accounts through {@code Pool.accounts()}.
 */
@NullMarked
package io.otedama.account;

import org.jspecify.annotations.NullMarked;
