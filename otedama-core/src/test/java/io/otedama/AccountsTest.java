package io.otedama;

import static io.otedama.AccountsRig.ADDRESS_DELAY;
import static io.otedama.AccountsRig.BTC;
import static io.otedama.AccountsRig.NMC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.otedama.account.Account;
import io.otedama.account.AddressChange;
import io.otedama.account.Payout;
import io.otedama.account.Schedule;
import io.otedama.accounting.Accounting;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.error.StaleVersionException;
import io.otedama.event.PoolEvent.PayoutAddressChanged;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.spi.AccountRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.RecordType;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.PlainPool;
import io.otedama.testkit.Tags;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Creating and changing the customer accounts of a running pool. */
class AccountsTest {
    private static final String FIRST = FakeAddresses.of(1);
    private static final String SECOND = FakeAddresses.of(2);
    private static final String THIRD = FakeAddresses.of(3);
    private static final String SEGWIT = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final String MAINNET = "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4";
    private static final Account ALICE = Account.named("alice");

    private final AccountsRig rig = new AccountsRig();
    private final InMemoryMetrics metrics = new InMemoryMetrics();

    @BeforeEach
    void start() {
        rig.start(builder -> builder.merge(AccountsRig.namecoin()).metrics(metrics));
    }

    @AfterEach
    void stop() {
        rig.close();
    }

    @Test
    void everySettingSurvivesTheJournalAndTheLedgerState() {
        Account created = rig.put(ALICE.withPayout(BTC, Payout.to(FIRST)));
        rig.put(created.withFee(350)
                .withPayout(BTC, Payout.to(SECOND, 9000).and(THIRD, 1000).withThreshold(500_000))
                .withPayout(NMC, Payout.NONE.withThreshold(7))
                .withSchedule(Schedule.WEEKLY)
                .withHeld(true)
                .withClosed(true));
        rig.put(Account.named(SEGWIT).withFee(0));
        String secret = rig.accounts().newWatcherSecret("alice").join();
        var stored = List.copyOf(rig.accounts().customers().all());
        byte[] state = rig.engine.pool.coins().get(0).accounting().gate().ask(Accounting::state);

        rig.start();

        assertThat(rig.accounts().customers().all()).hasSize(2).containsExactlyElementsOf(stored);
        assertThat(rig.accounts().watchedBy(secret)).contains(stored.get(0).settings());
        try (Accounting restored = new Accounting(rig.engine.journal)) {
            restored.restore(state);
            assertThat(restored.customers().all()).containsExactlyElementsOf(stored);
            assertThat(restored.state()).isEqualTo(state);
        }
    }

    @Test
    void updateCreatesAnAccountAndRepeatsItsChangeOnANewerVersion() {
        Account created = rig.accounts().update("alice", alice -> alice.withFeePercent(3));
        assertThat(created.feeBasisPoints()).isEqualTo(300);
        assertThat(rig.accounts().update("alice", alice -> alice.withFeePercent(3)))
                .isEqualTo(created);

        Account updated = rig.accounts().update("alice", alice -> {
            if (alice.equals(created)) {
                rig.put(alice.withHeld(true));
            }
            return alice.withSchedule(Schedule.WEEKLY);
        });

        assertThat(updated)
                .isEqualTo(created.withHeld(true).withSchedule(Schedule.WEEKLY).withVersion(created.version() + 2));
    }

    @Test
    void updateThrowsTheReasonItselfAndKeepsTheName() {
        assertThatThrownBy(() -> rig.accounts().update("alice", alice -> alice.withPayout(BTC, Payout.to(MAINNET))))
                .isInstanceOf(ConfigurationException.class);
        assertThatThrownBy(() -> rig.accounts().update("alice", alice -> Account.named("bob")))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(rig.accounts().count()).isZero();
    }

