package io.otedama;

import static io.otedama.AccountsRig.ADDRESS_DELAY;
import static io.otedama.AccountsRig.BTC;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.account.Account;
import io.otedama.account.AccountPolicy;
import io.otedama.account.AddressChange;
import io.otedama.account.Payout;
import io.otedama.account.RegisteredAccount;
import io.otedama.account.Schedule;
import io.otedama.accounting.Accounting;
import io.otedama.error.ConfigProblem;
import io.otedama.error.StaleVersionException;
import io.otedama.event.PoolEvent;
import io.otedama.operator.AccountHistory;
import io.otedama.operator.OwnerChangeAction;
import io.otedama.operator.WatcherAction;
import io.otedama.payment.PaymentPolicy;
import io.otedama.spi.BootRecord;
import io.otedama.spi.SharedCredentials;
import io.otedama.testkit.FakeAddresses;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an owner's link can and cannot do, and the history that changes leave. */
class SelfServiceTest {
    private static final String OLD = FakeAddresses.of(1);
    private static final String NEW = FakeAddresses.of(2);
    private static final String THIEFS = FakeAddresses.of(3);
    private static final long MIN = PaymentPolicy.defaults().threshold();
    private static final AccountPolicy POLICY = AccountsRig.POLICY
            .withSelfService(true)
            .withOwnerThresholdFactor(10)
            .withOwnerSchedule(Schedule.DAILY);

    private final AccountsRig rig = new AccountsRig();
    private String secret;

    @BeforeEach
    void start() {
        restart();
        rig.put(Account.named("alice").withFee(300).withPayout(BTC, Payout.to(OLD)));
        secret = newSecret();
    }

    @AfterEach
    void stop() {
        rig.close();
    }

    private void restart() {
        rig.start(builder -> builder.accounts(POLICY).merge(AccountsRig.namecoin()));
    }

    private String newSecret() {
        return rig.accounts().newOwnerSecrets(List.of("alice")).join().get("alice");
    }

    private Account alice() {
        return rig.accounts().find("alice").orElseThrow();
    }

    private Account payingTo(String address) {
        return alice().withPayout(BTC, Payout.to(address));
    }

    private Account withThreshold(long threshold) {
        return alice().withPayout(BTC, alice().payout(BTC).withThreshold(threshold));
    }

    private void change(Account account) {
        rig.accounts().putAsOwner(secret, account).join();
    }

    private void approve(String address) {
        rig.accounts().approveAddress("alice", BTC, address).join();
    }

    private void assertRejected(Account account, String message) {
        Account before = alice();
        assertThatThrownBy(() -> change(account)).hasMessageContaining(message);
        assertThat(alice()).isEqualTo(before);
    }

    private void assertPaidAt(String address) {
        assertThat(alice().payout(BTC).payTo()).isEqualTo(Payout.to(address).payTo());
        assertThat(rig.accounts().addressChanges("alice")).isEmpty();
    }

    @Test
    void thresholdAndScheduleStayWithinTheBounds() {
        change(withThreshold(MIN));
        change(withThreshold(10 * MIN).withSchedule(Schedule.DAILY));
        assertRejected(withThreshold(MIN - 1), "Use 0.01");
        assertRejected(withThreshold(10 * MIN + 1), " to 0.1");
        assertRejected(alice().withSchedule(Schedule.EVERY_RUN), "more frequent");
        assertRejected(alice().withPayout(AccountsRig.NMC, Payout.NONE.withThreshold(MIN)), "sends no");

        rig.put(withThreshold(5));
        change(alice().withSchedule(Schedule.WEEKLY));
        assertThat(alice().payout(BTC).threshold()).isEqualTo(5);
    }

    @Test
    void feesHoldsClosingSplitsAndOtherAccountsAreTheOperators() {
        assertRejected(alice().withFee(0), "fee");
        assertRejected(alice().withPoolFee(), "fee");
        assertRejected(alice().withHeld(true), "held");
        assertRejected(alice().withClosed(true), "closed");
        assertRejected(alice().withPayout(BTC, Payout.NONE), "Give one address");
        assertRejected(rig.put(Account.named("bob")).withSchedule(Schedule.WEEKLY), "not this account's");
        change(payingTo(NEW));
        assertRejected(payingTo(OLD).withFee(0), "fee");

        rig.put(alice().withHeld(true).withPayout(BTC, Payout.to(OLD, 9000).and(NEW, 1000)));
        rig.engine.clock.advance(ADDRESS_DELAY);
        assertRejected(alice().withHeld(false), "hold");
        assertRejected(payingTo(OLD), "is a split");
        rig.put(alice().withClosed(true));
        assertRejected(withThreshold(MIN), "closed account");
    }

