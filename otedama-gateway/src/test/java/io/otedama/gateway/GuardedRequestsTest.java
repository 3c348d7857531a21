package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.gateway.http.RequestLimit;
import io.otedama.gateway.view.PoolSource;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.security.Guard;
import io.otedama.security.GuardConfig;
import io.otedama.security.GuardedAction;
import io.otedama.security.RateLimit;
import io.otedama.testkit.VirtualClock;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Rule 21 at the gateway: the bans and rate limits of the pool's guard also apply to HTTP requests. */
class GuardedRequestsTest {
    private static final int BURST = 3;

    private final Guard guard = new Guard(
            GuardConfig.builder()
                    .exempt(List.of())
                    .address(GuardedAction.REQUEST, new RateLimit(BURST, 1))
                    .build(),
            new VirtualClock(1_800_000_000L),
            new InMemoryMetrics(),
            event -> {});

    private static GuardedRequests guardedRequests(Optional<Guard> guard) {
        return new GuardedRequests((PoolSource) Proxy.newProxyInstance(
                GuardedRequestsTest.class.getClassLoader(),
                new Class<?>[] {PoolSource.class},
                (proxy, method, args) -> {
                    assertThat(method.getName()).isEqualTo("guard");
                    return guard;
                }));
    }

    private static InetAddress address() throws UnknownHostException {
        return InetAddress.getByName("203.0.113.7");
    }

    @Test
    void bansAddressThatKeepsSendingMalformedRequests() throws UnknownHostException {
        GuardedRequests requests = guardedRequests(Optional.of(guard));
        assertThat(requests.admits(address())).isTrue();
        for (int i = 0; i < 20; i++) {
            requests.reportAbuse(address());
        }
        assertThat(requests.admits(address())).isFalse();
        assertThat(requests.admits(InetAddress.getByName("203.0.113.8")))
                .as("a neighbour")
                .isTrue();
    }

    @Test
    void guardAndGatewayRateLimitsBothApply() throws UnknownHostException {
        RequestLimit limit = guardedRequests(Optional.of(guard)).combineWith(address -> 0);
        for (int i = 0; i < BURST; i++) {
            assertThat(limit.waitNs(address())).isZero();
        }
        assertThat(limit.waitNs(address())).as("one past the guard's").isPositive();
        assertThat(guardedRequests(Optional.of(guard)).combineWith(address -> 7).waitNs(address()))
                .as("its own")
                .isEqualTo(7);
    }

    @Test
    void admitsAllRequestsBeforeThePoolHasStarted() throws UnknownHostException {
        GuardedRequests requests = guardedRequests(Optional.empty());
        requests.reportAbuse(address());
        assertThat(requests.admits(address())).isTrue();
        assertThat(requests.combineWith(address -> 0).waitNs(address())).isZero();
    }
}
