package io.otedama.pool;

import io.otedama.pool.embed.Otedama;
import java.util.Map;

/** A real daemon with an empty wallet for the pool, and another wallet for the pool's customers. */
interface PayingChain extends AutoCloseable {
    /** Returns the lines of {@code pool.yaml} that depend on the chain. */
    String settings();

    /** Returns a new address of the customers' wallet. */
    String newAddress();

    /** Returns a new address of the customers' wallet, of the kind that exchanges use for deposits. */
    default String newExchangeAddress() {
        return newAddress();
    }

    /** Submits one share over Stratum, which is a block, and returns its reward in base units. */
    long mine(Otedama pool, String login) throws Exception;

    /** Generates enough blocks to make the rewards so far spendable. */
    void matureRewards();

    /** Generates enough blocks to make the payments so far final. */
    void confirmPayments();

    /** Returns what the customers' wallet has received at an address, in base units by transaction id. */
    Map<String, Long> received(String address);

    @Override
    void close();
}
