package io.otedama.region;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.account.Account;
import io.otedama.accounting.CoinbaseClaims;
import io.otedama.internal.LittleEndian;
import io.otedama.ledger.Bucket;
import io.otedama.operator.PayoutHoldAction;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.PayoutStatus;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.testkit.FakeWallet;
import io.otedama.testkit.Tags;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two copies of a main pool owe the same balances, so neither pays until the operator has chosen one. */
@Tag(Tags.SLOW)
class SecondMainPoolTest extends RegionFixture {
    private static final String HELD = "PAYMENTS_HELD_BY_POOL";

    private final FakeWallet wallet = new FakeWallet();

    @Test
    void aCopyDoesNotPayAtItsStartAndStaysHeldUntilItIsReleased() throws Exception {
        start();
        earn(ALICE);
        RegionRig.Host copy = rig.secondMain;
        giveWallet(copy);
        startCopy();

        assertThat(pay(copy).completedRuns()).isZero();
        copy.awaitCode("payments", HELD);
        main.awaitCode("payments", HELD);
        assertThat(CoinbaseClaims.debts(main.ledger()).claims()).isEmpty();

        main.stop();
        copy.kill();
        copy.start();
        letPass(Duration.ofSeconds(5));
        rig.clock.advance(Duration.ofMinutes(1));
        assertThat(pay(copy).state()).isEqualTo(PayoutStatus.State.HELD);
        assertThat(wallet.transactions()).isEmpty();

        setHeld(copy, false);
        rig.await("the payment", () -> pay(copy).openPayments() == 1);
    }

    @Test
    void settlementsWaitAndOnlyAReleaseAfterTheCopyHasStoppedLasts() throws Exception {
        main.start().pool.accounts().put(Account.named("carol")).join();
        eu.start();
        startCopy();
        main.awaitCode("payments", HELD);
        setHeld(main, false);
        main.awaitCode("payments", HELD);
        rig.secondMain.stop();
        letPass(Duration.ofSeconds(5));

        setHeld(main, true);
        assertThatThrownBy(() -> main.pool.accounts().settle("carol", "BTC", 1).join())
                .hasMessageContaining("second main pool");

        setHeld(main, false);
        letPass(Duration.ofSeconds(5));
        assertThat(main.ledger().payments().hold()).isEmpty();
    }

    @Test
    void settlementsWaitUntilTheServersCanReportACopy() {
        main.start().pool.accounts().put(Account.named("carol")).join();
        main.restartWith(new CorrectionRecord().encode(LittleEndian.bytes(512), 0, 1, "chain", "carol", "test"));

        assertThatThrownBy(() -> main.pool.accounts().settle("carol", "BTC", 1).join())
                .hasMessageContaining("whether a second main pool is running");

        rig.clock.advance(Duration.ofMinutes(6));
        assertThat(main.pool.accounts().settle("carol", "BTC", 1).join().amount())
                .isOne();
    }

    @Test
    void aRestartAndARestoreAreNoSecondMainPool() throws Exception {
        start();
        earn(ALICE);
        long backup = main.journal.durableSequence();
        main.kill();
        main.start();
        letPass(Duration.ofSeconds(6));
        assertThat(main.ledger().payments().hold()).isEmpty();

        giveWallet(main);
        main.restore(backup);

        // A run gets as far as the hold for the sheet only once the servers have had the time to report a second pool.
        rig.await("the hold for the sheet", () -> pay(main).reason().contains("sheet of this old copy"));
        assertThat(main.ledger().payments().hold()).isEmpty();
    }

    private void earn(String miner) throws InterruptedException {
        rig.awaitStatus(rig.confirm(eu.findBlock(miner)), BlockRecord.Status.MATURE);
        assertThat(rig.balance(miner, Bucket.PAYABLE)).isPositive();
    }

    private void giveWallet(RegionRig.Host host) {
        wallet.fund(2 * RegionRig.REWARD);
        host.settings =
                builder -> builder.payments(wallet, PaymentPolicy.defaults().withThreshold(10_000));
    }

    private void startCopy() {
        rig.secondMain.journal = main.copyOfJournal(Long.MAX_VALUE);
        rig.secondMain.start();
    }

    /** Also waits until the server has a reply to a message from the end of that time. */
    private void letPass(Duration time) {
        long endMillis = rig.clock.epochMillis() + time.toMillis();
        rig.await("replies for " + time, () -> rig.clock.epochMillis() - eu.link.lagMillis() >= endMillis);
    }

    private static PayoutStatus pay(RegionRig.Host host) {
        return host.pool.coins().get(0).payouts().orElseThrow().runNow().join();
    }

    private static void setHeld(RegionRig.Host host, boolean isHeld) {
        host.pool.coins().get(0).treasury().operatorLedger().apply(new PayoutHoldAction(isHeld, ""));
    }
}