    @Test
    void aRequestWaitsUntilItIsCancelledOrExactlyThatAddressIsApproved() {
        change(payingTo(NEW));
        change(payingTo(THIEFS));
        assertThatThrownBy(() -> approve(NEW)).hasMessageContaining("cancelled or replaced");
        change(payingTo(OLD));
        assertPaidAt(OLD);

        change(payingTo(NEW));
        restart();
        assertThat(rig.accounts().addressChanges("alice")).containsKey(BTC);
        approve(NEW);
        approve(NEW);
        rig.accounts().revokeOwner("alice").join();
        assertPaidAt(NEW);
        rig.close();
        assertThat(rig.events(PoolEvent.PayoutAddressChanged.class))
                .map(event -> event.addresses().get(0))
                .containsExactly(NEW, THIEFS, OLD, NEW, NEW);
    }

    private void setContacts(String... ids) {
        rig.accounts().credentials().write(List.of(SharedCredentials.Entry.ofContacts("alice", 1, List.of(ids))));
    }

    private List<RegisteredAccount> currentVersion() {
        return List.of(rig.accounts().registered("alice").orElseThrow());
    }

    @Test
    void anAddressOutwaitsItsDelayUntilTheWarningAboutThatVeryChangeIsDelivered() {
        setContacts("mail");
        change(payingTo(THIEFS));
        List<RegisteredAccount> replaced = currentVersion();
        change(payingTo(NEW));
        List<RegisteredAccount> warned = currentVersion();
        rig.put(alice().withFee(1));
        Account exported = alice();
        rig.engine.clock.advance(ADDRESS_DELAY);
        restart();

        rig.accounts().recordWarnings(replaced);
        assertThat(rig.accounts().addressChanges("alice")).containsKey(BTC);

        rig.accounts().recordWarnings(warned);
        rig.engine.clock.advance(ADDRESS_DELAY);
        assertPaidAt(NEW);
        rig.put(exported.withFee(2));
    }