    @Test
    void invalidInputNamesItsFieldAndWritesNothing() {
        String payTo = "payouts." + BTC + ".payTo";
        Payout tooMany = Payout.NONE;
        for (int i = 0; i <= Payout.MAX_ADDRESSES; i++) {
            tooMany = tooMany.and(FakeAddresses.of(i), i == 0 ? 8000 : 100);
        }
        for (String name : List.of(
                "",
                "Alice",
                "a.b",
                "a b",
                " alice",
                "alice\n",
                "älice",
                "a".repeat(65),
                "chain",
                "pool:fee",
                MAINNET,
                SEGWIT + "_rig")) {
            assertInvalid(Account.named(name), "name");
        }
        assertInvalid(ALICE.withFee(-1), "fee");
        assertInvalid(ALICE.withFee(10_001), "fee");
        assertInvalid(ALICE.withPayout("DOGE", Payout.to(FIRST)), "payouts.DOGE");
        assertInvalid(ALICE.withPayout(NMC, Payout.to(FIRST)), "payouts." + NMC + ".payTo");
        assertInvalid(paying(Payout.NONE.withThreshold(0)), "payouts." + BTC + ".threshold");
        assertInvalid(paying(Payout.to(FIRST, 9000).and(SECOND, 999)), payTo);
        assertInvalid(paying(tooMany), payTo);
        assertInvalid(paying(Payout.to(FIRST, 10_000).and(SECOND, 0)), payTo + "[1].basisPoints");
        assertInvalid(
                paying(Payout.to(FIRST, Integer.MAX_VALUE)
                        .and(SECOND, Integer.MAX_VALUE)
                        .and(THIRD, 10_002)),
                payTo);
        assertInvalid(
                paying(Payout.to(SEGWIT, 5000).and(SEGWIT.toUpperCase(Locale.ROOT), 5000)), payTo + "[1].address");
        for (String address : List.of(
                "",
                "bob",
                MAINNET,
                FIRST + "x",
                FIRST + ".rig",
                PlainPool.ADDRESS,
                PlainPool.ADDRESS.toUpperCase(Locale.ROOT))) {
            assertInvalid(paying(Payout.to(address)), payTo + "[0].address");
        }
        assertInvalid(Account.named(SEGWIT).withPayout(BTC, Payout.to(FIRST)), "payTo");
        assertInvalid(Account.named(SEGWIT).withSchedule(Schedule.DAILY), "schedule");
        assertInvalid(Account.named(SEGWIT).withClosed(true), "closed");

        assertThat(records()).isEmpty();
    }

    private static Account paying(Payout payout) {
        return ALICE.withPayout(BTC, payout);
    }

    private void assertInvalid(Account account, String key) {
        assertThat(problems(rig.accounts().put(account)))
                .as("%s", account)
                .extracting(ConfigProblem::key)
                .contains(key);
    }

    private static List<ConfigProblem> problems(CompletableFuture<?> change) {
        Throwable failure = change.handle((result, error) -> error).join();
        assertThat(failure).hasCauseInstanceOf(ConfigurationException.class);
        return ((ConfigurationException) failure.getCause()).problems();
    }

    @Test
    void addressesAreStoredInCanonicalForm() {
        String upperCase = SEGWIT.toUpperCase(Locale.ROOT);
        Account alice = rig.put(paying(Payout.to(FIRST, 1000).and(" " + upperCase + " ", 9000)));

        assertThat(alice.payout(BTC)).isEqualTo(Payout.to(SEGWIT, 9000).and(FIRST, 1000));
        assertThat(rig.put(alice.withPayout(BTC, Payout.to(FIRST, 1000).and(upperCase, 9000))))
                .isEqualTo(alice);
        assertThat(rig.put(Account.named(upperCase).withHeld(true)).name()).isEqualTo(SEGWIT);
    }

    @Test
    void aRepeatedPutWritesNothingAndALateOneFails() {
        Account created = rig.put(paying(Payout.to(FIRST)));
        Account toSecond = created.withPayout(BTC, Payout.to(SECOND));
        Account changed = rig.put(toSecond);

        assertThat(rig.put(toSecond)).isEqualTo(changed);
        rig.put(changed.withPayout(BTC, Payout.to(FIRST)));
        for (Account stale : List.of(toSecond, ALICE, Account.named("bob").withVersion(1))) {
            assertThatThrownBy(() -> rig.put(stale)).hasCauseInstanceOf(StaleVersionException.class);
        }
        assertThat(records()).extracting(record -> record.account().version()).containsExactly(1L, 2L, 3L);
    }

