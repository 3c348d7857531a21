package io.otedama.watch.outcome;

import static io.otedama.testkit.Issues.raised;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.account.Account;
import io.otedama.account.AddressChange;
import io.otedama.account.Ownership;
import io.otedama.account.Payout;
import io.otedama.account.RegisteredAccount;
import io.otedama.account.Schedule;
import io.otedama.accounting.Accounting;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.health.HealthCode;
import io.otedama.internal.LittleEndian;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutTerms;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.AccountRecord;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.JournalSource;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.spi.RecordView;
import io.otedama.spi.TransferRecord;
import io.otedama.testkit.FakeAddresses;
import io.otedama.watch.outcome.CheckedCoin.Payer;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The checks of balances raise an alarm for a named account only if it should have been paid. */
class NamedAccountChecksTest {
    private static final long OWED = 5_000_000;
    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);
    private static final long YEAR_MS = TimeUnit.DAYS.toMillis(365);
    private static final String ADDRESS = FakeAddresses.of(1);
    private static final Account ALICE = Account.named("alice").withVersion(1).withPayout("BTC", Payout.to(ADDRESS));

    private final InMemoryJournal journal = new InMemoryJournal();
    private final Accounting ledger = new Accounting(journal);
    private long nowMillis = Instant.parse("2024-03-01T00:00:00Z").toEpochMilli();
    private long clockErrorMillis;
    private Payer payer = Payer.WALLET;
    private final CoinChecks checks = new CoinChecks(
            new CheckedCoin(
                    Network.BITCOIN_REGTEST,
                    "",
                    PayoutTerms.of("prop"),
                    () -> payer,
                    false,
                    "",
                    PaymentPolicy.defaults(),
                    false,
                    false,
                    new Gate(),
                    () -> null,
                    CreditHistory.NONE,
                    null),
            new Downtime(nowMillis, nowMillis),
            Runnable::run);

    @BeforeEach
    void start() {
        apply(new BootRecord()
                .encode(LittleEndian.bytes(256), 0, 1, Hash256.ZERO, "test")
                .withNewestRules());
        apply(new ConfigRecord().encodeKeeping(LittleEndian.bytes(256), 0, "prop", "", 0, 0, ""));
    }

    private void apply(RecordView record) {
        record.assignSequence(ledger.lastSequence() + 1);
        ledger.apply(record);
    }

    private void owe(Account account) {
        owe(new RegisteredAccount(account, account.name().equals(ADDRESS), Map.of(), ""));
    }

    private void owe(RegisteredAccount account) {
        apply(AccountRecord.of(nowMillis, account));
        credit(account.name());
    }

    private void credit(String account) {
        apply(new CorrectionRecord().encode(LittleEndian.bytes(256), nowMillis, OWED, "pool:fee", account, "test"));
    }

    private List<ComponentHealth> healthAfterAnHour() {
        return problemsWithin(1).stream()
                .map(problem -> problem.explain(ComponentHealth.degraded("outcomes", ""), Network.BITCOIN_REGTEST))
                .toList();
    }

    /** Evaluates the checks once an hour, and returns every problem that they found. */
    private Set<Problem> problemsWithin(int hours) {
        Set<Problem> problems = new HashSet<>();
        for (int hour = 0; hour < hours; hour++) {
            nowMillis += HOUR_MS;
            checks.evaluate(TimeUnit.MILLISECONDS.toNanos(nowMillis), nowMillis + clockErrorMillis, 0)
                    .forEach(result -> result.findings().forEach(finding -> problems.add(finding.problem())));
        }
        return problems;
    }

    @Test
    void aDueNameThatIsNotPaidIsOverdue() {
        owe(ALICE);

        assertThat(problemsWithin(5)).containsExactly(Problem.OVERDUE);
    }

    private Map<String, Long> overdueNotices() {
        Map<String, Long> amounts = new HashMap<>();
        checks.evaluate(TimeUnit.MILLISECONDS.toNanos(nowMillis), nowMillis, 0).stream()
                .flatMap(result -> result.findings().stream())
                .forEach(finding ->
                        finding.accounts().forEach((name, issue) -> amounts.merge(name, issue.amount(), Long::sum)));
        return amounts;
    }

    private void pay(long epochMillis, long amount) {
        apply(new PaymentIntentRecord()
                .encode(
                        LittleEndian.bytes(512),
                        epochMillis,
                        1,
                        Hash256.ZERO,
                        0,
                        List.of(new PaymentIntentRecord.Input(Hash256.ZERO, 0)),
                        List.of(new PaymentIntentRecord.Output(ledger.accounts().find(ADDRESS), amount, amount)),
                        new byte[1]));
    }

    @Test
    void aNameIsNotifiedOfItsOverdueTransfer() {
        owe(ALICE);
        credit(ADDRESS);
        apply(TransferRecord.of(nowMillis, "alice", 1, Map.of(ADDRESS, OWED)));
        credit("alice");

        assertThat(problemsWithin(5)).containsExactly(Problem.OVERDUE);
        assertThat(overdueNotices()).isEqualTo(Map.of(ADDRESS, 2 * OWED, "alice", 2 * OWED));
    }

    @Test
    void aNameIsNotifiedOfItsUnconfirmedPayment() {
        owe(ALICE);
        credit(ADDRESS);
        apply(TransferRecord.of(nowMillis, "alice", 1, Map.of(ADDRESS, OWED)));
        pay(nowMillis, 2 * OWED);

        assertThat(problemsWithin(10)).containsExactly(Problem.UNCONFIRMED);
        assertThat(overdueNotices()).isEqualTo(Map.of(ADDRESS, 2 * OWED, "alice", OWED));
    }

    @Test
    void waitsThatBeganWhileTheClockWasAheadEndInTime() {
        owe(ALICE);
        credit(ADDRESS);
        nowMillis += YEAR_MS;
        pay(nowMillis, OWED);
        assertThat(problemsWithin(1)).isEmpty();

        clockErrorMillis = -YEAR_MS;

        assertThat(problemsWithin(3)).isEmpty();
        assertThat(problemsWithin(7)).containsExactlyInAnyOrder(Problem.OVERDUE, Problem.UNCONFIRMED);
    }

    @Test
    void aClockThatJumpsAheadMakesNoBalanceOverdue() {
        owe(ALICE);
        assertThat(problemsWithin(1)).isEmpty();

        clockErrorMillis = YEAR_MS;

        assertThat(problemsWithin(2)).isEmpty();
        assertThat(problemsWithin(3)).containsExactly(Problem.OVERDUE);
    }

    @Test
    void aStartWhileTheClockWasAheadIsNoDowntime() {
        assertThat(new Downtime(nowMillis, nowMillis + YEAR_MS).waited(nowMillis, nowMillis + HOUR_MS))
                .hasHours(1);
    }

    @Test
    void anUndeliveredWarningIsReportedOnceItAloneDelaysABalance() {
        Map<String, AddressChange> change = Map.of("BTC", new AddressChange(List.of(), nowMillis + 2 * HOUR_MS));
        owe(new RegisteredAccount(ALICE, false, change, "", false, Ownership.NONE, 0, Set.of("BTC")));
        assertThat(problemsWithin(2)).isEmpty();
        assertThat(problemsWithin(6)).containsExactly(Problem.ADDRESS_UNWARNED);
        assertThat(checks.evaluate(TimeUnit.MILLISECONDS.toNanos(nowMillis), nowMillis, 0))
                .map(CheckResult::health)
                .anyMatch(health -> health.detail().contains("account approve alice " + ADDRESS + " --coin BTC"))
                .as("Remedies are public")
                .noneMatch(health -> health.remedy().contains("alice"));
        var unwarned = raised(HealthCode.OVERDUE_ADDRESS_WARNING, this::healthAfterAnHour);

        owe(new RegisteredAccount(ALICE.withVersion(2), false, change, ""));
        assertThat(problemsWithin(1)).isEmpty();
        unwarned.assertEnded();
    }

    @Test
    void anAddressDelayBeyondTheLongestPossibleIsReported() {
        owe(new RegisteredAccount(ALICE, false, Map.of("BTC", new AddressChange(List.of(), nowMillis + YEAR_MS)), ""));
        var tooLong = raised(HealthCode.OVERDUE_ADDRESS_DELAY, this::healthAfterAnHour);

        owe(new RegisteredAccount(
                ALICE.withVersion(2),
                false,
                Map.of("BTC", new AddressChange(List.of(), nowMillis + 90 * 24 * HOUR_MS)),
                ""));
        assertThat(problemsWithin(1)).isEmpty();
        tooLong.assertEnded();
    }

    @Test
    void holdsThresholdsAndSettledAccountsRaiseNoAlarm() {
        owe(ALICE.withHeld(true));
        owe(Account.named("bob").withVersion(1));
        owe(Account.named("carol")
                .withVersion(1)
                .withPayout("BTC", Payout.to(ADDRESS).withThreshold(OWED + 1)));
        owe(Account.named(ADDRESS).withVersion(1).withHeld(true));

        assertThat(problemsWithin(10)).isEmpty();
    }

    @Test
    void theWaitBeginsWhenTheAddressDelayEnds() {
        owe(new RegisteredAccount(
                ALICE, false, Map.of("BTC", new AddressChange(List.of(), nowMillis + 48 * HOUR_MS)), ""));

        assertThat(problemsWithin(50)).isEmpty();
        assertThat(problemsWithin(3)).containsExactly(Problem.OVERDUE);
    }

    @Test
    void theWaitBeginsWithTheNextPeriodOfTheSchedule() {
        owe(ALICE.withSchedule(Schedule.DAILY));
        owe(Account.named(ADDRESS).withVersion(1).withHeld(true));
        apply(TransferRecord.of(nowMillis, "alice", 1, Map.of(ADDRESS, OWED)));
        credit("alice");

        assertThat(problemsWithin(26)).isEmpty();
        assertThat(problemsWithin(3)).containsExactly(Problem.OVERDUE);
    }

    @Test
    void aNameThatIsDueAtEveryReadingIsNotOverdueWhileItIsPaid() {
        owe(ALICE);
        owe(Account.named(ADDRESS).withVersion(1).withHeld(true));
        for (int run = 0; run < 10; run++) {
            assertThat(problemsWithin(1)).isEmpty();
            apply(TransferRecord.of(nowMillis, "alice", 1, Map.of(ADDRESS, OWED)));
            credit("alice");
        }
    }

    @Test
    void aSmallTransferThatIsNotPaidIsOverdue() {
        owe(ALICE.withPayout("BTC", Payout.to(ADDRESS).withThreshold(OWED)));
        apply(TransferRecord.of(
                nowMillis, "alice", 1, Map.of(ADDRESS, PaymentPolicy.defaults().dust())));

        assertThat(problemsWithin(5)).containsExactly(Problem.OVERDUE);
    }

    @Test
    void suspendedTransfersHaveTheirOwnRemedy() {
        owe(ALICE);
        apply(PaymentNoteRecord.restored(nowMillis));

        assertThat(problemsWithin(5)).containsExactly(Problem.TRANSFERS_SUSPENDED);
        raised(HealthCode.TRANSFERS_SUSPENDED, this::healthAfterAnHour)
                .endsAfter(() -> apply(PaymentNoteRecord.transfersResumed(nowMillis)));
    }

    @Test
    void theWaitBeginsWhenTransfersResume() {
        owe(ALICE);
        assertThatTheSuspensionDoesNotCount();
    }

    @Test
    void theWaitOfAnUnpaidTransferBeginsWhenTransfersResume() {
        owe(ALICE);
        apply(TransferRecord.of(nowMillis, "alice", 1, Map.of(ADDRESS, OWED)));
        assertThatTheSuspensionDoesNotCount();
    }

    private void assertThatTheSuspensionDoesNotCount() {
        apply(PaymentNoteRecord.restored(nowMillis));
        assertThat(problemsWithin(5)).containsExactly(Problem.TRANSFERS_SUSPENDED);

        apply(PaymentNoteRecord.transfersResumed(nowMillis));

        assertThat(problemsWithin(4)).isEmpty();
        assertThat(problemsWithin(1)).containsExactly(Problem.OVERDUE);
    }

    @Test
    void theWaitBeginsWhenTheHoldIsReleased() {
        owe(ALICE);
        assertThat(problemsWithin(2)).isEmpty();
        owe(ALICE.withVersion(2).withHeld(true));
        assertThat(problemsWithin(5)).isEmpty();

        owe(ALICE.withVersion(3));

        assertThat(problemsWithin(4)).isEmpty();
        assertThat(problemsWithin(1)).containsExactly(Problem.OVERDUE);
    }

    @Test
    void onlyANameWithPayoutAddressesNeedsAWallet() {
        payer = Payer.NO_WALLET;
        owe(Account.named("bob").withVersion(1));
        assertThat(problemsWithin(2)).isEmpty();

        owe(ALICE);
        assertThat(problemsWithin(2)).containsExactly(Problem.NO_WALLET);
    }

    private final class Gate implements BooksGate {
        @Override
        public CompletableFuture<Long> publish(RecordView record) {
            throw new AssertionError("the checks write nothing");
        }

        @Override
        public <T> CompletableFuture<T> query(Function<Accounting, T> query) {
            return CompletableFuture.completedFuture(query.apply(ledger));
        }

        @Override
        public JournalSource journal() {
            return journal;
        }
    }
}
