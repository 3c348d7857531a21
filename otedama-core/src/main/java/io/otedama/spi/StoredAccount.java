package io.otedama.spi;

/**
 * An account's balances in the query store, in base units.
 *
 * @param name an address for miners
 * @param miner false for the pool's own accounts, whose balances may be below zero
 * @param immature credits from immature blocks
 * @param payable the unpaid balance
 * @param paying amounts in unconfirmed payments
 * @param paid the total paid out
 */
public record StoredAccount(String name, boolean miner, long immature, long payable, long paying, long paid) {}
