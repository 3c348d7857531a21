package io.otedama.payment;

import io.otedama.error.PoolException;
import io.otedama.internal.Threads;
import io.otedama.payment.ObstacleException.PaymentsWaitException;
import io.otedama.spi.PoolClock;
import io.otedama.spi.TxOutPoint;
import io.otedama.spi.Wallet;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets one payer at a time pay out of a wallet that several use, such as a pool and a copy of its directory. The run's thread.
 *
 * <p>Each payer locks the coins of its payment, and only then looks for coins that others have locked. So of two at least one sees the
 * other; it gives its coins back and tries again. By then the wallet knows what the other one has sent.
 *
 * <p>Coins that stay locked for longer than a payment takes belong to nobody who pays: an operator keeps them, or a program was killed.
 */
final class OtherPayers {
    /** For so long a locked coin may be about to be spent. */
    static final Duration PATIENCE = Duration.ofSeconds(20);

    private static final Logger LOG = LoggerFactory.getLogger(OtherPayers.class);
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);
    private static final int SHORT_REST_MS = 50;
    private static final int LONG_REST_MS = 300;
    private static final int MAX_DOUBLINGS = 6;

    private final Wallet wallet;
    private final PoolClock clock;
    private final Map<TxOutPoint, Long> seenNs = new HashMap<>();

    OtherPayers(Wallet wallet, PoolClock clock) {
        this.wallet = wallet;
        this.clock = clock;
    }

    /** Whether somebody else may be about to send a payment. */
    boolean arePaying() {
        Set<TxOutPoint> locked = wallet.lockedByOthers();
        long now = clock.nanoTime();
        seenNs.keySet().retainAll(locked);
        locked.forEach(coin -> seenNs.putIfAbsent(coin, now));
        return seenNs.values().stream().anyMatch(since -> now - since < PATIENCE.toNanos());
    }

    /**
     * Waits until nobody else pays.
     *
     * @throws PaymentsWaitException when they do not come to an end
     */
    void awaitEnd() {
        long begin = clock.nanoTime();
        if (arePaying()) {
            LOG.info("another program has locked coins of the wallet and may pay at the moment: waiting for it");
        }
        while (arePaying()) {
            if (clock.nanoTime() - begin > LONGEST_WAIT.toNanos()) {
                throw new PaymentsWaitException(
                        Obstacle.WALLET_BUSY,
                        "another program pays out of this wallet at the moment: payments wait until it is done");
            }
            rest(0);
        }
    }

    /**
     * For a while that is another one for each payer. Where a payment takes long to make, two would meet again and again after short ones.
     *
     * @param times that this payer has given its coins back
     */
    void rest(int times) {
        int longest = LONG_REST_MS << Math.min(times, MAX_DOUBLINGS);
        if (!Threads.sleep(ThreadLocalRandom.current().nextInt(SHORT_REST_MS, longest))) {
            throw new PoolException("interrupted while another program paid out of the wallet");
        }
    }
}
