package io.otedama.gateway.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.event.PoolEvent;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventRingTest {
    private static final long START = 1_700_000_000_000L;

    @Test
    void banEventsAndAlarmsAreNotPublic() {
        EventRing ring = new EventRing(START);
        ring.attach(event -> {});
        ring.onEvent(new PoolEvent.Banned(1, "203.0.113.7", 2, "garbage"));
        ring.onEvent(new PoolEvent.BanLifted(2, "203.0.113.7"));
        ring.onEvent(new PoolEvent.Alarm(3, "SHARE_FLOOD", "worker", "many"));
        ring.onEvent(new PoolEvent.StateChanged(4, "RUNNING"));

        assertThat(ring.after(0).events()).extracting(EventView::type).containsExactly("state");
    }

    @Test
    void mergedBlockEventBelongsToItsOwnChain() {
        EventRing ring = new EventRing(START);
        Hash256 hash = Hash256.ofInternal(new byte[Hash256.BYTES]);
        ring.onEvent(new PoolEvent.MergedBlock(1, "dogecoin", 5, hash, "FOUND", 50));
        ring.onEvent(new PoolEvent.MergedBlock(2, "namecoin", 6, hash, "FOUND", 50));
        ring.onEvent(new PoolEvent.JobIssued(3, "a1", 10, true));

        assertThat(ring.after(0).events())
                .extracting(event -> event.chain("litecoin"))
                .containsExactly("dogecoin", "namecoin", "litecoin");
    }

    private static EventRing ringWith(int events) {
        EventRing ring = new EventRing(START);
        for (int i = 1; i <= events; i++) {
            ring.onEvent(new PoolEvent.StateChanged(i, "RUNNING"));
        }
        return ring;
    }

    @Test
    void fullRingEvictsJobEventsFirst() {
        EventRing ring = ringWith(1);
        for (int i = 0; i < 2 * EventRing.CAPACITY; i++) {
            ring.onEvent(new PoolEvent.JobIssued(i, "a1", 10, false));
        }
        List<EventView> kept = ring.after(0).events();
        assertThat(kept).hasSize(EventRing.CAPACITY);
        assertThat(kept.get(0).type()).isEqualTo("state");
        EventRing.Tail sinceTheFirst = ring.after(kept.get(0).id());
        assertThat(sinceTheFirst.lost()).isEqualTo(EventRing.CAPACITY + 1);
        EventRing.Tail sinceTheSecond = ring.after(kept.get(1).id());
        assertThat(sinceTheSecond.lost()).isZero();
        assertThat(sinceTheSecond.events()).isEqualTo(kept.subList(2, kept.size()));
    }

    @Test
    void idFromAPreviousRunReportsPossibleEventLoss() {
        EventRing ring = ringWith(2);
        long beforeTheFirst = ring.lastId() - 2;
        assertThat(ring.after(beforeTheFirst).lost()).as("of this run").isZero();
        assertThat(ring.after(beforeTheFirst).events()).hasSize(2);
        assertThat(ring.after(beforeTheFirst - 1).lost()).isEqualTo(1);
        assertThat(ring.after(beforeTheFirst - 1).events()).hasSize(2);
        assertThat(ring.after(Long.MIN_VALUE).lost()).isEqualTo(1);
        assertThat(ringWith(0).after(beforeTheFirst - 1).lost()).isEqualTo(1);
    }

    @Test
    void futureIdIsTreatedAsComingFromAnotherRun() {
        EventRing ring = ringWith(2);
        for (long after : new long[] {ring.lastId() + 1, Long.MAX_VALUE}) {
            assertThat(ring.after(after).events())
                    .extracting(EventView::id)
                    .containsExactly(ring.lastId() - 1, ring.lastId());
            assertThat(ring.after(after).lost()).isEqualTo(1);
        }
        assertThat(ring.after(ring.lastId()).lost()).isZero();
        assertThat(ring.after(ring.lastId()).events()).isEmpty();
        EventRing full = ringWith(EventRing.CAPACITY + 7);
        assertThat(full.after(full.lastId() + 1).lost()).isEqualTo(7);
    }

    @Test
    void manyOfflineWorkersEvictNoPublicEvent() {
        EventRing busy = new EventRing(1);
        busy.onEvent(new PoolEvent.SourceChanged(1, "own"));
        for (int i = 0; i <= EventRing.CAPACITY; i++) {
            busy.onEvent(new PoolEvent.WorkerSilent(2, "alice.rig" + i, "alice", 1));
        }
        busy.onEvent(new PoolEvent.SourceChanged(3, "backup"));

        List<EventView> kept = busy.after(0).events();

        assertThat(kept)
                .hasSize(EventRing.CAPACITY + 2)
                .extracting(EventView::id)
                .isSorted();
        assertThat(kept)
                .extracting(EventView::type)
                .startsWith("source", "worker-silent")
                .endsWith("source");
    }
}
