package io.otedama.gateway.view;

/** The sort orders of the account list. */
enum MinerOrder {
    /** Highest first; ties are broken by name. */
    HASHRATE,
    ACCOUNT;

    int compare(MinerTotals first, MinerTotals second) {
        return compare(first, PoolPicture.displayedHashrate(second.hashrate()), second.account());
    }

    /** Compares an account with the position given by a hashrate and a name, such as those from a cursor. */
    int compare(MinerTotals miner, double hashrate, String account) {
        int byRate = this == ACCOUNT ? 0 : Double.compare(hashrate, PoolPicture.displayedHashrate(miner.hashrate()));
        return byRate != 0 ? byRate : miner.account().compareTo(account);
    }
}
