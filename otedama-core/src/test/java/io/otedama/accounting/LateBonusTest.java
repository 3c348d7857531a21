package io.otedama.accounting;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Work;
import io.otedama.internal.LittleEndian;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.ledger.WorkSums;
import io.otedama.payout.BlockWeights;
import io.otedama.payout.CreditedShare;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutScheme;
import io.otedama.payout.PayoutSchemes;
import io.otedama.payout.SchemeContext;
import io.otedama.payout.SchemeParameters;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerRecord;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The engine excludes the round of a late-reported block from the next block's round, even if the weights depend on the
 * finder and name no first share.
 */
class LateBonusTest {
    private static final Hash256 LATE = Hash256.ofDisplay("11".repeat(Hash256.BYTES));
    private static final Hash256 NEXT = Hash256.ofDisplay("22".repeat(Hash256.BYTES));
    private static final List<String> MINERS = List.of("alice", "bob", "carol");

    private final ByteBuffer bytes = LittleEndian.bytes(1_024);
    private final PayoutSchemes.Registration registration = PayoutSchemes.register(List.of(new FinderBonus()));
    private InMemoryJournal journal;

    /** A proportional scheme that gives the finder half of each block. */
    private static final class FinderBonus implements PayoutScheme, PayoutBook {
        private final WorkSums round = new WorkSums();

        @Override
        public String name() {
            return "finder-bonus";
        }

        @Override
        public PayoutBook open(SchemeParameters parameters, SchemeContext context) {
            return new FinderBonus();
        }

        @Override
        public boolean isRoundBased() {
            return true;
        }

        @Override
        public void onShare(CreditedShare share) {
            round.add(share.account(), share.workHi(), share.workLo());
        }

        @Override
        public void write(StateWriter out) {
            round.write(out);
        }

        @Override
        public void read(StateReader in) {
            round.read(in);
        }

        @Override
        public BlockWeights weigh(int finder) {
            Work bonus = Work.of(round.total().max(BigInteger.ONE));
            round.add(finder, bonus.hi(), bonus.lo());
            BlockWeights weights = BlockWeights.of(round);
            round.clear();
            return weights;
        }
    }

    private enum Reported {
        AT_ONCE,
        IN_THE_NEXT_ROUND,
        BEHIND_THE_NEXT_BLOCK
    }

    @AfterEach
    void unregister() {
        registration.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"finder-bonus", "prop", "pplns", "solo"})
    void lateReportedBlockYieldsSameBalancesAsImmediateReport(String nextScheme) {
        List<Long> immediate = balances(nextScheme, Reported.AT_ONCE);
        assertThat(balances(nextScheme, Reported.IN_THE_NEXT_ROUND)).isEqualTo(immediate);
        assertThat(balances(nextScheme, Reported.BEHIND_THE_NEXT_BLOCK)).isEqualTo(immediate);
    }

    private List<Long> balances(String nextScheme, Reported reported) {
        journal = new InMemoryJournal();
        journal.retain(1);
        journal.append(
                new BootRecord().encode(bytes, 1, 1, Hash256.ZERO, "pool").withNewestRules());
        journal.append(new ConfigRecord().encodeKeeping(bytes, 1, "finder-bonus", "", 0, 0, ""));
        MINERS.forEach(name -> journal.append(new WorkerRecord().encode(bytes, 1, MINERS.indexOf(name), name, name)));
        shares(0, 0, 0, 1);
        List<RecordView> weightRecords;
        try (Accounting earlier = replay()) {
            weightRecords = earlier.weighLate(LATE, earlier.accounts().find("alice"), 1, 0)
                    .records(1);
        }
        reportLateBlock(reported == Reported.AT_ONCE, List.of());
        journal.append(new ConfigRecord().encodeKeeping(bytes, 1, nextScheme, "", 0, 0, ""));
        shares(2, 1);
        reportLateBlock(reported == Reported.IN_THE_NEXT_ROUND, weightRecords);
        block(NEXT, 2, Status.IN_CHAIN);
        reportLateBlock(reported == Reported.BEHIND_THE_NEXT_BLOCK, weightRecords);
        try (Accounting accounting = replay()) {
            return IntStream.range(0, accounting.accounts().size())
                    .mapToObj(account -> accounting.ledger().balance(account, Bucket.IMMATURE))
                    .toList();
        }
    }

    private void reportLateBlock(boolean due, List<RecordView> weightRecords) {
        if (due) {
            weightRecords.forEach(journal::append);
            block(LATE, 0, Status.IN_CHAIN);
        }
    }

    private void shares(int... workers) {
        ShareTarget target = ShareTarget.of(Difficulty.of(64), 1);
        for (int worker : workers) {
            journal.append(
                    new ShareRecord().encode(bytes, 1, 1, worker, 0, new byte[Hash256.BYTES], target, 0x1d00ffff));
        }
    }

    private void block(Hash256 hash, int finder, Status status) {
        journal.append(new BlockRecord().encode(bytes, 1, status, 7, hash, 1, finder, 1, 5_000_000_000L, 0));
    }

    private Accounting replay() {
        Accounting accounting = new Accounting(journal);
        try (JournalCursor records = journal.readFrom(1)) {
            while (records.next()) {
                accounting.apply(records.record());
            }
        }
        return accounting;
    }
}
