package io.otedama;

/**
 * A regional server as its main pool sees it. The figures of a server that is not {@code online} are its last known ones.
 *
 * @param stratum the address that miners connect to; empty if none is configured
 * @param online whether a message that is less than a minute old has arrived
 * @param connections its open mining sessions
 * @param hashrate in hashes per second, averaged over five minutes
 * @param height the height of its chain tip; 0 if it has not reported one
 * @param onTip false if its tip has differed from the main pool's for more than a minute
 * @param lagMillis how far the ledger is behind the server's journal
 * @param bookedShares all shares of this server that the ledger has
 */
public record RegionStatus(
        String name,
        String stratum,
        boolean online,
        int connections,
        double hashrate,
        int height,
        boolean onTip,
        long lagMillis,
        long bookedShares) {}
