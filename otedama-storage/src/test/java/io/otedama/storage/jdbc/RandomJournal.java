package io.otedama.storage.jdbc;

import io.otedama.OfflineLedger;
import io.otedama.account.Account;
import io.otedama.account.RegisteredAccount;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.AccountRecord;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.JobRecord;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.PaymentStatusRecord;
import io.otedama.spi.SettlementRecord;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.SplitRecord;
import io.otedama.spi.TransferRecord;
import io.otedama.spi.WorkerRecord;
import io.otedama.testkit.PlainJob;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * Generates a random journal of a small pool: miners, shares, blocks that are confirmed or orphaned, payments and
 * corrections.
 */
public final class RandomJournal {
    static final int MINERS = 6;

    /** With customers, the miners from this one on are addresses, and those before it are registered names. */
    static final int FIRST_ADDRESS = 3;

    private static final int FIRST_MINER = 4;
    private static final long BLOCK_VALUE = 312_500_007;
    private static final int BITS = 0x1b0404cb;

    public final InMemoryJournal journal = new InMemoryJournal();
    final List<Hash256> blocks = new ArrayList<>();
    private final Random random;
    private final ByteBuffer bytes = ByteBuffer.allocate(4_096).order(ByteOrder.LITTLE_ENDIAN);
    private final List<Long> openPayments = new ArrayList<>();
    private final List<Hash256> txids = new ArrayList<>();
    private long millis = 1_700_000_000_000L;
    private long lastPayment;
    private long lastSplit;
    private boolean hasCustomers;
    private long settled;

    RandomJournal(long seed, String terms) {
        random = new Random(seed);
        journal.append(new BootRecord().encode(bytes, millis, 1, randomHash(), "pool" + seed));
        PayoutTerms t = PayoutTerms.parse(terms);
        journal.append(new ConfigRecord()
                .encode(bytes, millis, t.scheme(), t.parameterText(), t.feeBasisPoints(), 0, t.donationAccount()));
        for (int i = 0; i < MINERS; i++) {
            journal.append(new WorkerRecord().encode(bytes, millis, i + 1, account(i) + ".rig", account(i)));
        }
    }

    /**
     * Returns a journal with three named accounts: miner 0 splits 90:10 between miners 3 and 4, miner 1 shares the address
     * of miner 3, and miner 2 is settled by the application.
     */
    public static RandomJournal withCustomers(long seed, String terms) {
        RandomJournal pool = new RandomJournal(seed, terms);
        pool.hasCustomers = true;
        pool.journal.append(new BootRecord()
                .encode(pool.bytes, pool.millis, 2, Hash256.ZERO, "pool")
                .withNewestRules());
        for (int i = 0; i < FIRST_ADDRESS; i++) {
            Account settings = Account.named(account(i)).withVersion(1);
            pool.journal.append(
                    AccountRecord.of(pool.millis, new RegisteredAccount(settings, false, Map.of(), "hash" + i)));
        }
        return pool;
    }

    static String account(int miner) {
        return "miner" + miner;
    }

    private Hash256 randomHash() {
        byte[] hash = new byte[Hash256.BYTES];
        random.nextBytes(hash);
        return Hash256.ofInternal(hash);
    }

    /** Appends a job on a new tip, which is when per-share schemes credit shares. */
    public void appendJob(long number) {
        journal.append(new JobRecord()
                .encode(bytes, millis, new PlainJob(number, randomHash(), BITS), BLOCK_VALUE, BLOCK_VALUE, 0));
    }

    public void advanceClock(Duration length) {
        millis += length.toMillis();
    }

    public void grow(int steps) {
        for (int i = 0; i < steps; i++) {
            millis += random.nextInt(20_000);
            int roll = random.nextInt(100);
            if (roll < 80) {
                appendShare(randomHash(), 0);
            } else if (roll < 85) {
                findBlock();
            } else if (roll < 94) {
                changeBlock();
            } else if (roll < 96) {
                pay();
            } else if (roll < 99) {
                changePayment();
            } else {
                appendCorrection();
            }
        }
    }

    private void appendShare(Hash256 hash, int flags) {
        ShareTarget target = ShareTarget.of(Difficulty.of(1 + random.nextInt(1_000)), 1);
        journal.append(new ShareRecord()
                .encode(bytes, millis, 1, 1 + random.nextInt(MINERS), flags, hash.toBytes(), target, BITS));
    }

