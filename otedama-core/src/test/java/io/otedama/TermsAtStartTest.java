package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.job.CustomJobs;
import io.otedama.job.CustomWork;
import io.otedama.payout.HybridScheme;
import io.otedama.payout.PayoutSchemes;
import io.otedama.payout.PayoutTerms;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.JobRecord;
import io.otedama.spi.JoinRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.MiningJob;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.InMemoryLedgerStore;
import io.otedama.testkit.PlainPool;
import io.otedama.testkit.SmppsScheme;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the payout terms that successive starts write to the journal, and how {@code check} previews them. */
class TermsAtStartTest {
    private static final String UPPER_CASE_ADDRESS = PlainPool.ADDRESS.toUpperCase(Locale.ROOT);

    private final FaultyJournal journal = new FaultyJournal();

    /** The accounts of the workers that the last run had restored before any miner connected. */
    private List<String> restoredAccounts = List.of();

    /** Runs a pool for one share. */
    private void runPool(@Nullable String payout) throws Exception {
        FakeFrontEnd frontEnd = new FakeFrontEnd();
        PoolBuilder builder = PlainPool.builder(new FakeNode(FakeNode.HARD_BITS), frontEnd)
                .journal(journal)
                .fixedDifficulty(Difficulty.of("0.000001"));
        try (Pool pool = (payout == null ? builder : builder.payout(PayoutTerms.parse(payout))).build()) {
            pool.start();
            restoredAccounts = pool.snapshot().workers().stream()
                    .map(WorkerSnapshot::account)
                    .toList();
            FakeMiner miner = new FakeMiner(frontEnd, UPPER_CASE_ADDRESS, "x");
            MiningJob job = frontEnd.ingress().currentJob();
            miner.session.assign(job);
            assertThat(miner.submit(
                            miner.solve(job, 1, miner.session.currentTarget().target(), null)))
                    .isEqualTo(ShareVerdict.ACCEPTED);
        }
    }

    private <T> List<T> records(RecordType type, Function<RecordView, T> read) {
        List<T> found = new ArrayList<>();
        try (JournalCursor cursor = journal.readFrom(1)) {
            while (cursor.next()) {
                if (cursor.record().type() == type) {
                    found.add(read.apply(cursor.record()));
                }
            }
        }
        return found;
    }

    private List<String> terms() {
        return records(RecordType.CONFIG, record -> {
            ConfigRecord terms = (ConfigRecord) new ConfigRecord().wrap(record);
            return terms.scheme() + " " + terms.feeBasisPoints();
        });
    }

    private Optional<String> check(@Nullable String payout) {
        return OfflineLedger.changeOfTerms(
                journal, new InMemoryLedgerStore(), payout == null ? null : PayoutTerms.parse(payout));
    }

    @Test
    void startJournalsChangedTermsAndCheckPreviewsThem() throws Exception {
        runPool(null);
        assertThat(terms()).isEmpty();
        assertThat(check(null)).isEmpty();
        assertThat(check("prop:fee=100")).isEmpty();

        runPool("prop:fee=100");
        runPool("prop:fee=100");
        assertThat(terms()).containsExactly("prop 100");
        assertThat(check("prop:fee=100")).isEmpty();
        assertThat(check("prop:fee=150"))
                .hasValueSatisfying(said -> assertThat(said).contains("unpaid work still counts"));
        assertThat(check("pplns"))
                .hasValueSatisfying(said ->
                        assertThat(said).startsWith("prop has unpaid work").endsWith("pplns distributes the rest"));
        assertThat(check(null)).hasValueSatisfying(said -> assertThat(said).startsWith("payouts under prop end"));

        runPool(null);
        runPool(null);
        assertThat(terms()).containsExactly("prop 100", " 0");
        assertThat(OfflineLedger.replay(journal, sequence -> {}).terms()).isEmpty();
        assertThat(check("prop")).contains("payouts under prop resume where they stopped");

        runPool("tides");
        assertThat(terms()).containsExactly("prop 100", " 0", "tides 0");
    }