    @Test
    void aTimelyWarningLeavesTheDelayAsItIs() {
        setContacts("mail");
        change(payingTo(NEW));
        Map<String, AddressChange> pending = rig.accounts().addressChanges("alice");
        rig.engine.clock.advance(Duration.ofMinutes(5));

        rig.accounts().recordWarnings(currentVersion());

        assertThat(rig.accounts().addressChanges("alice")).isEqualTo(pending);
        rig.engine.clock.advance(ADDRESS_DELAY);
        assertPaidAt(NEW);
        rig.close();
        assertThat(rig.events(PoolEvent.PayoutAddressChanged.class)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {7, 59, 600})
    void aLateWarningRestartsTheDelayAndAnnouncesItsNewEnd(int minutesLate) {
        setContacts("mail");
        change(payingTo(THIEFS));
        rig.engine.clock.advance(Duration.ofMinutes(minutesLate));
        long end = rig.engine.clock.epochMillis() + ADDRESS_DELAY.toMillis();

        rig.accounts().recordWarnings(currentVersion());
        rig.engine.clock.advance(ADDRESS_DELAY.minusSeconds(1));
        rig.accounts().recordWarnings(currentVersion());

        assertThat(rig.accounts().addressChanges("alice"))
                .isEqualTo(Map.of(BTC, new AddressChange(Payout.to(OLD).payTo(), end)));
        rig.accounts().revokeOwner("alice").join();
        assertPaidAt(OLD);
        rig.close();
        assertThat(rig.events(PoolEvent.PayoutAddressChanged.class).get(1).effectiveMillis())
                .isEqualTo(end);
    }

    @Test
    void aLateWarningDoesNotMakeTheAddressInABackupTrusted() {
        setContacts("mail");
        rig.put(payingTo(NEW));
        restoreAfter(ADDRESS_DELAY.multipliedBy(2));

        rig.accounts().recordWarnings(currentVersion());
        rig.put(payingTo(OLD));

        assertThat(rig.accounts().addressChanges("alice")).containsKey(BTC);
    }

    @Test
    void anUnwarnedRequestCanBeCancelledRevokedOrApprovedAfterItsDelay() {
        setContacts("mail");
        change(payingTo(THIEFS));
        rig.engine.clock.advance(ADDRESS_DELAY);
        change(payingTo(OLD));
        assertPaidAt(OLD);

        change(payingTo(THIEFS));
        rig.engine.clock.advance(ADDRESS_DELAY);
        rig.accounts().revokeOwner("alice").join();
        assertPaidAt(OLD);

        secret = newSecret();
        change(payingTo(NEW));
        rig.engine.clock.advance(ADDRESS_DELAY);
        approve(NEW);
        assertPaidAt(NEW);
    }

    @Test
    void approvingTheOperatorsOwnChangeNeedsAllItsAddressesAndEndsOnlyTheWaitForItsWarning() {
        setContacts("mail");
        rig.put(alice().withPayout(BTC, Payout.to(NEW, 100).and(OLD, 9_900)));

        assertThatThrownBy(() -> approve(NEW)).hasMessageContaining("cancelled or replaced");
        approve(OLD + ", " + NEW);

        assertThat(rig.accounts().addressChanges("alice")).containsKey(BTC);
        rig.engine.clock.advance(ADDRESS_DELAY);
        assertThat(rig.accounts().addressChanges("alice")).isEmpty();
    }

    @Test
    void aCustomerWhoseContactsAreErasedWaitsOnlyForTheDelay() {
        setContacts("mail");
        setContacts();
        change(payingTo(NEW));
        rig.engine.clock.advance(ADDRESS_DELAY);

        assertPaidAt(NEW);
    }

    @Test
    void aFirstAddressWaitsToo() {
        rig.put(alice().withPayout(BTC, Payout.NONE));
        rig.engine.clock.advance(ADDRESS_DELAY);

        change(payingTo(THIEFS));
        assertThat(rig.accounts().addressChanges("alice")).containsKey(BTC);
        change(alice().withPayout(BTC, Payout.NONE));
        assertThat(rig.accounts().addressChanges("alice")).isEmpty();
    }

    @Test
    void theOperatorsChangeCannotBeCancelledReplacedOrApproved() {
        change(payingTo(THIEFS));
        rig.put(payingTo(NEW));

        assertRejected(payingTo(OLD), "that the operator made");
        assertRejected(payingTo(THIEFS), "that the operator made");
        assertThatThrownBy(() -> approve(NEW)).hasMessageContaining("only a request by the account's owner");
        assertThat(rig.accounts().revokeOwner("alice").join().payout(BTC)).isEqualTo(Payout.to(NEW));
    }

    @Test
    void revokingCancelsOnlyAPendingRequest() {
        assertThat(newSecret()).as("a second link").isNull();
        change(payingTo(THIEFS));
        rig.put(alice().withFee(1));
        rig.accounts().revokeOwner("alice").join();
        assertPaidAt(OLD);
        assertRejected(payingTo(THIEFS), "revoked");

        secret = newSecret();
        change(payingTo(NEW));
        rig.engine.clock.advance(ADDRESS_DELAY);
        rig.accounts().revokeOwner("alice").join();
        assertPaidAt(NEW);
    }

    @Test
    void theDailyLimitSurvivesARestartAndNeverPreventsACancellation() {
        for (int i = 1; i < OwnerChangeAction.MAX_CHANGES_PER_DAY; i++) {
            change(withThreshold(MIN + i));
        }
        change(payingTo(THIEFS));
        restart();

        assertRejected(withThreshold(MIN), "20 changes today");
        change(payingTo(OLD));
        assertRejected(payingTo(THIEFS), "20 changes today");
        rig.engine.clock.advance(Duration.ofDays(1));
        change(withThreshold(MIN));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoreRevivesNeitherALinkNorItsRequest(boolean hasDelayEnded) {
        change(payingTo(THIEFS));
        restoreAfter(hasDelayEnded ? ADDRESS_DELAY.multipliedBy(2) : Duration.ZERO);

        assertRejected(withThreshold(MIN), "restored from a backup");
        assertThatThrownBy(this::newSecret).hasMessageContaining("account resume");
        rig.accounts().resumeTransfers().join();

        assertThat(rig.accounts().ownedBy(secret)).isEmpty();
        assertThat(alice().payout(BTC)).isEqualTo(Payout.to(OLD));
        assertThat(rig.accounts().addressChanges("alice")).hasSize(hasDelayEnded ? 1 : 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoreKeepsARequestThatWasInEffectOrIsApproved(boolean wasInEffect) {
        change(payingTo(NEW));
        if (wasInEffect) {
            rig.engine.clock.advance(ADDRESS_DELAY);
            rig.put(Account.named("bob"));
        }
        restoreAfter(ADDRESS_DELAY);
        if (!wasInEffect) {
            approve(NEW);
        }

        assertThat(rig.accounts().resumeTransfers().join()).isTrue();
        assertPaidAt(NEW);
    }

    private void restoreAfter(Duration lost) {
        rig.engine.pool.close();
        rig.engine.journal.restoredSequence = rig.engine.journal.durableSequence();
        rig.engine.clock.advance(lost);
        restart();
    }

    @Test
    void selfServiceIsOffByDefaultAndNeedsADelay() {
        assertThat(POLICY.problems()).isEmpty();
        assertThat(POLICY.withAddressDelay(Duration.ofSeconds(3_599)).problems())
                .map(ConfigProblem::key)
                .containsExactly("accounts.selfService");
        change(payingTo(THIEFS));
        rig.start();

        assertRejected(withThreshold(MIN), "self-service is off");
        rig.accounts().revokeOwner("alice").join();
        assertPaidAt(OLD);
        assertThatThrownBy(this::newSecret).hasMessageContaining("accounts.selfService");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 30})
    void turningSelfServiceOffCancelsPendingRequestsHoweverLongThePoolWasStopped(int days) {
        change(payingTo(THIEFS));
        rig.engine.pool.close();
        rig.engine.clock.advance(Duration.ofDays(days));
        rig.start();

        assertPaidAt(OLD);
        assertThat(rig.accounts().ownedBy(secret)).isPresent();
        restart();
        assertPaidAt(OLD);
    }

    @Test
    void turningSelfServiceOffKeepsAnAddressInEffectAndTheOperatorsChange() {
        change(payingTo(NEW));
        rig.engine.clock.advance(POLICY.addressDelay());
        rig.start();
        assertPaidAt(NEW);

        rig.put(payingTo(OLD));
        Account before = alice();
        rig.start();
        assertThat(alice()).isEqualTo(before);
    }

    @Test
    void onlyAChangeOfSettingsOutdatesAnEarlierVersion() {
        Account exported = alice();
        rig.accounts().newWatcherSecret("alice").join();
        rig.accounts().revokeOwner("alice").join();
        restart();

        rig.put(exported.withFee(1));
        assertThatThrownBy(() -> rig.put(exported.withFee(2))).hasCauseInstanceOf(StaleVersionException.class);
    }

    @Test
    void linksAndHistorySurviveInTheLedgerState() {
        change(payingTo(NEW));
        byte[] state = rig.engine.pool.coins().get(0).accounting().gate().ask(Accounting::state);

        try (Accounting restored = new Accounting(rig.engine.journal)) {
            restored.restore(state);
            assertThat(rig.accounts().registered("alice"))
                    .contains(restored.customers().findByOwner(WatcherAction.hash(secret)));
            assertThat(restored.customers().lastRecord("alice"))
                    .isEqualTo(history(rig).get(0).sequence());
        }
        assertThat(history(rig)).map(entry -> entry.origin().source()).containsExactly("OWNER", "JAVA", "JAVA");
    }

    @Test
    void anOlderFormatGetsNoNewFieldsAndItsFirstLaterChangeHasTheOldValue() {
        try (AccountsRig old = new AccountsRig()) {
            old.engine.journal.bootFormat = 11;
            old.start(builder -> builder.accounts(POLICY));
            old.put(Account.named("alice").withFee(300));
            old.accounts().newWatcherSecret("alice").join();
            assertThat(old.accounts().registered("alice").orElseThrow().earlierEqualVersions())
                    .isZero();
            assertThatThrownBy(old.accounts().newOwnerSecrets(List.of("alice"))::join)
                    .hasMessageContaining("upgrade every node");

            old.engine.journal.bootFormat = BootRecord.newestFormat();
            old.start();
            old.put(old.accounts().find("alice").orElseThrow().withFee(4_000));
            assertThat(history(old)).map(AccountHistory.Entry::summary).containsExactly("alice: fee 3% → 40%");
        }
    }

    private static List<AccountHistory.Entry> history(AccountsRig of) {
        return of.engine
                .pool
                .coins()
                .get(0)
                .treasury()
                .operatorLedger()
                .accountHistory()
                .latest("alice", 10);
    }
}
