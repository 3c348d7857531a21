package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.accounting.Accounting;
import io.otedama.spi.GuardRecord;
import io.otedama.spi.GuardStore;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.PoolControl;
import io.otedama.spi.PoolControl.Ban;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.PlainPool;
import io.otedama.testkit.Tags;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The hosts of a cluster share the journal, but each has its own guard store. */
class OperatorBanTest {
    private static final String NETWORK = "203.0.113.0/24";
    private static final Duration DAY = Duration.ofDays(1);

    private final GuardStore first = new HostDisk();
    private final GuardStore second = new HostDisk();
    private FaultyJournal journal = new FaultyJournal();

    /** A store that the next pool on its host can use again. */
    private static final class HostDisk implements GuardStore {
        private volatile List<GuardRecord> records = List.of();

        @Override
        public List<GuardRecord> load() {
            return records;
        }

        @Override
        public void replace(List<GuardRecord> all) {
            records = List.copyOf(all);
        }

        @Override
        public void close() {}
    }

    /** Runs a pool on one host, and leaves the next pool what was durable when the request returned. */
    private <T> T on(GuardStore host, Function<PoolControl, T> request) {
        journal.isReplicated = true;
        try (Pool pool = PlainPool.builder(new FakeNode(FakeNode.HARD_BITS), new FakeFrontEnd())
                .journal(journal)
                .guardStore(host)
                .build()) {
            pool.start();
            T result = request.apply(pool.control().orElseThrow());
            journal = journal.durableCopy();
            return result;
        }
    }

    private List<Ban> bansOn(GuardStore host) {
        return on(host, PoolControl::bans);
    }

    @Test
    @Tag(Tags.SLOW)
    void aBanAndItsLiftingFollowAFailover() {
        Ban ban = on(first, control -> control.ban(NETWORK, DAY, "Überlastung"));
        assertThat(bansOn(second)).containsExactly(ban);

        boolean isLifted = on(second, control -> control.unban(NETWORK));

        assertThat(isLifted).isTrue();
        assertThat(bansOn(first)).isEmpty();
    }

    @Test
    void aShortenedBanReplacesTheLongerOneOnTheOtherHost() {
        on(first, control -> control.ban(NETWORK, DAY.multipliedBy(30), "flood"));
        Ban shorter = on(second, control -> control.ban(NETWORK, DAY, "flood"));

        assertThat(bansOn(first)).containsExactly(shorter);
    }

    @Test
    void aBanThatWasRemovedFromTheStoreOfAStoppedPoolStaysLifted() {
        on(first, control -> control.ban(NETWORK, DAY, "flood"));

        first.replace(first.load().stream()
                .filter(record -> !record.subject().equals(NETWORK))
                .toList());

        assertThat(bansOn(first)).isEmpty();
        assertThat(bansOn(first)).as("after another restart").isEmpty();
    }

    @Test
    void aSnapshotHasTheDecisions() {
        on(first, control -> control.ban(NETWORK, DAY, "Überlastung"));
        on(first, control -> control.ban("2001:db8::/64", DAY, "flood"));
        on(first, control -> control.unban("2001:DB8:0::/64"));

        try (Accounting replayed = new Accounting(journal);
                Accounting restored = new Accounting(journal);
                JournalCursor cursor = journal.readFrom(1)) {
            while (cursor.next()) {
                replayed.apply(cursor.record());
            }
            restored.restore(replayed.state());

            assertThat(restored.registry().banDecisions().after(0))
                    .hasSize(2)
                    .isEqualTo(replayed.registry().banDecisions().after(0));
        }
    }
}
