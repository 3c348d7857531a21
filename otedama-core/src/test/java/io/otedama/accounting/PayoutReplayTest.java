package io.otedama.accounting;

import static io.otedama.accounting.AccountingRig.hash;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Hash256;
import io.otedama.error.JournalException;
import io.otedama.error.PoolException;
import io.otedama.offline.PayoutReplay;
import io.otedama.offline.ReplayReport;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutScheme;
import io.otedama.payout.PayoutSchemes;
import io.otedama.payout.PayoutTerms;
import io.otedama.payout.PerShareBook;
import io.otedama.payout.SchemeContext;
import io.otedama.payout.SchemeParameters;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.testkit.InMemoryLedgerStore;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Replays journals whose credits can be worked out by hand. */
class PayoutReplayTest {
    /** A block is expected to take 2^21 hashes. */
    private static final int BITS = 0x1e08_0000;

    private static final long BLOCK_WORK = (1 << 21) - 1;
    private static final long REWARD = 1_000_000;

    private final AccountingRig rig = new AccountingRig();
    private final InMemoryLedgerStore snapshots = new InMemoryLedgerStore();

    private ReplayReport replay(JournalSource journal, String payout) {
        return PayoutReplay.run(
                journal,
                snapshots,
                Map.of(payout, PayoutTerms.parse(payout)),
                Long.MIN_VALUE,
                Long.MAX_VALUE,
                sequence -> {});
    }

    private static Map<String, Long> simulated(ReplayReport report) {
        return report.accounts().stream()
                .filter(account -> account.simulated().get(0) != 0)
                .collect(Collectors.toMap(
                        ReplayReport.Account::account,
                        account -> account.simulated().get(0)));
    }

    private void find(int block, String finder, long work, Status... statuses) {
        rig.blockShare(finder, BigInteger.valueOf(work), hash(block));
        for (Status status : statuses) {
            rig.block(status, hash(block), finder, REWARD);
        }
    }

    @Test
    void poolWithoutASchemeLearnsWhatOneWouldHavePaid() {
        rig.job(BITS, REWARD);
        rig.share("alice", 100);
        find(1, "alice", 200, Status.IN_CHAIN, Status.ORPHANED);
        rig.fee("bob", 5_000);
        find(2, "bob", 100, Status.IN_CHAIN, Status.MATURE);
        rig.correct(1_000, "pool:fee", "alice");

        ReplayReport report = replay(rig.journal, "prop");

        // The orphan's round counts for the next block, and Bob keeps his own fee of 50 %.
        assertThat(simulated(report)).isEqualTo(Map.of("alice", 750_000L, "bob", 125_000L, "pool:fee", 125_000L));
        assertThat(report.accounts())
                .filteredOn(account -> account.recorded() != 0)
                .singleElement()
                .returns("pool:fee", ReplayReport.Account::account)
                .returns(REWARD, ReplayReport.Account::recorded);
        assertThat(report.shares()).isEqualTo(3);
        assertThat(report.blocks()).isEqualTo(2);
    }

    @Test
    void reserveMustLastUntilTheBlockRefillsIt() {
        rig.changeTerms("solo:direct=no");
        rig.job(BITS, REWARD);
        rig.share("alice", BLOCK_WORK);
        rig.job(BITS, REWARD);
        find(1, "bob", BLOCK_WORK, Status.IN_CHAIN);

        ReplayReport report = replay(rig.journal, "pps:fee=10%");

        assertThat(simulated(report)).isEqualTo(Map.of("alice", 900_000L, "bob", 900_000L, "pool:reserve", -800_000L));
        assertThat(report.schemes().get(0).reserveNeeded()).isEqualTo(1_800_000);
        assertThat(report.accounts().get(1).expectedValue()).isEqualTo(REWARD);
    }

    @Test
    void reserveMustAlsoCoverTheSharesSinceTheLastTip() {
        rig.job(BITS, REWARD);
        rig.share("alice", BLOCK_WORK);

        assertThat(replay(rig.journal, "pps:fee=10%").schemes().get(0).reserveNeeded())
                .isEqualTo(900_000);
    }

    @Test
    void saysThatABlockWhichWasLostAfterMaturityStillCounts() {
        rig.job(BITS, REWARD);
        find(1, "alice", 1, Status.IN_CHAIN, Status.MATURE, Status.LOST);

        ReplayReport report = replay(rig.journal, "prop");

        assertThat(simulated(report)).isEqualTo(Map.of("alice", REWARD));
        assertThat(report.notes()).anyMatch(note -> note.contains("after they had matured"));
    }

    @Test
    void prunedJournalIsReplayedFromItsOldestSnapshot() {
        rig.changeTerms("prop");
        rig.fee("bob", 5_000);
        rig.job(BITS, REWARD);
        rig.share("bob", 1);
        find(1, "alice", 1, Status.IN_CHAIN);
        long last = rig.accounting.lastSequence();
        byte[] state = rig.accounting.state();
        rig.job(BITS, REWARD);
        rig.block(Status.MATURE, hash(1), "alice", REWARD);
        rig.share("alice", BLOCK_WORK);
        rig.share("alice", BLOCK_WORK / 2 + 1);
        find(2, "bob", BLOCK_WORK / 2 + 1, Status.IN_CHAIN);
        JournalSource pruned = new Pruned(rig.journal, last + 1);
        assertThatThrownBy(() -> replay(pruned, "prop"))
                .isInstanceOf(JournalException.class)
                .hasMessageContaining("no valid snapshot");
        snapshots.save(new LedgerSnapshot(
                last,
                rig.accounting.stateFormat(),
                "rig",
                Hash256.ZERO,
                LedgerSnapshot.digest(state),
                last + 1,
                last + 1,
                state));

        ReplayReport report = replay(pruned, "tides:window=1");

        assertThat(simulated(report)).isEqualTo(Map.of("alice", 500_000L, "bob", 250_000L, "pool:fee", 250_000L));
        assertThat(report.notes()).anyMatch(note -> note.contains("start with empty windows"));
    }

    private record Pruned(JournalSource whole, long firstSequence) implements JournalSource {
        @Override
        public JournalCursor readFrom(long sequence) {
            assertThat(sequence).isGreaterThanOrEqualTo(firstSequence);
            return whole.readFrom(sequence);
        }
    }

    @Test
    @SuppressWarnings("try") // The registration only has to stay open.
    void schemeThatThrowsIsNamedWithTheRecord() {
        rig.job(BITS, REWARD);
        long job = rig.accounting.lastSequence();
        rig.share("alice", 1);
        PayoutScheme negative = new PayoutScheme() {
            @Override
            public String name() {
                return "negative-price";
            }

            @Override
            public PayoutBook open(SchemeParameters parameters, SchemeContext context) {
                return PerShareBook.bySubsidy(context, 0, subsidy -> -1);
            }
        };

        try (PayoutSchemes.Registration unused = PayoutSchemes.register(List.of(negative))) {
            assertThatThrownBy(() -> replay(rig.journal, "negative-price"))
                    .isExactlyInstanceOf(PoolException.class)
                    .hasMessageContainingAll("payout scheme negative-price", "at record " + job);
        }
    }
}
