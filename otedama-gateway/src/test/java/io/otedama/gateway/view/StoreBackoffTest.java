package io.otedama.gateway.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.error.StoreException;
import io.otedama.spi.PoolClock;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StoreBackoffTest {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    private Duration now = Duration.ZERO;
    private final PoolClock clock = new PoolClock() {
        @Override
        public long nanoTime() {
            return now.toNanos();
        }

        @Override
        public long epochMillis() {
            return now.toMillis();
        }
    };
    private boolean reachable;
    private boolean unhealthy;
    private int attempts;
    private final StoreBackoff<String> rounds = new StoreBackoff<>(this::query, () -> unhealthy, clock);

    private String query() {
        attempts++;
        if (reachable) {
            return "rounds";
        }
        now = now.plus(CONNECT_TIMEOUT);
        throw new StoreException("cannot connect");
    }

    @Test
    void callersThatQueuedBehindAFailedQueryDoNotRepeatIt() {
        assertThatThrownBy(rounds::get).hasMessage("cannot connect");
        assertThatThrownBy(rounds::get).hasMessage("cannot connect");
        assertThat(attempts).isOne();

        reachable = true;
        now = now.plus(CONNECT_TIMEOUT);
        assertThat(rounds.get()).isEqualTo("rounds");
    }

    @Test
    void theQueryIsRetriedOnlyOnceTheStoreIsHealthyAgain() {
        unhealthy = true;
        assertThatThrownBy(rounds::get).hasMessage("cannot connect");
        now = now.plus(Duration.ofHours(1));
        assertThatThrownBy(rounds::get).hasMessage("cannot connect");
        assertThat(attempts).isOne();

        reachable = true;
        unhealthy = false;
        assertThat(rounds.get()).isEqualTo("rounds");
    }
}
