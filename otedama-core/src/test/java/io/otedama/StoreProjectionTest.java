package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.history.StoreFollower;
import io.otedama.history.StoreProjection;
import io.otedama.internal.BackgroundPause;
import io.otedama.internal.LittleEndian;
import io.otedama.ledger.AccountTable;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.JoinRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.PaymentIntentRecord.Input;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.PaymentStatusRecord;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.StoreBatch;
import io.otedama.spi.StorePosition;
import io.otedama.spi.StoredBlock;
import io.otedama.spi.StoredCredits;
import io.otedama.spi.StoredCredits.Credit;
import io.otedama.spi.StoredPayment;
import io.otedama.spi.StoredWork;
import io.otedama.spi.WorkerRecord;
import io.otedama.testkit.InMemoryQueryStore;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests the projection of a journal into the query store. */
class StoreProjectionTest {
    private final ByteBuffer bytes = ByteBuffer.allocate(1_024).order(ByteOrder.LITTLE_ENDIAN);

    @Test
    void workOfJoinedAccountAppearsInTargetAccountsHistory() {
        InMemoryJournal journal = new InMemoryJournal();
        ShareTarget target = ShareTarget.of(Difficulty.of(16), 1);
        journal.append(new BootRecord().encode(bytes, 1, 1, Hash256.ZERO, "test"));
        journal.append(new WorkerRecord().encode(bytes, 1, 1, "ALICE.rig", "ALICE"));
        journal.append(new JoinRecord().encode(bytes, 1, "ALICE", "alice", "test"));
        journal.append(new ShareRecord().encode(bytes, 1, 1, 1, 0, Hash256.ZERO.toBytes(), target, 0x1b0404cb));
        assertThat(project(journal).work()).extracting(StoredWork::account).containsExactly("alice");
    }

    private static StoreBatch project(InMemoryJournal journal) {
        StoreProjection projection = new StoreProjection(journal);
        try (JournalCursor records = journal.readFrom(1)) {
            while (records.next()) {
                projection.apply(records.record());
            }
        }
        return Objects.requireNonNull(projection.take());
    }

    @Test
    void creditsAndPaymentsOfTwoSpellingsBelongToJoinedAccount() {
        InMemoryJournal journal = new InMemoryJournal();
        ShareTarget target = ShareTarget.of(Difficulty.of(16), 1);
        journal.append(new BootRecord().encode(bytes, 1, 1, Hash256.ZERO, "test"));
        journal.append(new ConfigRecord().encodeKeeping(bytes, 1, "prop", "", 0, 0, ""));
        for (int worker = 1; worker <= 2; worker++) {
            String name = worker == 1 ? "ALICE" : "alice";
            journal.append(new WorkerRecord().encode(bytes, 1, worker, name, name));
            journal.append(
                    new ShareRecord().encode(bytes, 1, 1, worker, 0, Hash256.ZERO.toBytes(), target, 0x1b0404cb));
            journal.append(new CorrectionRecord().encode(bytes, 1, 70, "pool:fee", name, "test"));
        }
        journal.append(block(Status.IN_CHAIN));
        int first = AccountTable.FIRST_MINER;
        List<Output> both = List.of(new Output(first, 70, 69), new Output(first + 1, 70, 69));
        journal.append(new PaymentIntentRecord()
                .encode(bytes, 1, 1, Hash256.ZERO, 2, List.of(new Input(Hash256.ZERO, 0)), both, new byte[1]));
        journal.append(new JoinRecord().encode(bytes, 1, "ALICE", "alice", "test"));
        journal.append(block(Status.MATURE));
        journal.append(
                new PaymentStatusRecord().encode(bytes, 1, 1, PaymentStatusRecord.Status.BROADCAST, 0, Hash256.ZERO));

        StoreBatch batch = project(journal);
        assertThat(batch.blocks()).extracting(StoredBlock::finder).containsExactly("alice");
        assertThat(batch.credits())
                .containsExactly(new StoredCredits(Hash256.ZERO, List.of(new Credit("alice", 1_000, 0))));
        assertThat(batch.payments())
                .flatExtracting(StoredPayment::outputs)
                .containsExactly(new StoredPayment.Output("alice", 140, 138));
    }

    private BlockRecord block(Status status) {
        return new BlockRecord().encode(bytes, 1, status, 7, Hash256.ZERO, 1, 1, 1, 1_000, 0);
    }

    /** At startup the projector catches up while miners reconnect. */
    @Test
    void catchUpToStorePositionPausesWhilePoolRuns() {
        InMemoryJournal journal = new InMemoryJournal();
        for (int i = 1; i <= 2_000; i++) {
            journal.append(new BootRecord().encode(bytes, i, i, Hash256.ZERO, "test"));
        }
        journal.flush();
        InMemoryQueryStore store = new InMemoryQueryStore();
        StoreProjector.rebuild(journal, store, sequence -> {});
        AtomicInteger pauses = new AtomicInteger();
        try (StoreFollower projector = new StoreFollower(journal, store)) {
            projector.start(new BackgroundPause(pauses::incrementAndGet));
            await().until(() -> projector.health().status() == ComponentHealth.Status.UP
                    && projector.health().detail().contains("in sync"));
        }
        assertThat(pauses).hasValue(3);
    }

    private static InMemoryJournal journalWithBoots(long millis, int count) {
        InMemoryJournal journal = new InMemoryJournal(2);
        for (int i = 0; i < count; i++) {
            journal.append(
                    new BootRecord().encode(LittleEndian.bytes(256), millis, i + 1, Hash256.ZERO, "x".repeat(30)));
        }
        return journal;
    }

    private static StorePosition endOf(InMemoryJournal journal) {
        InMemoryQueryStore copy = new InMemoryQueryStore();
        try (StoreProjector projector = new StoreProjector(journal, copy)) {
            projector.catchUp();
        }
        return copy.position();
    }

    @Test
    void prunedJournalDistinguishesItsStoreFromForeignOne() {
        InMemoryJournal pruned = journalWithBoots(2, 1);
        int count = 1;
        while (pruned.firstSequence() == 1) {
            pruned.append(new BootRecord().encode(LittleEndian.bytes(256), 2, ++count, Hash256.ZERO, "x".repeat(30)));
        }
        int held = count - 1;
        StorePosition own = endOf(journalWithBoots(2, held));
        StorePosition other = endOf(journalWithBoots(1, held));

        assertThat(StoreProjector.isForeign(pruned, own)).isFalse();
        assertThat(StoreProjector.isForeign(pruned, StorePosition.NONE)).isFalse();
        assertThat(StoreProjector.isForeign(pruned, other)).isTrue();
        assertThat(StoreProjector.isForeign(pruned, endOf(journalWithBoots(1, 3))))
                .as("a shorter one")
                .isTrue();
        assertThat(StoreProjector.isForeign(pruned, new StorePosition(count + 9, own.digest())))
                .as("a longer one")
                .isTrue();
        assertThat(StoreProjector.isForeign(journalWithBoots(2, 3), other))
                .as("a whole journal fills it again")
                .isFalse();
    }
}
