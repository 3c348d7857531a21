package io.otedama.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.VirtualClock;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.SocketAddress;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which visitor behind a proxy loses a connection at the limit, without real sockets. */
class ConnectionWatchTest {
    private final ConnectionWatch watch = new ConnectionWatch(
            HttpLimits.DEFAULT.withConnections(20, 20, 1), new VirtualClock(1_700_000_000), address -> true);
    private final List<Integer> losers = new ArrayList<>();

    private void request(int visitor) {
        HttpConnection connection = (HttpConnection) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {HttpConnection.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("close")) {
                        losers.add(visitor);
                    }
                    return switch (method.getName()) {
                        case "hashCode" -> System.identityHashCode(proxy);
                        case "equals" -> System.identityHashCode(proxy) == System.identityHashCode(arguments[0]);
                        default -> null;
                    };
                });
        watch.onConnection(connection);
        watch.onRequest(connection, Addresses.of(SocketAddress.inetSocketAddress(1, "127.0.0." + visitor)));
    }

    @Test
    void aFloodDisplacesItself() {
        request(2);
        for (int i = 0; i < 50; i++) {
            request(3);
        }

        assertThat(losers).hasSize(31).containsOnly(3);
    }

    @Test
    void aBrowsersFewConnectionsAreNotSingledOut() {
        for (int visitor = 10; visitor < 30; visitor++) {
            request(visitor);
        }
        for (int i = 0; i < 6; i++) {
            request(2);
        }

        assertThat(losers).containsExactly(10, 11, 12, 13, 14, 15);
    }
}
