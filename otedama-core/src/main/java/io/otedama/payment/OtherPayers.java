package io.otedama.payment;

import io.otedama.error.PoolException;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.payment.context.Obstacle;
import io.otedama.payment.context.ObstacleException.PaymentsWaitException;
import io.otedama.spi.PoolClock;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.Wallet;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Serialises payments when several programs use one wallet, such as a pool and a copy of its data directory.
 *
 * <p>Each payer locks its UTXOs and only then looks for locks held by others. Of two concurrent payers, at least one
 * therefore sees the other, unlocks, and retries once the wallet knows the other's transaction. A lock that outlasts
 * {@link #FOREIGN_LOCK_TIMEOUT} is taken to be the operator's, or left over from a crash, and is ignored. Confined to the payment
 * thread.
 */
final class OtherPayers {
    /** How long a foreign lock counts as a payment in progress. */
    static final Duration FOREIGN_LOCK_TIMEOUT = Duration.ofSeconds(20);

    private static final Log LOG = Log.of(OtherPayers.class);
    private static final Duration MAX_WAIT = Duration.ofMinutes(1);
    private static final int MIN_BACKOFF_MS = 50;
    private static final int BASE_MAX_BACKOFF_MS = 300;
    private static final int MAX_DOUBLINGS = 6;

    private final Map<TxOutPoint, Long> firstSeenNs = new HashMap<>();

    private final Wallet wallet;
    private final PoolClock clock;

    OtherPayers(Wallet wallet, PoolClock clock) {
        this.wallet = wallet;
        this.clock = clock;
    }

    /** Whether another program may be about to send a payment. */
    boolean arePaying() {
        Set<TxOutPoint> locked = wallet.lockedByOthers();
        long now = clock.nanoTime();
        firstSeenNs.keySet().retainAll(locked);
        locked.forEach(utxo -> firstSeenNs.putIfAbsent(utxo, now));
        return firstSeenNs.values().stream().anyMatch(since -> now - since < FOREIGN_LOCK_TIMEOUT.toNanos());
    }

    /**
     * Blocks until no other program is paying.
     *
     * @throws PaymentsWaitException if that takes too long
     */
    void awaitIdle() {
        long startNs = clock.nanoTime();
        if (arePaying()) {
            LOG.info("Another program has locked UTXOs of the wallet and may be making a payment; waiting for it"
                    + " to finish");
        }
        while (arePaying()) {
            if (clock.nanoTime() - startNs > MAX_WAIT.toNanos()) {
                throw new PaymentsWaitException(
                        Obstacle.WALLET_BUSY,
                        "another program is paying from this wallet; payouts resume when it has finished");
            }
            backOff(0);
        }
    }

    /**
     * Sleeps for a random, exponentially growing time, so that two slow payers do not keep colliding.
     *
     * @param attempts how often this payer has already yielded
     */
    void backOff(int attempts) {
        int maxMs = BASE_MAX_BACKOFF_MS << Math.min(attempts, MAX_DOUBLINGS);
        if (!Threads.sleep(ThreadLocalRandom.current().nextInt(MIN_BACKOFF_MS, maxMs))) {
            throw new PoolException("interrupted while waiting for another program that pays from the wallet");
        }
    }
}
