package io.otedama.pool.growth;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.chain.Work;
import io.otedama.ledger.AccountTable;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.JobRecord;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.PaymentStatusRecord;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerRecord;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.PlainJob;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Writes the last few days of a pool with thousands of accounts. Every ten minutes there is one share per account and
 * one block. A block matures three blocks later, and then every fourth account is paid.
 */
final class LargeJournal {
    /** Corresponds to a network work of 2^30. */
    static final int BITS = 0x1d03fffc;

    static final String TERMS = "pplns:window=0.01,fee=100";

    /** The total work of a window, in which each account has two shares. */
    private static final long WINDOW_WORK = 10_740_000;

    private static final long VALUE = 5_000_000_000L;
    private static final int MATURITY = 3;
    private static final int PAYMENT_STRIDE = 4;
    private static final int BATCH = 512;
    private static final int FEE = 50;

    private final ShareJournal journal;
    private final int accounts;
    private final Work work;
    private final Random random = new Random(1);
    private final ByteBuffer bytes = ByteBuffer.allocate(RecordView.MAX_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private final List<Hash256> blocks = new ArrayList<>();
    private long millis;
    private int unflushed;

    LargeJournal(ShareJournal journal, int accounts) {
        this.journal = journal;
        this.accounts = accounts;
        this.work = Work.of(BigInteger.valueOf(WINDOW_WORK / (2L * accounts)));
    }

    /** Writes {@code count} blocks, timed so that the history ends now. */
    void write(int count) {
        long intervalMillis = Duration.ofMinutes(10).toMillis();
        millis = System.currentTimeMillis() - count * intervalMillis;
        append(new BootRecord()
                .encode(bytes, millis, 1, Network.BITCOIN_REGTEST.genesis(), "otedama")
                .withNewestRules());
        PayoutTerms terms = PayoutTerms.parse(TERMS);
        append(new ConfigRecord()
                .encode(bytes, millis, terms.scheme(), terms.parameterText(), terms.feeBasisPoints(), 0, ""));
        for (int worker = 1; worker <= accounts; worker++) {
            String address = FakeAddresses.of(worker);
            append(new WorkerRecord().encode(bytes, millis, worker, address + ".rig", address));
        }
        long startMillis = millis;
        for (int block = 0; block < count; block++) {
            millis = startMillis + block * intervalMillis;
            append(new JobRecord().encode(bytes, millis, new PlainJob(block + 1, randomHash(), BITS), VALUE, VALUE, 0));
            for (int worker = 1; worker <= accounts; worker++) {
                millis = startMillis + block * intervalMillis + worker * intervalMillis / accounts;
                appendShare(worker, 0, randomHash(), block + 1);
            }
            blocks.add(randomHash());
            appendShare(1 + random.nextInt(accounts), ShareRecord.FLAG_BLOCK, blocks.get(block), block + 1);
            appendBlock(block, Status.FOUND);
            appendBlock(block, Status.IN_CHAIN);
            if (block >= MATURITY) {
                appendBlock(block - MATURITY, Status.MATURE);
            }
            if (block > 2 * PAYMENT_STRIDE) {
                appendPayment(block);
            }
        }
        for (int block = count - MATURITY; block < count; block++) {
            appendBlock(block, Status.MATURE);
        }
        journal.flush();
    }

    private void appendShare(int worker, int flags, Hash256 hash, long job) {
        ShareTarget target = new ShareTarget(Difficulty.MIN, Target.MAX, work);
        append(new ShareRecord().encode(bytes, millis, job, worker, flags, hash.toBytes(), target, BITS));
    }

    private void appendBlock(int number, Status status) {
        int depth = status == Status.MATURE ? MATURITY : 0;
        append(new BlockRecord()
                .encode(bytes, millis, status, number + 1, blocks.get(number), number + 1L, 1, depth, VALUE, 0));
    }

    private void appendPayment(int number) {
        long amount = VALUE / accounts;
        List<PaymentIntentRecord.Output> outputs = new ArrayList<>();
        for (int account = number % PAYMENT_STRIDE; account < accounts; account += PAYMENT_STRIDE) {
            outputs.add(new PaymentIntentRecord.Output(AccountTable.FIRST_MINER + account, amount, amount - FEE));
        }
        Hash256 txid = randomHash();
        List<PaymentIntentRecord.Input> inputs = List.of(new PaymentIntentRecord.Input(randomHash(), 0));
        append(new PaymentIntentRecord()
                .encode(bytes, millis, number, txid, (long) FEE * outputs.size(), inputs, outputs, new byte[] {1}));
        append(new PaymentStatusRecord().encode(bytes, millis, number, PaymentStatusRecord.Status.CONFIRMED, 6, txid));
    }

    private Hash256 randomHash() {
        byte[] hash = new byte[Hash256.BYTES];
        random.nextBytes(hash);
        return Hash256.ofInternal(hash);
    }

    private void append(RecordView record) {
        journal.append(record);
        if (++unflushed == BATCH) {
            journal.flush();
            unflushed = 0;
        }
    }
}
