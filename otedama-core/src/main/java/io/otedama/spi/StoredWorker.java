package io.otedama.spi;

/**
 * A worker as held in the query store.
 *
 * @param id the number by which share records refer to it
 * @param name the user name as sent
 * @param account the account credited for its shares
 */
public record StoredWorker(int id, String name, String account) {}
