package io.otedama.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.OfflineLedger;
import io.otedama.OfflineLedger.Balance;
import io.otedama.OfflinePayouts;
import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.chain.SeededRandom;
import io.otedama.error.JournalException;
import io.otedama.payment.PaymentPolicy;
import io.otedama.spi.BootRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.PoolClock;
import io.otedama.storage.journal.FaultyDisk.Fault;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FakeWallet;
import io.otedama.testkit.Tags;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Fails the journal's disk at its n-th operation while miners are paid. The amounts paid on chain must match the
 * ledger. A normal build tests one n in nine; the {@code kill-test} profile tests all.
 */
@Timeout(300)
@Tag(Tags.KILL)
@Tag(Tags.SLOW)
class PaymentPowerLossIT {
    private static final Network NETWORK = Network.BITCOIN_REGTEST;
    private static final int MINERS = 3;
    private static final int RESTARTS = 8;
    private static final int STEP = Integer.getInteger("kills") == null ? 9 : 1;
    private static final int FIRST =
            SeededRandom.forTest(PaymentPowerLossIT.class).nextInt(STEP) + 1;
    private static final PaymentPolicy POLICY =
            PaymentPolicy.defaults().withThreshold(10_000).withConfirmations(2).withMaxOutputs(2);

    static Stream<Arguments> faultsAndModes() {
        return Stream.of("batch", "interval:60s", "os")
                .flatMap(mode -> Stream.of(Fault.values()).map(fault -> Arguments.of(fault, mode)));
    }

    @ParameterizedTest
    @MethodSource("faultsAndModes")
    void everyMinerIsPaidOnceWhenAnyDiskOperationFails(Fault fault, String mode) {
        JournalConfig config = JournalWorkload.SMALL.withDurability(Durability.parse(mode));
        int n = FIRST - STEP;
        boolean fired = true;
        while (fired) {
            n += STEP;
            FaultyDisk disk = new FaultyDisk(new Random(n));
            FakeWallet wallet = new FakeWallet();
            wallet.fund(1_000_000);
            wallet.fund(1_000_000);
            creditAllMiners(disk);
            disk.failAt(n, fault);
            for (int restart = 0; restart < RESTARTS; restart++) {
                runPayouts(disk, wallet, config);
            }
            fired = disk.fired();
            runPayouts(disk, wallet, config); // Runs once more without any fault.
            assertPaidOnce(disk, wallet, fault + " at operation " + n);
        }
        assertThat(n).as("operations while everybody is paid").isGreaterThan(20);
    }

    /** The power fails at an arbitrary instant after the run, so nothing is closed cleanly. */
    @ParameterizedTest
    @ValueSource(strings = {"batch", "interval:60s", "os"})
    void powerLossRightAfterPayoutRunPaysNobodyTwice(String mode) {
        for (int round = 0; round < 50; round += STEP) {
            FaultyDisk disk = new FaultyDisk(new Random(round));
            FakeWallet wallet = new FakeWallet();
            wallet.fund(1_000_000);
            wallet.fund(1_000_000);
            creditAllMiners(disk);
            JournalConfig config = JournalWorkload.SMALL.withDurability(Durability.parse(mode));
            FileJournal journal = disk.openJournal(config, PoolClock.system());
            OfflinePayouts payouts = OfflinePayouts.open(journal, null, network -> wallet, POLICY, s -> {});
            payouts.run().runNow().join();
            disk.powerLoss();
            payouts.close();
            wallet.mine(2);
            runPayouts(disk, wallet, config);
            assertPaidOnce(disk, wallet, mode + ", round " + round);
        }
    }

    private static void creditAllMiners(FaultyDisk disk) {
        try (FileJournal journal = disk.openJournal(JournalWorkload.SMALL, PoolClock.system())) {
            ByteBuffer bytes = ByteBuffer.allocate(512).order(ByteOrder.LITTLE_ENDIAN);
            journal.append(new BootRecord().encode(bytes, 0, 1, NETWORK.genesis(), "pool"));
            for (int miner = 1; miner <= MINERS; miner++) {
                journal.append(new CorrectionRecord()
                        .encode(bytes, 0, 10_000L * miner, "pool:fee", FakeAddresses.of(miner), "test"));
            }
            journal.flush();
        }
    }

    /** Performs one payout run and mines the blocks after it. After a fault, resets the disk for the next start. */
    private static void runPayouts(FaultyDisk disk, FakeWallet wallet, JournalConfig config) {
        try (OfflinePayouts payouts = OfflinePayouts.open(
                disk.openJournal(config, PoolClock.system()), null, network -> wallet, POLICY, s -> {})) {
            payouts.run().runNow().join();
        } catch (JournalDamagedException e) {
            throw e;
        } catch (JournalException e) {
            assertThat(disk.fired()).as(String.valueOf(e.getMessage())).isTrue();
        }
        wallet.mine(2);
        if (disk.isPoweredOff()) {
            disk.powerLoss();
        } else if (disk.fired()) {
            disk.kill(); // Releases the lock that a failed start may have left.
        }
    }

    private static void assertPaidOnce(FaultyDisk disk, FakeWallet wallet, String description) {
        try (JournalReader journal = disk.openReader()) {
            OfflineLedger ledger = OfflineLedger.replay(journal, sequence -> {});
            for (int miner = 1; miner <= MINERS; miner++) {
                String account = FakeAddresses.of(miner);
                long received = wallet.received(Address.parse(account, NETWORK).script());
                Balance balance = ledger.balance(account).orElseThrow();
                assertThat(received).as(description).isEqualTo(10_000L * miner);
                assertThat(balance).as(description).isEqualTo(new Balance(account, true, 0, 0, 0, received));
            }
            assertThat(ledger.payments()).as(description).isEmpty();
        }
    }
}