    @Test
    void concurrentChangesLoseNoUpdate() {
        rig.put(ALICE.withFee(0));

        List<CompletableFuture<Void>> writers = IntStream.range(0, 4)
                .mapToObj(writer -> CompletableFuture.runAsync(() -> raiseFeeTo(100), task -> new Thread(task).start()))
                .toList();
        writers.forEach(CompletableFuture::join);

        assertThat(records())
                .extracting(record -> record.account().settings().feeBasisPoints())
                .containsExactlyElementsOf(IntStream.rangeClosed(0, 100).boxed().toList());
    }

    private void raiseFeeTo(int limit) {
        for (Account read = alice(); read.feeBasisPoints() < limit; read = alice()) {
            try {
                rig.put(read.withFee(read.feeBasisPoints() + 1));
            } catch (CompletionException e) {
                assertThat(e).hasCauseInstanceOf(StaleVersionException.class);
            }
        }
    }

    private Account alice() {
        return rig.accounts().find("alice").orElseThrow();
    }

    @Test
    @Tag(Tags.SLOW)
    void aBatchIsWrittenWholeOrNotAtAll() {
        List<Account> batch = new ArrayList<>(IntStream.range(0, 10_000)
                .mapToObj(i -> Account.named("c" + (10_000 + i)))
                .toList());
        Account last = batch.set(9_999, Account.named("Bad"));
        assertThat(problems(rig.accounts().putAll(batch)))
                .extracting(ConfigProblem::key)
                .containsExactly("accounts[9999].name");
        batch.set(9_999, batch.get(0));
        assertThat(problems(rig.accounts().putAll(batch)))
                .singleElement()
                .asString()
                .contains("c10000 twice");
        batch.add(last);
        assertThat(problems(rig.accounts().putAll(batch)))
                .singleElement()
                .asString()
                .contains("at most 10000");
        assertThat(rig.accounts().count()).isZero();

        batch.remove(9_999);
        rig.accounts().putAll(batch).join();

        assertThat(rig.accounts().count()).isEqualTo(10_000);
        assertThat(rig.accounts().list("c10001", 2)).extracting(Account::name).containsExactly("c10002", "c10003");
    }

    @Test
    void aBatchThatTheJournalInterruptsIsNotReportedAsWithoutEffect() {
        rig.engine.journal.failAppend = n -> true;
        CompletableFuture<?> batch = rig.accounts().putAll(List.of(ALICE, Account.named("bob")));

        assertThatThrownBy(batch::join).hasMessageContainingAll("some of them may be stored", "repeat");
        rig.engine.journal.failAppend = n -> false;
    }

    @Test
    void aNameWithABalanceMustBeAdoptedAndThenWaitsForTheDelay() {
        rig.engine.credit("alice", 500);
        rig.engine.credit(rig.engine.pool.coins().get(1), "bob", 500);

        assertInvalid(ALICE, "name");
        assertInvalid(Account.named("bob"), "name");
        rig.accounts().adopt(paying(Payout.to(FIRST))).join();

        assertThat(rig.accounts().addressChanges("alice"))
                .isEqualTo(Map.of(BTC, new AddressChange(List.of(), deadline())));
        assertThat(records().get(0).changedPayTo()).containsExactly(BTC);
    }

    @Test
    void everyAddressChangeRestartsTheDelayAndAReturnEndsIt() {
        rig.put(paying(Payout.to(FIRST)));
        assertThat(rig.accounts().addressChanges("alice")).isEmpty();
        List<Payout.Part> original = Payout.to(FIRST).payTo();

        long firstDeadline = payTo(Payout.to(SECOND));
        rig.engine.clock.advance(Duration.ofMinutes(30));
        rig.put(alice().withFee(1).withPayout(BTC, Payout.to(SECOND).withThreshold(9)));
        rig.start();
        assertThat(rig.accounts().addressChanges("alice"))
                .isEqualTo(Map.of(BTC, new AddressChange(original, firstDeadline)));

        long secondDeadline = payTo(Payout.NONE);
        assertThat(rig.accounts().addressChanges("alice"))
                .isEqualTo(Map.of(BTC, new AddressChange(original, secondDeadline)));
        payTo(Payout.to(FIRST));
        assertThat(rig.accounts().addressChanges("alice")).isEmpty();

        rig.close();
        assertThat(rig.events(PayoutAddressChanged.class))
                .extracting(
                        PayoutAddressChanged::account,
                        PayoutAddressChanged::ticker,
                        PayoutAddressChanged::addresses,
                        PayoutAddressChanged::effectiveMillis)
                .containsExactly(
                        tuple("alice", BTC, List.of(SECOND), firstDeadline),
                        tuple("alice", BTC, List.of(), secondDeadline),
                        tuple("alice", BTC, List.of(FIRST), rig.engine.clock.epochMillis()));
        assertThat(records()).extracting(record -> record.changedPayTo().size()).containsExactly(0, 1, 0, 1, 1);
    }

