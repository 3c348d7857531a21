package io.otedama.simulation.world;

import io.otedama.simulation.oracle.ObservedChain;
import java.util.Optional;

/** A simulated coin: its chain, the rest of its network, and the node and wallet that the pool uses. */
public interface Coin extends ObservedChain, AutoCloseable {
    /** Returns the confirmations after which consensus allows a reward to be spent. */
    int maturity();

    String tip();

    default Scale scale() {
        return Scale.SMALL;
    }

    /** Returns the decimal places with which commands take amounts. */
    default int decimals() {
        return 8;
    }

    /** Returns the address at which a miner is paid. */
    String addressOf(String miner);

    /** Returns a new address of the pool's wallet. */
    String newWalletAddress();

    /** Returns the URL of the node, or of its wallet, for the pool's settings. */
    String url();

    /** Returns the node's URL for one of several servers, whose long polls must not affect each other. */
    default String urlFor(String server) {
        return url();
    }

    /** Lets somebody else find the next block. */
    void mineForeignBlock();

    /** Replaces the newest blocks with a longer branch that has no transactions. */
    void reorganise(int depth);

    /** Pays an address from outside the pool's wallet, and returns the transaction id. */
    String send(String address, long amount);

    /** Returns the confirmed, mature coins of the pool's wallet, including locked ones. */
    long walletBalance();

    /** Returns what thefts in the best chain have taken from the pool's wallet, with their transaction fees. */
    default long stolen() {
        return 0;
    }

    /** Returns what the operator's withdrawals and sweeps in the best chain have taken, with the fees that it books. */
    default long withdrawn() {
        return 0;
    }

    /** Returns whether a coinbase, as ISO 8859-1 text, commits to a block on the tip of this merge-mined chain. */
    default boolean isMergeMinedBy(String coinbase) {
        return false;
    }

    /** Takes the oldest block that the pool has submitted and that nobody has taken yet. */
    Optional<String> takeSubmittedBlock();

    /** Makes node and wallet unreachable, or reachable again. Thread-safe. */
    void setReachable(boolean isReachable);

    /** While the network is congested, fee estimates are high and other miners confirm none of the pool's payments. */
    void setCongested(boolean isCongested);

    boolean isCongested();

    /** Returns whether the pool's first node reindexes, or its wallet rescans. */
    default boolean isCatchingUp() {
        return false;
    }

    /** Runs an action once, on the daemon's thread, when the pool's next payment reaches the given stage. */
    void onNextPayment(PaymentStage stage, Runnable action);

    @Override
    void close();

    /** The moments at which a crash could lose or repeat a payment. */
    enum PaymentStage {
        SIGNED,
        BEFORE_BROADCAST,
        AFTER_BROADCAST
    }
}
