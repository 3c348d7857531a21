package io.otedama.simulation.oracle;

/** What anybody can read from a coin's best chain. This is all that the oracle knows about payments. */
public interface ObservedChain {
    String name();

    /** Returns the expected work of the next block. */
    long blockWork();

    /** Returns the subsidy of the next block. */
    long subsidy();

    /** Returns the confirmations at which the chain's wallets spend a reward, and its credits become payable. */
    int walletMaturity();

    /** Returns 0 for a block that is not in the best chain. */
    int confirmations(String block);

    /** Returns the subsidy and fees of a block that is or was in the best chain. */
    long reward(String block);

    /** Returns whether the coinbase of a block that is or was in the best chain has an output for a miner. */
    boolean coinbasePays(String block, String miner);

    /** Returns the sum of those outputs. */
    long coinbaseOutput(String block, String miner);

    /** Returns all that the best chain has paid to a miner. */
    long received(String miner);

    /** Returns the sum of the fees of all payments in the best chain. */
    long transactionFees();
}