    @Test
    void anAddressThatTookEffectIsTheOneToReturnTo() {
        rig.put(paying(Payout.to(FIRST)));
        payTo(Payout.to(SECOND));
        rig.engine.clock.advance(ADDRESS_DELAY);
        assertThat(rig.accounts().addressChanges("alice")).isEmpty();

        long deadline = payTo(Payout.to(FIRST));

        assertThat(rig.accounts().addressChanges("alice"))
                .isEqualTo(Map.of(BTC, new AddressChange(Payout.to(SECOND).payTo(), deadline)));
    }

    /** Changes Alice's payout, and returns when a delay that starts now ends. */
    private long payTo(Payout payout) {
        rig.put(alice().withPayout(BTC, payout));
        return deadline();
    }

    private long deadline() {
        return rig.engine.clock.epochMillis() + ADDRESS_DELAY.toMillis();
    }

    @Test
    void aNewWatcherSecretRevokesTheOldOne() {
        rig.put(ALICE);
        rig.put(Account.named(SEGWIT).withFee(1));
        String first = rig.accounts().newWatcherSecret("alice").join();
        rig.put(alice().withFee(5));
        assertThat(rig.accounts().watchedBy(first)).contains(alice());

        String second = rig.accounts().newWatcherSecret("alice").join();
        assertThat(rig.accounts().watchedBy(first)).isEmpty();
        assertThat(rig.accounts().watchedBy(second)).contains(alice());
        assertThat(rig.accounts()
                        .watchedBy(
                                rig.accounts().registered("alice").orElseThrow().watcherHash()))
                .isEmpty();

        rig.accounts().revokeWatcher("alice").join();
        assertThat(rig.accounts().watchedBy(second)).isEmpty();
        assertThat(rig.accounts().watchedBy("")).isEmpty();
        for (String unnamed : List.of("bob", SEGWIT)) {
            assertThatThrownBy(rig.accounts().newWatcherSecret(unnamed)::join)
                    .hasMessageContaining("there is no named account");
        }
    }

    @Test
    void gaugesCountTheAccounts() {
        rig.put(paying(Payout.to(FIRST)).withHeld(true));
        rig.put(rig.put(Account.named("bob").withHeld(true)).withHeld(false).withClosed(true));
        rig.put(Account.named("carol").withClosed(true));
        payTo(Payout.to(SECOND));

        assertThat(metrics.snapshot().gauges())
                .containsAllEntriesOf(Map.of(
                        "accounts.registered",
                        3.0,
                        "accounts.held",
                        1.0,
                        "accounts.closed",
                        2.0,
                        "accounts.delayed",
                        1.0));
        rig.engine.clock.advance(ADDRESS_DELAY);
        assertThat(metrics.snapshot().gauges()).containsEntry("accounts.delayed", 0.0);
    }

    @Test
    void aStoppedPoolFailsTheFuture() {
        Accounts accounts = rig.accounts();
        rig.close();

        assertThatThrownBy(accounts.put(ALICE)::join)
                .hasCauseInstanceOf(IllegalStateException.class)
                .hasMessageContaining("pool is closed");
    }

    private List<AccountRecord> records() {
        List<AccountRecord> records = new ArrayList<>();
        try (JournalCursor cursor = rig.engine.journal.readFrom(1)) {
            while (cursor.next()) {
                if (cursor.record().type() == RecordType.ACCOUNT) {
                    AccountRecord read = (AccountRecord) new AccountRecord().wrap(cursor.record());
                    records.add(AccountRecord.of(read.epochMillis(), read.account(), read.changedPayTo()));
                }
            }
        }
        return records;
    }
}
