package io.otedama.accounting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.otedama.accounting.SchemeDebts.Debt;
import io.otedama.accounting.SchemeDebts.Summary;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.coin.PayoutSchemeChange;
import io.otedama.contract.NetworkBits;
import io.otedama.error.ConfigProblem;
import io.otedama.internal.LittleEndian;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.payout.JobTerms;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutSchemes;
import io.otedama.payout.PayoutTerms;
import io.otedama.payout.ReserveAccount;
import io.otedama.payout.SchemeContext;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.ConfigRecord.Handover;
import io.otedama.spi.CorrectionRecord;
import io.otedama.testkit.SmppsScheme;
import io.otedama.testkit.SmppsScheme.Book;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what becomes of a plug-in's debts when the payout settings change. */
class HandoverTest {
    private static final int BITS = NetworkBits.ofWork(1_000);
    private static final long SUBSIDY = 1_000_000;
    private static final long OWED = 495_000;
    private static final Hash256 BLOCK = AccountingRig.hash(1);

    private final AccountingRig rig = new AccountingRig();
    private PayoutSchemes.Registration registration;

    @AfterEach
    void replayAndSnapshotAgreeWithTheLedger() {
        try (Accounting replayed = rig.replayed();
                Accounting restored = rig.restored(rig.accounting.state())) {
            assertThat(replayed.state()).isEqualTo(rig.accounting.state());
            assertThat(restored.state()).isEqualTo(rig.accounting.state());
        } finally {
            registration.close();
        }
    }

    /** Alice mines half a block while the reserve is empty. */
    private void start(BiFunction<SchemeContext, Integer, PayoutBook> books) {
        registration = PayoutSchemes.register(List.of(new SmppsScheme(books)));
        rig.changeTerms("smpps:fee=1%");
        rig.job(1, BITS, SUBSIDY, 0);
        rig.share("alice", 300);
        rig.job(2, BITS, SUBSIDY, 0);
        rig.share("alice", 200);
    }

    /** Changes the settings as a start does, and returns its warning, if any. */
    private String change(String text) {
        PayoutTerms terms = text.isEmpty() ? null : PayoutTerms.parse(text);
        byte[] before = rig.accounting.state();
        String warning = PayoutSchemeChange.warning(rig.accounting, terms, Network.BITCOIN)
                .map(ConfigProblem::problem)
                .orElse("");
        assertThat(rig.accounting.state()).as("after the trial").isEqualTo(before);
        announceDebts(terms);
        rig.changeTerms(text, rig.accounting.schemes().forecast(terms).handover());
        return warning;
    }

    private void announceDebts(PayoutTerms next) {
        PayoutSchemeChange.debtRecords(rig.accounting, next, Network.BITCOIN, 1).forEach(rig::append);
    }

    private List<Debt> debts() {
        return rig.accounting.schemes().debts().list();
    }

    /** Bob mines a tenth of a block and finds one. Returns the balances of Alice and Bob. */
    private List<Long> findBlock() {
        rig.blockShare("bob", BigInteger.valueOf(100), BLOCK);
        rig.block(Status.IN_CHAIN, BLOCK, "bob", SUBSIDY);
        return List.of(rig.balance("alice", Bucket.PAYABLE), rig.balance("bob", Bucket.PAYABLE));
    }

    @ParameterizedTest
    @CsvSource({
        "fee=2%, 98000",
        "fee=0, 100000",
        "price=50%, 50000",
        "'fee=1%,price=100%', 99000",
        "'donation=5%,donation-to=bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4', 95000"
    })
    void debtsKeepTheirValueAndLaterSharesHaveTheNewPrice(String parameters, long later) {
        start(Book::new);

        assertThat(change("smpps:" + parameters)).isEmpty();
        assertThat(debts()).isEmpty();
        assertThat(findBlock()).containsExactly(OWED, later);
    }

    @Test
    void recordOfAnEarlierReleaseStillEndsTheBook() {
        start(Book::new);
        rig.changeTerms("smpps:fee=2%", Handover.STANDARD);

        assertThat(findBlock()).containsExactly(0L, 98_000L);
    }

