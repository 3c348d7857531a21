package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.accounting.Accounting;
import io.otedama.error.BackupPendingException;
import io.otedama.error.ConfigurationException;
import io.otedama.ledger.LedgerPosition;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.JournalBackup;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FakeBackup;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a whole pool does and withholds while its continuous backup is down. */
class BackupWaitsTest {
    private static final String ALICE = FakeAddresses.of(1);

    private final OutcomeRig rig = new OutcomeRig();
    private final FakeBackup backup = new FakeBackup(rig.journal);

    @BeforeEach
    void startWithBackup() {
        rig.journal.backup = backup;
        start();
        coin().treasury().deposit(new Deposit("pool:fee", 1_000, "own coins"));
        backup.isReachable = () -> false;
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private void start() {
        rig.start(builder -> builder.payoutAddress(FakeAddresses.of(9))
                .payout(PayoutTerms.parse("pplns"))
                .errorHandler((where, error, fatal) -> {}));
    }

    private PoolCoin coin() {
        return rig.pool.coins().get(0);
    }

    private long fees() {
        return coin().treasury().finances().join().fees();
    }

    @Test
    void repeatedRequestIsNotConfirmedUntilItIsBackedUp() {
        Deposit deposit = new Deposit("pool:fee", 5, "own coins", "key");

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> coin().treasury().deposit(deposit))
                    .isInstanceOf(BackupPendingException.class)
                    .hasMessage("recorded, but not yet backed up: the target is down");
        }

        backup.isReachable = () -> true;
        assertThat(coin().treasury().deposit(deposit).repeated()).isTrue();
        assertThat(fees()).isEqualTo(1_005);
    }

    @Test
    void requestThatCannotBeRepeatedWritesNothingWhileBackupIsBehind() {
        rig.mine(rig.miner(ALICE), 1);

        assertThatThrownBy(() -> coin().corrections().write(new Correction("pool:fee", ALICE, 5L, "refund")))
                .isInstanceOf(BackupPendingException.class)
                .hasMessageStartingWith("nothing was recorded");
        assertThat(fees()).isEqualTo(1_000);
    }

    @Test
    void feedWithholdsEntriesUntilTheyAreBackedUp() {
        try (LedgerFeed feed = coin().ledgerFeed(LedgerPosition.START)) {
            while (feed.poll().isPresent()) {
                assertThat(feed.position().sequence()).isLessThanOrEqualTo(backup.backedUpSequence());
            }
            rig.credit(ALICE, 7);

            assertThat(feed.poll()).isEmpty();
            assertThat(feed.position().sequence()).isEqualTo(backup.backedUpSequence());

            backup.isReachable = () -> true;
            backup.backUp().join();
            assertThat(feed.poll()).isPresent();
        }
    }

    @Test
    void ledgerWithTargetStartsWithoutItOnlyOnRequest() {
        OutcomeRig.awaitThat(() -> coin().accounting()
                .gate()
                .ask(Accounting::registry)
                .backupStatus()
                .location()
                .equals("/backup"));

        backup.location = "";
        assertThatThrownBy(this::start)
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("backed up to /backup");

        backup.location = JournalBackup.NONE;
        start();
        backup.location = "";
        start();
        assertThat(rig.pool.state()).isEqualTo(PoolState.RUNNING);
    }
}
