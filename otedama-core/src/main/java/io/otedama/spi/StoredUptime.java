package io.otedama.spi;

/**
 * How long an account's workers were mining on one day, in quarter-hours summed over those workers.
 *
 * @param account the account's name or address
 * @param day the UTC date, in days since 1970
 * @param online the quarter-hours in which a worker had a share accepted
 * @param expected the quarter-hours from a worker's first share until it is dismissed or has been offline for a week
 */
public record StoredUptime(String account, long day, long online, long expected) {}