    private void findBlock() {
        Hash256 hash = randomHash();
        long split = 0;
        if (random.nextBoolean() && !hasCustomers) { // Coinbases never pay names.
            split = ++lastSplit;
            int[] accounts = {FIRST_MINER + random.nextInt(MINERS)};
            long[] amounts = {1_000_000};
            // The carried amount is random, whether or not that much is owed.
            long[] carried = {random.nextInt(1_000_001)};
            journal.append(
                    new SplitRecord().encode(bytes, millis, split, 1, BLOCK_VALUE, 0, accounts, amounts, carried));
        }
        appendShare(hash, ShareRecord.FLAG_BLOCK);
        blocks.add(hash);
        appendBlock(hash, Status.FOUND, split);
    }

    private void changeBlock() {
        if (!blocks.isEmpty()) {
            Status[] next = {Status.IN_CHAIN, Status.IN_CHAIN, Status.MATURE, Status.ORPHANED};
            appendBlock(blocks.get(random.nextInt(blocks.size())), next[random.nextInt(next.length)], 0);
        }
    }

    private void appendBlock(Hash256 hash, Status status, long split) {
        int height = 100 + blocks.indexOf(hash);
        journal.append(new BlockRecord().encode(bytes, millis, status, height, hash, 1, 1, 1, BLOCK_VALUE, split));
    }

    private void transferAndSettle() {
        OfflineLedger ledger = OfflineLedger.replay(journal, sequence -> {});
        long split = ledger.balance(account(0)).orElseThrow().payable();
        if (split >= 10) {
            Map<String, Long> parts = new TreeMap<>(Map.of(account(3), split - split / 10, account(4), split / 10));
            journal.append(TransferRecord.of(millis, account(0), 1, parts));
            if (random.nextInt(4) == 0) {
                journal.append(new CorrectionRecord()
                        .encode(bytes, millis, split / 10, account(4), account(0), "wrong address of " + account(0))
                        .asReturn());
            }
        }
        long whole = ledger.balance(account(1)).orElseThrow().payable();
        if (whole > 0) { // The ledger rejects the transfers that name version 0.
            journal.append(
                    TransferRecord.of(millis, account(1), Math.min(1, random.nextInt(4)), Map.of(account(3), whole)));
        }
        settled += ledger.balance(account(2)).orElseThrow().payable() / 2;
        journal.append(SettlementRecord.of(millis, account(2), 1, settled));
    }

    private void pay() {
        if (hasCustomers) {
            transferAndSettle();
        }
        List<PaymentIntentRecord.Output> outputs = new ArrayList<>();
        OfflineLedger ledger = OfflineLedger.replay(journal, sequence -> {});
        for (int i = hasCustomers ? FIRST_ADDRESS : 0; i < MINERS; i++) {
            long payable = ledger.balance(account(i)).orElseThrow().payable();
            if (payable > 10_000) {
                outputs.add(new PaymentIntentRecord.Output(FIRST_MINER + i, payable, payable - 50));
            }
        }
        if (!outputs.isEmpty()) {
            openPayments.add(++lastPayment);
            txids.add(randomHash());
            List<PaymentIntentRecord.Input> inputs = List.of(new PaymentIntentRecord.Input(randomHash(), 0));
            journal.append(new PaymentIntentRecord()
                    .encode(bytes, millis, lastPayment, lastTxid(), 300, inputs, outputs, new byte[] {1, 2, 3}));
        }
    }

    private Hash256 lastTxid() {
        return txids.get(txids.size() - 1);
    }

    private void changePayment() {
        if (!openPayments.isEmpty()) {
            int index = random.nextInt(openPayments.size());
            PaymentStatusRecord.Status[] all = PaymentStatusRecord.Status.values();
            PaymentStatusRecord.Status status = all[random.nextInt(all.length)];
            long id = openPayments.get(index);
            journal.append(
                    new PaymentStatusRecord().encode(bytes, millis, id, status, 1, txids.get(Math.toIntExact(id - 1))));
            if (status == PaymentStatusRecord.Status.CONFIRMED || status == PaymentStatusRecord.Status.CANCELLED) {
                openPayments.remove(index);
            }
        }
    }

    private void appendCorrection() {
        journal.append(new CorrectionRecord().encode(bytes, millis, 17, "pool:fee", account(0), "for the test"));
    }
}
