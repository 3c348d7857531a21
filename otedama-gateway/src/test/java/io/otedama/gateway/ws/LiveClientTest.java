package io.otedama.gateway.ws;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.event.PoolEvent;
import io.otedama.gateway.view.EventRing;
import io.otedama.security.Source;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests slow WebSocket readers, without real sockets. */
class LiveClientTest {
    private static final String MINER = "miner:alice";

    private final FakeLiveSocket socket = new FakeLiveSocket();
    private final LiveClient client = new LiveClient(socket, new Source(false, 1), 0, (caller, account) -> true);
    private final EventRing ring = new EventRing(1_700_000_000_000L);

    @BeforeEach
    void listen() {
        ring.attach(client::onEvent);
        client.subscribe(LiveTopic.POOL);
        client.subscribe(LiveTopic.BLOCKS);
        client.subscribe(MINER);
        client.follow(ring);
    }

    private void publishBlock(int height) {
        ring.onEvent(new PoolEvent.BlockFound(1, height, Hash256.ZERO, "alice", 50));
    }

    private void allowMessages(int messages) {
        socket.remainingCapacity = messages;
        client.onWritable();
    }

    @Test
    void slowClientGetsOnlyTheLatestStateAndALagNotice() {
        socket.remainingCapacity = 0;
        for (int i = 1; i <= 5; i++) {
            client.offerState(LiveTopic.POOL, "pool " + i);
        }
        client.offerState(MINER, "miner 1");
        allowMessages(100);
        assertThat(socket.sent)
                .containsExactly("{\"type\":\"lagged\",\"topic\":\"pool\",\"lost\":4}", "pool 5", "miner 1");
        client.offerState(LiveTopic.POOL, "pool 6");
        assertThat(socket.sent).endsWith("pool 6");
    }

    @Test
    void eventsQueueInOrderAndTheOldestAreDroppedAboveTheLimit() {
        socket.remainingCapacity = 0;
        for (int height = 1; height <= LiveClient.MAX_QUEUED_EVENTS; height++) {
            publishBlock(height);
        }
        allowMessages(0);
        assertThat(socket.sent).isEmpty();
        publishBlock(LiveClient.MAX_QUEUED_EVENTS + 1);
        allowMessages(2);
        assertThat(socket.sent.get(0)).isEqualTo("{\"type\":\"lagged\",\"topic\":\"blocks\",\"lost\":1}");
        assertThat(socket.sent.get(1)).contains("\"height\":2,");
        publishBlock(LiveClient.MAX_QUEUED_EVENTS + 2); // A new event must not overtake the queued ones.
        allowMessages(1_000);
        assertThat(socket.sent).hasSize(LiveClient.MAX_QUEUED_EVENTS + 2);
        assertThat(socket.sent.get(socket.sent.size() - 1))
                .contains("\"height\":" + (LiveClient.MAX_QUEUED_EVENTS + 2) + ",");
    }

    @Test
    void reconnectingClientReceivesMissedEventsOnce() {
        publishBlock(1);
        long seen = ring.lastId();
        publishBlock(2);
        publishBlock(3);
        LiveClient reconnected = new LiveClient(socket, new Source(false, 1), 0, (caller, account) -> false);
        socket.sent.clear();
        reconnected.subscribe(LiveTopic.BLOCKS);
        reconnected.resume(ring, seen);
        ring.attach(reconnected::onEvent);
        publishBlock(4);
        assertThat(socket.sent).hasSize(4);
        assertThat(socket.sent.get(0)).contains("\"height\":2,").doesNotContain("alice");
        assertThat(socket.sent.get(1)).contains("\"height\":3,");
        assertThat(socket.sent.get(2)).isEqualTo("{\"type\":\"resumed\",\"after\":" + seen + ",\"lost\":0}");
        assertThat(socket.sent.get(3)).contains("\"height\":4,");
    }

    @Test
    void eventsEvictedFromTheRingCountAsLost() {
        long seen = ring.lastId();
        for (int height = 1; height <= EventRing.CAPACITY + 10; height++) {
            ring.onEvent(new PoolEvent.StateChanged(1, "RUNNING"));
        }
        assertThat(ring.after(seen).lost()).isEqualTo(10);
        assertThat(ring.after(seen).events()).hasSize(EventRing.CAPACITY);
        assertThat(ring.after(seen + 10).lost()).isZero();
        assertThat(ring.after(0).lost()).isEqualTo(10);
    }

    @Test
    void clientResumingFromAnotherRunGetsALossNoticeAndNewEvents() {
        ring.attach(event -> {});
        publishBlock(1);
        for (long after : new long[] {5, ring.lastId() + 1_000_000}) {
            socket.sent.clear();
            LiveClient reconnected = new LiveClient(socket, new Source(false, 1), 0, (caller, account) -> false);
            reconnected.subscribe(LiveTopic.BLOCKS);
            reconnected.resume(ring, after);
            ring.attach(reconnected::onEvent);
            publishBlock(2);
            assertThat(socket.sent.get(0)).contains("\"height\":1,");
            assertThat(socket.sent).contains("{\"type\":\"resumed\",\"after\":" + after + ",\"lost\":1}");
            assertThat(socket.sent.get(socket.sent.size() - 1)).contains("\"height\":2,");
        }
    }

    @Test
    void clientResumingOnAnEmptyRingReceivesTheFirstEvent() {
        client.resume(ring, ring.lastId() + 1_000_000);
        publishBlock(1);
        assertThat(socket.sent).hasSize(2);
        assertThat(socket.sent.get(0)).endsWith("\"lost\":1}");
        assertThat(socket.sent.get(1)).contains("\"height\":1,");
    }

    @Test
    void topicCountIsLimitedAndUnsubscribedTopicsSendNothing() {
        for (int i = 3; i < LiveClient.MAX_TOPICS; i++) {
            assertThat(client.subscribe("miner:" + i)).isTrue();
        }
        assertThat(client.subscribe("miner:more")).isFalse();
        assertThat(client.subscribe(MINER)).as("has it already").isTrue();
        client.unsubscribe(MINER);
        client.unsubscribe(LiveTopic.BLOCKS);
        client.offerState(MINER, "miner 1");
        publishBlock(1);
        assertThat(socket.sent).isEmpty();
    }

    @Test
    void closesClientThatSendsRequestsWithoutReading() {
        socket.remainingCapacity = 0;
        assertThat(client.stalledNs(1_000)).isZero();
        assertThat(client.stalledNs(5_000)).isEqualTo(4_000);
        client.respond(LiveMessage.error("no such topic"));
        assertThat(socket.closeCode).isEqualTo(LiveHub.TRY_AGAIN_LATER);
        socket.remainingCapacity = 5;
        assertThat(client.stalledNs(9_000)).isZero();
    }
}