    @Test
    void debtsWaitWhilePayoutsAreRemoved() {
        start(Book::new);

        assertThat(change("")).isEmpty();
        assertThat(rig.accounting.schemes().hasUnpaidWork()).isTrue();
        try (Accounting restored = rig.restored(rig.accounting.state())) {
            assertThat(restored.state()).isEqualTo(rig.accounting.state());
        }
        rig.share("bob", 500);
        assertThat(change("smpps:fee=2%")).isEmpty();
        assertThat(findBlock()).containsExactly(OWED, 98_000L);
    }

    /** Keeps only amounts between tips, as a book with its own arithmetic would. */
    private static class InAmounts extends Book {
        InAmounts(SchemeContext context, int price) {
            super(context, price);
        }

        @Override
        public void onTerms(JobTerms terms, ReserveAccount reserve) {
            prices.end(onCredit);
            super.onTerms(terms, reserve);
        }
    }

    @Test
    void bookThatForgetsItsDebtsAtTheEndIsNotEnded() {
        start((context, price) -> new InAmounts(context, price) {
            @Override
            public void end(ReserveAccount reserve) {
                super.end(reserve);
                debts.clear();
            }
        });

        assertThat(change("smpps:fee=2%")).isEmpty();
        assertThat(findBlock()).containsExactly(OWED, 98_000L);
    }

    @Test
    void bookThatPaysEverythingAtTheEndAndKeepsItsStatePaysOnce() {
        start((context, price) -> new Book(context, price) {
            @Override
            public void end(ReserveAccount reserve) {
                prices.end(onCredit);
                debts.forEach(reserve::credit);
            }
        });
        change("smpps:fee=2%");

        assertThat(findBlock()).containsExactly(OWED, 98_000L);
    }

    @Test
    void debtsThatATrialCannotSeeAreCarriedOverAndNeverDenied() {
        start((context, price) -> new InAmounts(context, price) {
            private boolean hasBlock;

            @Override
            public void afterBlock(int finder) {
                hasBlock = true;
            }

            @Override
            protected void pay(ReserveAccount reserve) {
                if (hasBlock) {
                    super.pay(reserve);
                }
            }
        });

        assertThat(PayoutSchemeChange.describe(rig.accounting, PayoutTerms.prop(), Network.BITCOIN))
                .contains("the state of smpps is discarded, with any unpaid work that it holds");
        assertThat(change("smpps:fee=2%")).isEmpty();
        assertThat(findBlock()).containsExactly(OWED, 98_000L);
    }

    @Test
    void debtsOfABookThatBearsNoRiskSurviveAChangeOfItsParameters() {
        start((context, price) -> new Book(context, price) {
            @Override
            public boolean bearsRisk() {
                return false;
            }
        });

        assertThat(change("smpps:price=50%")).isEmpty();
        assertThat(findBlock()).containsExactly(OWED, 50_000L);
    }

    /** Has a window beside its debts, and so stays open for a while when it is replaced. */
    private static final class WithWindow extends Book {
        WithWindow(SchemeContext context, int price) {
            super(context, price);
        }

        @Override
        public boolean bearsRisk() {
            return false;
        }

        @Override
        public long firstShare() {
            return 1;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"pplns", "smpps:price=50%"})
    void debtsThatMayOutlastAReplacedWindowAreWarnedAbout(String next) {
        start(WithWindow::new);

        assertThat(PayoutSchemeChange.warning(rig.accounting, PayoutTerms.parse(next), Network.BITCOIN))
                .hasValueSatisfying(warning -> assertThat(warning.problem()).contains("may lose up to 0.00495"));
    }

    @Test
    void replacedWindowWithoutDebtsIsNotWarnedAbout() {
        start(WithWindow::new);
        findBlock();

        assertThat(PayoutSchemeChange.warning(rig.accounting, PayoutTerms.pplns(), Network.BITCOIN))
                .isEmpty();
    }

