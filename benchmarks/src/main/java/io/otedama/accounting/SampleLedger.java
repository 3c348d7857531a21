package io.otedama.accounting;

import io.otedama.account.Account;
import io.otedama.bench.jmh.SampleAccounts;
import io.otedama.bench.jmh.SampleWork;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.chain.Work;
import io.otedama.job.Job;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.JobRecord;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerRecord;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * A ledger with one account per miner on an in-memory journal, as a fixture for the accounting suites. Not thread-safe.
 */
public final class SampleLedger implements AutoCloseable {
    private static final int RECORD_BYTES = 512;
    private static final int JOURNAL_CHUNKS = 64;
    private static final int FIRST_WORKER = 1;
    private static final int OWN_FEE_BASIS_POINTS = 350;

    /**
     * The number of shares between updates of the journal's retention point, which a real pool updates with every new
     * job.
     */
    private static final int SHARES_PER_RETENTION = 5_000;

    private final int bits;
    private final InMemoryJournal journal = new InMemoryJournal(JOURNAL_CHUNKS);
    private final Accounting accounting = new Accounting(journal);
    private final ShareRecord[] shares;
    private int next;
    private int sharesSinceRetain;

    /**
     * Creates the ledger.
     *
     * @param bits the network target in compact form; it determines how many shares fill a payout window
     * @param terms the payout scheme and its parameters, as in the {@code payout} setting
     */
    public SampleLedger(int miners, int bits, String terms) {
        this(miners, bits, terms, false);
    }

    /** @param isRegistered whether each miner is a customer account with its own fee and a payout address */
    SampleLedger(int miners, int bits, String terms, boolean isRegistered) {
        this.bits = bits;
        shares = new ShareRecord[miners];
        append(new BootRecord()
                .encode(bytes(), 1, 1, Network.BITCOIN_REGTEST.genesis(), "benchmark")
                .withNewestRules());
        for (int i = 0; i < miners; i++) {
            String name = "account" + i;
            if (isRegistered) {
                Account account = SampleAccounts.account(name, SampleAccounts.address(i));
                append(SampleAccounts.record(account.withFee(OWN_FEE_BASIS_POINTS)));
            }
            append(WorkerRecord.of(1, FIRST_WORKER + i, name + ".rig", name, isRegistered));
            shares[i] = share(FIRST_WORKER + i, 0, Hash256.ZERO);
        }
        PayoutTerms parsed = PayoutTerms.parse(terms);
        append(new ConfigRecord()
                .encode(bytes(), 1, parsed.scheme(), parsed.parameterText(), parsed.feeBasisPoints(), 0, ""));
        Job job = SampleWork.job(1, 1, bits);
        append(new JobRecord().encode(bytes(), 1, job, SampleWork.COINBASE_VALUE, SampleWork.COINBASE_VALUE, 0));
        accounting.startReadingAhead(task -> {
            Thread thread = new Thread(task, "tail");
            thread.setDaemon(true);
            return thread;
        });
    }

    private static ByteBuffer bytes() {
        return ByteBuffer.allocate(RECORD_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    }

    private ShareRecord share(int worker, int flags, Hash256 hash) {
        ShareTarget target = new ShareTarget(Difficulty.ONE, Target.MAX, new Work(0, 1));
        return new ShareRecord().encode(bytes(), 1, 1, worker, flags, hash.toBytes(), target, bits);
    }

    private void append(RecordView record) {
        record.assignSequence(journal.append(record));
        accounting.apply(record);
    }

    /** Credits one share to the next miner in turn, and returns its journal sequence number. */
    public long share() {
        append(shares[next]);
        next = next + 1 == shares.length ? 0 : next + 1;
        if (++sharesSinceRetain == SHARES_PER_RETENTION) {
            sharesSinceRetain = 0;
            journal.retain(accounting.retainFrom());
        }
        return accounting.lastSequence();
    }

    /** Records a block from found to mature. Each block needs its own hash. */
    public void block(Hash256 hash) {
        append(share(FIRST_WORKER, ShareRecord.FLAG_BLOCK, hash));
        status(Status.IN_CHAIN, hash);
        status(Status.MATURE, hash);
    }

    private void status(Status status, Hash256 hash) {
        append(new BlockRecord()
                .encode(bytes(), 1, status, 900_000, hash, 1, FIRST_WORKER, 0, SampleWork.COINBASE_VALUE, 0));
    }

    @Override
    public void close() {
        accounting.stopReadingAhead();
        accounting.close();
    }
}