    @Test
    @SuppressWarnings("try")
    void debtsAreHandedOverOnlyOnceEveryClusterNodeCanReplayThat() throws Exception {
        try (PayoutSchemes.Registration plugIn = PayoutSchemes.register(List.of(new SmppsScheme()))) {
            journal.bootFormat = 12;
            runPool("smpps:fee=100");
            runPool("smpps:fee=100");

            assertThatThrownBy(() -> runPool("smpps:fee=200"))
                    .hasMessageContaining("until every cluster node is upgraded");
            assertThat(terms()).containsExactly("smpps 100");

            journal.bootFormat = BootRecord.newestFormat();
            runPool("smpps:fee=200");
            assertThat(records(
                            RecordType.CONFIG, record -> ConfigRecord.of(record).handover()))
                    .last()
                    .isNotEqualTo(ConfigRecord.Handover.STANDARD);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"prop", "solo"})
    @SuppressWarnings("try")
    void hybridIsReplacedOnlyOnceEveryClusterNodeCanKeepItsWindow(String next) throws Exception {
        try (PayoutSchemes.Registration plugIn = PayoutSchemes.register(List.of(new HybridScheme()))) {
            journal.bootFormat = 16;
            runPool("hybrid:reserve=500000000000");
            assertThatThrownBy(() -> runPool(next)).hasMessageContaining("until every cluster node is upgraded");

            journal.bootFormat = BootRecord.newestFormat();
            runPool(next);

            assertThat(records(
                            RecordType.CONFIG,
                            record -> ConfigRecord.of(record).handover().name()))
                    .containsExactly("STANDARD", "KEEP_WINDOW");
        }
    }

    @Test
    void addressSpellingsAreJoinedAtFirstStartWithPayouts() throws Exception {
        runPool(null);
        runPool(null);
        assertThat(restoredAccounts).containsExactly(UPPER_CASE_ADDRESS);
        runPool("prop");
        assertThat(restoredAccounts).containsExactly(PlainPool.ADDRESS);
        runPool("prop");
        assertThat(restoredAccounts).containsExactly(PlainPool.ADDRESS, PlainPool.ADDRESS);
        assertThat(records(RecordType.JOIN, record -> {
                    JoinRecord join = (JoinRecord) new JoinRecord().wrap(record);
                    return join.from() + " " + join.to();
                }))
                .containsExactly(UPPER_CASE_ADDRESS + " " + PlainPool.ADDRESS);
        OfflineLedger ledger = OfflineLedger.replay(journal, sequence -> {});
        assertThat(ledger.balance(UPPER_CASE_ADDRESS)).isPresent().isEqualTo(ledger.balance(PlainPool.ADDRESS));
    }

    private static CustomWork paying(long value, CustomJobs pool) {
        byte[] output = pool.requiredOutput();
        ByteBuffer outputs = ByteBuffer.allocate(1 + output.length).order(ByteOrder.LITTLE_ENDIAN);
        outputs.put((byte) 1).put(output).putLong(1, value);
        Hash256 tip = Hash256.ofInternal(new byte[Hash256.BYTES]);
        byte[] height = {2, (byte) 151, 0};
        return new CustomWork(
                0x20000000, tip, 1_700_000_050, FakeNode.HARD_BITS, 2, height, -1, outputs.array(), 0, List.of());
    }

    /** A Template Provider reports only the total reward. */
    @Test
    void unknownFeesAreNotCountedAsSubsidy() throws Exception {
        FakeNode node = new FakeNode(FakeNode.HARD_BITS);
        FakeFrontEnd frontEnd = new FakeFrontEnd();
        try (Pool pool = PlainPool.builder(node, frontEnd).journal(journal).build()) {
            pool.start();
            node.push(
                    BlockTemplate.builder()
                            .height(151)
                            .previousBlock(Hash256.ofInternal(new byte[Hash256.BYTES]))
                            .bits(FakeNode.HARD_BITS)
                            .minTime(1_700_000_000)
                            .curTime(1_700_000_100)
                            .coinbaseValue(2_500_070_000L)
                            .transactions(List.of())
                            .build(),
                    false);
            await().until(() -> frontEnd.ingress().currentJob().height() == 151);
            CustomJobs selected = Objects.requireNonNull(frontEnd.ingress().customJobs());
            assertThat(selected.make(paying(2_500_000_000L, selected)).coinbaseValue())
                    .as("work that a miner selects himself")
                    .isEqualTo(2_500_000_000L);
        }
        List<Long> subsidies = records(RecordType.JOB, record -> ((JobRecord) new JobRecord().wrap(record)).subsidy());
        assertThat(subsidies).containsExactly(5_000_000_000L, 2_500_000_000L);
    }
}