    @Test
    void noCorrectionIsRecommendedForAGainBecauseAMinersBalanceCannotBeTaken() {
        rig.fee("alice", 0);
        start(InAmounts::new);

        assertThat(PayoutSchemeChange.warning(rig.accounting, PayoutTerms.parse("smpps:fee=2%"), Network.BITCOIN))
                .hasValueSatisfying(warning -> assertThat(warning.remedy()).doesNotContain("ledger correct"));
    }

    @Test
    void anotherSchemeIsWarnedAboutWithEachLoss() {
        start(Book::new);

        assertThat(rig.accounting.schemes().forecast(PayoutTerms.pplns()).losses())
                .isEqualTo(Map.of("alice", OWED));
        assertThat(change("pplns")).contains("state of smpps is discarded", "miners lose 0.00495");
    }

    @Test
    void ledgerKeepsWhatTheReserveDoesNotCoverUntilItsOwnCorrection() {
        start(Book::new);
        rig.correct(95_000, "chain", "pool:reserve");
        change("pplns");
        rig.correct(1, "pool:fee", "alice");
        change("prop");
        rig.start();

        assertThat(debts()).map(Debt::account, Debt::amount).containsExactly(tuple("alice", OWED - 95_000));
        try (Accounting restored = rig.restored(rig.accounting.state())) {
            assertThat(restored.schemes().debts().summary()).contains(new Summary(1, OWED - 95_000, debts().get(0)));
        }

        rig.append(new CorrectionRecord()
                .encode(LittleEndian.bytes(256), 1, OWED - 95_000, "pool:fee", "alice", "test")
                .withReference(debts().get(0).reference()));
        assertThat(rig.balance("alice", Bucket.PAYABLE)).isEqualTo(OWED + 1);
        assertThat(rig.accounting.schemes().debts().summary()).isEmpty();
    }

    @Test
    void startThatDiesBeforeItsChangeLeavesTheDebtsWithTheScheme() {
        start(Book::new);
        announceDebts(PayoutTerms.pplns());
        try (Accounting restored = rig.restored(rig.accounting.state())) {
            assertThat(restored.state()).isEqualTo(rig.accounting.state());
        }
        rig.start();
        change("smpps:fee=2%");

        assertThat(debts()).isEmpty();
        assertThat(findBlock()).containsExactly(OWED, 98_000L);
    }

    @ParameterizedTest
    @CsvSource({"2000, 1", "2001, 2"})
    void debtsThatExceedOneRecordAreWrittenInParts(int accounts, int records) {
        start(Book::new);
        IntStream.range(1, accounts).forEach(miner -> rig.share("miner" + miner, 1));

        assertThat(PayoutSchemeChange.debtRecords(rig.accounting, PayoutTerms.prop(), Network.BITCOIN, 1))
                .hasSize(records);
        change("prop");
        assertThat(debts()).hasSize(accounts);
    }

    @Test
    void debtThatAReplacedBookMayStillPayIsNotKeptTwice() {
        start(WithWindow::new);
        change("pplns");

        assertThat(debts()).isEmpty();
    }

    @Test
    void stateThatTheNewBookRejectsIsDiscardedWithAWarning() {
        start((context, price) -> new Book(context, price) {
            @Override
            public void write(StateWriter out) {
                super.write(out.putInt(price));
            }

            @Override
            public void read(StateReader in) {
                if (in.getInt() != price) {
                    throw new IllegalStateException("another price");
                }
                super.read(in);
            }
        });

        assertThat(change("smpps:price=50%")).contains("is discarded", "miners lose 0.00495");
        assertThat(debts()).map(Debt::amount).containsExactly(OWED);
        assertThat(findBlock()).containsExactly(0L, 50_000L);
    }

    @Test
    void forecastIsExactForAnAccountWithItsOwnFee() {
        rig.fee("alice", 0);
        start(Book::new);
        long loss = rig.accounting
                .schemes()
                .forecast(PayoutTerms.of("smpps"))
                .losses()
                .getOrDefault("alice", 0L);
        change("smpps");

        assertThat(findBlock()).containsExactly(500_000 - loss, 100_000L);
    }
}
