package io.otedama.jmh;

import io.otedama.account.Account;
import io.otedama.account.RegisteredAccount;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.chain.Work;
import io.otedama.payout.PayoutTerms;
import io.otedama.simulator.SchemeEngine;
import io.otedama.spi.AccountRecord;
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
import java.util.List;
import java.util.Map;

/**
 * The pool's own ledger on an in-memory journal, for measuring what a payout scheme costs per share and per block. Each
 * share has a work of one hash. Not thread-safe.
 */
public class SampleLedger implements AutoCloseable {
    private static final int RECORD_BYTES = 512;
    private static final int JOURNAL_CHUNKS = 64;
    private static final int FIRST_WORKER = 1;
    private static final int HEIGHT = 900_000;

    /**
     * The number of shares between updates of the journal's retention point, which a real pool updates with every new
     * job.
     */
    private static final int SHARES_PER_RETENTION = 5_000;

    private final int bits;
    private final InMemoryJournal journal = new InMemoryJournal(JOURNAL_CHUNKS);
    private final SchemeEngine engine = new SchemeEngine(journal);
    private final ShareRecord[] shares;
    private int next;
    private int sharesSinceRetain;

    /**
     * Creates the ledger.
     *
     * @param miners the number of miners, each with its own account
     * @param bits the network target in compact form; it determines how many shares fill a payout window
     * @param terms the payout scheme and its parameters, as in the {@code payout} setting
     */
    public SampleLedger(int miners, int bits, String terms) {
        this(miners, List.of(), bits, terms);
    }

    /** Like {@link #SampleLedger(int, int, String)}, with one miner for each of these customer accounts. */
    public SampleLedger(List<Account> customers, int bits, String terms) {
        this(customers.size(), customers, bits, terms);
    }

    private SampleLedger(int miners, List<Account> customers, int bits, String terms) {
        if (miners < 1) {
            throw new IllegalArgumentException("a sample ledger needs at least one miner, found " + miners);
        }
        boolean isRegistered = !customers.isEmpty();
        this.bits = bits;
        shares = new ShareRecord[miners];
        append(new BootRecord()
                .encode(bytes(), 1, 1, Network.BITCOIN_REGTEST.genesis(), "benchmark")
                .withNewestRules());
        for (int i = 0; i < miners; i++) {
            String name = isRegistered ? customers.get(i).name() : "account" + i;
            if (isRegistered) {
                append(AccountRecord.of(
                        1, new RegisteredAccount(customers.get(i).withVersion(1), false, Map.of(), "")));
            }
            append(WorkerRecord.of(1, FIRST_WORKER + i, name + ".rig", name, isRegistered));
            shares[i] = share(FIRST_WORKER + i, 0, Hash256.ZERO);
        }
        PayoutTerms parsed = PayoutTerms.parse(terms);
        append(new ConfigRecord()
                .encode(bytes(), 1, parsed.scheme(), parsed.parameterText(), parsed.feeBasisPoints(), 0, ""));
        append(new JobRecord()
                .encode(
                        bytes(),
                        1,
                        1,
                        SampleWork.hash(-1),
                        HEIGHT,
                        bits,
                        SampleWork.COINBASE_VALUE,
                        SampleWork.COINBASE_VALUE));
        engine.startReadingAhead(task -> {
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
        engine.apply(record);
    }

    /** Credits one share to the next miner in turn, and returns its journal sequence number. */
    public long share() {
        ShareRecord share = shares[next];
        append(share);
        next = next + 1 == shares.length ? 0 : next + 1;
        if (++sharesSinceRetain == SHARES_PER_RETENTION) {
            sharesSinceRetain = 0;
            journal.retain(engine.retainFrom());
        }
        return share.sequence();
    }

    /** Records a block from found to mature. Each block needs its own hash. */
    public void block(Hash256 hash) {
        append(share(FIRST_WORKER, ShareRecord.FLAG_BLOCK, hash));
        status(Status.IN_CHAIN, hash);
        status(Status.MATURE, hash);
    }

    private void status(Status status, Hash256 hash) {
        append(new BlockRecord()
                .encode(bytes(), 1, status, HEIGHT, hash, 1, FIRST_WORKER, 0, SampleWork.COINBASE_VALUE, 0));
    }

    /** Stops the thread that reads old shares for a payout window. */
    @Override
    public void close() {
        engine.close();
    }
}
