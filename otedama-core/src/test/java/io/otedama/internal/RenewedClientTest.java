package io.otedama.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RenewedClientTest {
    private final List<Integer> closed = new ArrayList<>();
    private final RenewedClient<Integer> clients =
            new RenewedClient<>(new AtomicInteger()::incrementAndGet, closed::add);

    private int next() throws IOException {
        return clients.call(client -> client);
    }

    private void failWithAnError() {
        assertThatThrownBy(() -> clients.call(client -> {
                    throw new OutOfMemoryError("simulated");
                }))
                .isInstanceOf(OutOfMemoryError.class);
    }

    @Test
    void replacedClientIsClosedAfterItsLastCall() throws IOException {
        int first = clients.call(client -> {
            failWithAnError();
            assertThat(next()).isEqualTo(2);
            assertThat(closed).isEmpty();
            return client;
        });

        assertThat(closed).containsExactly(first);
        assertThat(next()).isEqualTo(2);
    }

    @Test
    void closedClientIsNeverReplaced() throws IOException {
        failWithAnError();
        clients.close();

        assertThat(next()).isEqualTo(1);
    }
}
