package io.otedama.pool.regions;

/** A miner's login, the address at which it is paid, and its fee. */
record Customer(String account, String password, String address, int feePercent) {}
