package io.otedama.node.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Sha256d;
import io.otedama.testkit.Tags;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ;

class ZmqBlockSubscriberTest {
    private static final String UNUSABLE = "tcp://127.0.0.1:99999";
    private static final Hash256 A = Sha256d.of(new byte[] {1});
    private static final Hash256 B = Sha256d.of(new byte[] {2});
    private static final Hash256 NOISE = Sha256d.of(new byte[] {9});

    private final List<TipHint> hints = new CopyOnWriteArrayList<>();
    private final List<Throwable> errors = new CopyOnWriteArrayList<>();
    private final ZContext context = new ZContext(1);
    private ZMQ.Socket publisher = context.createSocket(SocketType.XPUB);
    private final int port = publisher.bindToRandomPort("tcp://127.0.0.1");
    private final String address = "tcp://127.0.0.1:" + port;
    private final ZmqBlockSubscriber subscriber =
            new ZmqBlockSubscriber(List.of(address), hints::add, (where, error, fatal) -> errors.add(error));

    @AfterEach
    void close() {
        subscriber.close();
        context.close();
        assertThat(errors).isEmpty();
    }

    /** Waits for the subscription message that an XPUB socket receives; after it no published message can be lost. */
    private void startAndAwaitSubscription() {
        subscriber.start();
        awaitSubscription();
    }

    private void awaitSubscription() {
        publisher.setReceiveTimeOut(40_000);
        assertThat(publisher.recv()).isEqualTo(("\1" + ZmqFeed.TOPIC).getBytes(StandardCharsets.US_ASCII));
    }

    private void publish(Hash256 hash, int sequence) {
        publish(publisher, hash, sequence);
    }

    private static void publish(ZMQ.Socket publisher, Hash256 hash, int sequence) {
        byte[] number = ByteBuffer.allocate(4)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(sequence)
                .array();
        publisher.sendMore(ZmqFeed.TOPIC);
        publisher.sendMore(Hex.decode(hash.toString()));
        publisher.send(number);
    }

    private void awaitHints(int count) {
        await().atMost(Duration.ofMinutes(5)).until(() -> hints.size() >= count);
    }

    @Test
    @Tag(Tags.SLOW)
    void blockNotificationBecomesHintWithItsHash() {
        startAndAwaitSubscription();

        publish(A, 7);
        awaitHints(1);
        publish(B, 8);
        awaitHints(2);

        assertThat(hints).containsExactly(new TipHint(address, A), new TipHint(address, B));
    }

    @Test
    void sequenceGapRequestsResync() {
        startAndAwaitSubscription();
        publish(A, 1);
        awaitHints(1);

        publish(B, 3);
        awaitHints(2);

        assertThat(hints.get(1)).isEqualTo(TipHint.resync(address));
    }

    @Test
    void malformedMessagesAreIgnored() {
        startAndAwaitSubscription();
        publisher.sendMore(ZmqFeed.TOPIC);
        publisher.send(new byte[5]);
        publisher.send(ZmqFeed.TOPIC);
        publisher.sendMore(ZmqFeed.TOPIC + "extended");
        publisher.sendMore(NOISE.toBytes());
        publisher.send(new byte[4]);

        publish(A, 1);
        awaitHints(1);

        assertThat(hints).containsExactly(new TipHint(address, A));
    }

    @Test
    void reconnectsAfterPublisherRestart() {
        startAndAwaitSubscription();
        publish(A, 5);
        awaitHints(1);

        publisher.close();
        publisher = context.createSocket(SocketType.XPUB);
        await().atMost(Duration.ofMinutes(5)).ignoreExceptions().until(() -> publisher.bind(address));
        awaitSubscription();
        publish(B, 0);
        awaitHints(2);

        assertThat(hints.get(1)).isEqualTo(TipHint.resync(address));
    }

    @Test
    void ipv6AndUnusableAddressesDoNotAffectOthers() {
        try (ZMQ.Socket ipv6Publisher = context.createSocket(SocketType.XPUB)) {
            ipv6Publisher.setIPv6(true);
            if (!bindsTo(ipv6Publisher, "tcp://[::1]:*")) {
                ipv6Publisher.bind("tcp://127.0.0.1:*"); // Fall back to IPv4 on a host without IPv6.
            }
            String ipv6Address = ipv6Publisher.getLastEndpoint();
            List<Throwable> reportedErrors = new CopyOnWriteArrayList<>();
            ZmqBlockSubscriber several = new ZmqBlockSubscriber(
                    List.of(UNUSABLE, ipv6Address, address),
                    hints::add,
                    (where, error, fatal) -> reportedErrors.add(error));
            several.start();
            awaitSubscription();
            ipv6Publisher.setReceiveTimeOut(40_000);
            assertThat(ipv6Publisher.recv()).isNotEmpty();

            publish(A, 1);
            awaitHints(1);
            publish(ipv6Publisher, B, 1);
            awaitHints(2);

            assertThat(hints).containsExactly(new TipHint(address, A), new TipHint(ipv6Address, B));
            assertThat(reportedErrors).as("the unusable one, once").hasSize(1);
            several.close();
        }
    }

    @Test
    void threadSleepsWhileNoAddressIsUsable() {
        try (ZmqBlockSubscriber lone =
                new ZmqBlockSubscriber(List.of(UNUSABLE), hints::add, (where, error, fatal) -> {})) {
            lone.start();

            await().atMost(Duration.ofMinutes(5))
                    .until(() -> Thread.getAllStackTraces().keySet().stream()
                            .anyMatch(thread -> thread.getName().equals("otedama-node-zmq")
                                    && thread.getState() == Thread.State.TIMED_WAITING));
        }
    }

    @Test
    void unusableAddressLeaksNoSocket() {
        try (ZContext own = new ZContext(1)) {
            List<Throwable> reportedErrors = new CopyOnWriteArrayList<>();
            new ZmqFeed(
                            own,
                            own.createPoller(1),
                            UNUSABLE,
                            hints::add,
                            (where, error, fatal) -> reportedErrors.add(error))
                    .poll();

            assertThat(reportedErrors).hasSize(1);
            assertThat(own.getSockets()).isEmpty();
        }
    }

    /** On many hosts localhost resolves to both an IPv4 and an IPv6 address. */
    @ParameterizedTest
    @CsvSource({"tcp://localhost:28332, false", "tcp://127.0.0.1:28332, false", "tcp://[::1]:28332, true"})
    void ipv6IsUsedOnlyForHostsWithoutIpv4Address(String where, boolean expected) {
        assertThat(ZmqFeed.needsIPv6(where)).isEqualTo(expected);
    }

    private static boolean bindsTo(ZMQ.Socket socket, String where) {
        try {
            return socket.bind(where);
        } catch (RuntimeException e) {
            return false;
        }
    }

    @Test
    void closeLeavesNoThread() {
        startAndAwaitSubscription();

        subscriber.close();

        await().atMost(Duration.ofMinutes(5))
                .untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
                        .noneMatch(thread -> thread.getName().startsWith("otedama-node-zmq")));
    }

    @Test
    void withoutAddressesThereIsNoThread() {
        ZmqBlockSubscriber idle = new ZmqBlockSubscriber(List.of(), hints::add, (where, error, fatal) -> {});
        idle.start();

        assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().startsWith("otedama-node-zmq"));
        idle.close();
    }
}
