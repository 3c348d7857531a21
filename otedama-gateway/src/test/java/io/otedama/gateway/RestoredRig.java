package io.otedama.gateway;

import static org.awaitility.Awaitility.await;

import io.otedama.Reconciliation.Edits;
import io.otedama.Treasury;
import io.otedama.account.Account;
import io.otedama.account.Payout;
import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.gateway.view.PoolSource;
import io.otedama.internal.LittleEndian;
import io.otedama.payment.PaymentPolicy;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.ReconciliationRecord;
import io.otedama.spi.WalletListingRecord;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FakeWallet;
import io.otedama.testkit.InMemoryQueryStore;
import io.otedama.testkit.VirtualClock;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A pool on a restored ledger that owes Alice 1 BTC, the customers carol and dave 0.5 BTC each, and further miners 0.001 BTC
 * each. It lacks a reward of 0.5 BTC, a payment of 1.5 BTC to Alice, and one of 0.6 BTC to the address that the customers share.
 */
final class RestoredRig implements AutoCloseable {
    static final String SHARED_ADDRESS = RigPool.BOB;

    private static final long BACKUP_MILLIS = 1_700_000_000_000L;
    private static final int RESTORE_HEIGHT = 100;

    final RigPool pool;
    final GatewayRig gateway;
    final Hash256 paymentToAlice;
    private final FakeWallet wallet = new FakeWallet();

    RestoredRig(int furtherMiners) {
        this(furtherMiners, false);
    }

    /** The wallet also has a transaction to a stranger that is still in the mempool, for which the sheet waits. */
    static RestoredRig withUnconfirmedWithdrawal() {
        return new RestoredRig(0, true);
    }

    private RestoredRig(int furtherMiners, boolean hasUnconfirmedWithdrawal) {
        InMemoryJournal journal = new InMemoryJournal();
        journal.retain(1);
        RigPool original =
                RigPool.withWallet(builder -> builder.journal(journal).clock(new VirtualClock(BACKUP_MILLIS / 1_000)));
        for (String customer : List.of("carol", "dave")) {
            original.pool
                    .accounts()
                    .put(Account.named(customer).withPayout("BTC", Payout.to(SHARED_ADDRESS)))
                    .join();
        }
        original.pool.close();

        InMemoryJournal restored = copyOf(journal);
        credit(restored, RigPool.ALICE, 100_000_000);
        credit(restored, "carol", 50_000_000);
        credit(restored, "dave", 50_000_000);
        credit(restored, "pool:fee", 100_000_000);
        IntStream.range(0, furtherMiners).forEach(i -> credit(restored, miner(i), 100_000));
        restored.append(PaymentNoteRecord.restored(System.currentTimeMillis()));
        restored.append(FundsRecord.restoreOpened(System.currentTimeMillis(), BACKUP_MILLIS));
        restored.append(FundsRecord.rewardRecovered(1, Hash256.ofDisplay("2e".repeat(32)), 0, 50_000_000));
        restored.append(ReconciliationRecord.boundary(System.currentTimeMillis(), RESTORE_HEIGHT));
        restored.flush();

        wallet.now = () -> BACKUP_MILLIS + Duration.ofDays(1).toMillis();
        wallet.fund(140_000_000 + furtherMiners * 100_000L);
        paymentToAlice = send(RigPool.ALICE, 150_000_000);
        send(SHARED_ADDRESS, 60_000_000);
        wallet.reportsHeights = true;
        wallet.mine(1);
        if (hasUnconfirmedWithdrawal) {
            // The run that opened the restore has seen it. Otherwise the sheet would ask whether it was made since.
            Hash256 withdrawal = send(FakeAddresses.of(7), 1_000_000);
            restored.append(
                    WalletListingRecord.sighting(System.currentTimeMillis(), RESTORE_HEIGHT, withdrawal, false));
            restored.flush();
        }
        PaymentPolicy policy = PaymentPolicy.defaults().withSchedule(PaymentPolicy.ON_REQUEST, Duration.ofSeconds(1));
        pool = new RigPool(
                false,
                builder -> builder.journal(restored)
                        .store(new InMemoryQueryStore())
                        .payments(wallet, policy));
        await().until(
                        () -> treasury()
                                .reconciliation(Edits.NONE)
                                .orElseThrow()
                                .waitsFor(),
                        waits -> waits.isEmpty() != hasUnconfirmedWithdrawal);
        gateway = new GatewayRig(pool, builder -> builder.pool(PoolSource.of(pool.pool)));
    }

    static String miner(int index) {
        return FakeAddresses.of(100 + index);
    }

    private static InMemoryJournal copyOf(InMemoryJournal journal) {
        InMemoryJournal copy = new InMemoryJournal();
        copy.retain(1);
        try (JournalCursor cursor = journal.readFrom(1)) {
            while (cursor.next()) {
                copy.append(cursor.record());
            }
        }
        return copy;
    }

    private static void credit(InMemoryJournal journal, String account, long amount) {
        journal.append(new CorrectionRecord()
                .encode(LittleEndian.bytes(1_024), BACKUP_MILLIS, amount, "chain", account, "earned"));
    }

    Hash256 send(String address, long amount) {
        return wallet.payLessFee(
                new PaymentOutput(
                        Address.parse(address, Network.BITCOIN_REGTEST).script(), amount),
                0);
    }

    /** Adds a confirmed payment of the lost period, of which the wallet knows only the amount, and holds the payouts. */
    void revealPaymentWithoutPayees(long amount) {
        synchronized (wallet) {
            Hash256 txid = send(miner(0), amount);
            wallet.payeesUnknown.add(txid);
            wallet.amountsSent.put(txid, amount);
            wallet.mine(1);
        }
        pool.pool.payouts().orElseThrow().runNow().join();
    }

    Treasury treasury() {
        return pool.pool.coins().get(0).treasury();
    }

    @Override
    public void close() {
        gateway.close();
        pool.pool.close();
    }
}
