package io.otedama.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.spi.ComponentHealth;
import io.otedama.spi.RegionTransport;
import io.otedama.spi.RegionTransport.Endpoint;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What every {@link RegionTransport} does while nothing fails. Extend it to test an implementation. */
public abstract class RegionTransportContract {
    /** Creates the test; JUnit does so for each test method. */
    protected RegionTransportContract() {}

    /** Returns a transport without stored messages, which uses the system clock. */
    protected abstract RegionTransport newTransport();

    @Test
    void mainPoolReceivesEachServersMessagesInOrder() {
        RegionTransport transport = newTransport();
        try (Endpoint main = transport.openMain(0);
                Endpoint eu = transport.openServer("eu");
                Endpoint us = transport.openServer("us")) {
            List<String> fromEu = IntStream.range(0, 16).mapToObj(i -> "eu" + i).toList();
            store(us, "us", "us0");
            store(eu, "eu", fromEu.get(0));
            var sends = fromEu.stream()
                    .skip(1)
                    .map(text -> eu.send("eu", text.getBytes(UTF_8)))
                    .toList();
            sends.forEach(CompletableFuture::join);

            assertThat(Stream.generate(() -> next(main)).limit(17))
                    .contains("us0")
                    .containsSubsequence(fromEu);
            assertThat(main.poll()).isNull();
            assertThat(eu.poll()).isNull();
            assertThat(main.health().status()).isEqualTo(ComponentHealth.Status.UP);
        }
    }

    @Test
    void everyServerOfANameReceivesOnlyTheNewRepliesToThatName() {
        RegionTransport transport = newTransport();
        try (Endpoint main = transport.openMain(0)) {
            store(main, "eu", "old");
            try (Endpoint eu = transport.openServer("eu");
                    Endpoint twin = transport.openServer("eu")) {
                store(eu, "eu", "request");
                store(twin, "eu", "request");
                store(main, "us", "other");
                store(main, "eu", "reply");

                assertThat(next(eu)).isEqualTo("reply");
                assertThat(next(twin)).isEqualTo("reply");
            }
        }
    }

    @Test
    void mainPoolReceivesStoredMessagesSinceTheGivenTime() {
        RegionTransport transport = newTransport();
        try (Endpoint eu = transport.openServer("eu")) {
            store(eu, "eu", "early");
            long since = System.currentTimeMillis() + 1;
            await().until(() -> System.currentTimeMillis() >= since);
            try (Endpoint waiting = transport.openMain(since)) {
                store(waiting, "eu", "connected");
                store(eu, "eu", "late");
                assertThat(next(waiting)).isEqualTo("late");
            }
            try (Endpoint all = transport.openMain(0);
                    Endpoint recent = transport.openMain(since)) {
                assertThat(next(all)).isEqualTo("early");
                assertThat(next(recent)).isEqualTo("late");
            }
        }
    }

    @Test
    void carriesTheLargestMessageBothWays() {
        RegionTransport transport = newTransport();
        String largest = "x".repeat(RegionTransport.MAX_MESSAGE_BYTES);
        try (Endpoint main = transport.openMain(0);
                Endpoint eu = transport.openServer("eu")) {
            store(eu, "eu", largest);
            store(main, "eu", largest);

            assertThat(next(main)).isEqualTo(largest);
            assertThat(next(eu)).isEqualTo(largest);
        }
    }

    /** Sends a message until the transport has stored it, because sends fail while an endpoint connects. */
    protected static void store(Endpoint endpoint, String server, String text) {
        await().pollDelay(Duration.ZERO)
                .until(() -> endpoint.send(server, text.getBytes(UTF_8))
                        .handle((result, failure) -> failure == null)
                        .get());
    }

    /** Waits for the next message. */
    protected static String next(Endpoint endpoint) {
        return new String(await().pollDelay(Duration.ZERO).until(endpoint::poll, Objects::nonNull), UTF_8);
    }
}
