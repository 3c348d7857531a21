package io.otedama.accounting;

import io.otedama.account.Account;
import io.otedama.account.RegisteredAccount;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.chain.Work;
import io.otedama.ledger.Bucket;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.AccountRecord;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.JobRecord;
import io.otedama.spi.JoinRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.PaymentIntentRecord.Input;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.PaymentStatusRecord;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.SplitRecord;
import io.otedama.spi.WorkerRecord;
import io.otedama.testkit.PlainJob;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A ledger on an in-memory journal: every record is written, read back and applied, as in a pool. Not thread-safe. */
final class AccountingRig {
    private static final int WORDS = 4;
    private static final int FORMAT_OFFSET = 5;

    final InMemoryJournal journal = new InMemoryJournal();
    final Accounting accounting = new Accounting(journal);

    /** The height of subsequent blocks. */
    int height = 7;

    private final JournalCursor cursor = journal.readFrom(1);
    private final ByteBuffer bytes = ByteBuffer.allocate(64 * 1024).order(ByteOrder.LITTLE_ENDIAN);
    private final Map<String, Integer> workers = new HashMap<>();
    private long millis = 1_700_000_000_000L;
    private long jobs;
    private long starts;
    private int bits;
    private long subsidy;

    /** The job number, bits and subsidy from before the last change of bits or subsidy. */
    private long[] previousJob = {};

    AccountingRig() {
        journal.retain(1);
        start();
    }

    private AccountingRig(RecordView start) {
        journal.retain(1);
        append(start);
    }

    /** Returns a rig whose journal begins with that {@link BootRecord} format, which applies until {@link #start}. */
    static AccountingRig ofFormat(int format) {
        ByteBuffer start = ByteBuffer.allocate(128).order(ByteOrder.LITTLE_ENDIAN);
        RecordView boot = new BootRecord().encode(start, 1, 1, Hash256.ZERO, "rig");
        start.put(FORMAT_OFFSET, (byte) format);
        return new AccountingRig(boot);
    }

    /** Journals another start of the pool. */
    void start() {
        append(new BootRecord()
                .encode(bytes, millis, ++starts, Hash256.ZERO, "rig")
                .withNewestRules());
    }

    /** Returns a hash that is unique to the number. */
    static Hash256 hash(long number) {
        ByteBuffer filled = ByteBuffer.allocate(Hash256.BYTES);
        for (int i = 0; i < WORDS; i++) {
            filled.putLong(number * 31 + i);
        }
        return Hash256.ofInternal(filled.array());
    }

    void append(RecordView record) {
        millis++;
        long entries = accounting.ledger().entries();
        journal.append(record);
        cursor.next();
        accounting.apply(cursor.record());
        if (accounting.ledger().entries() != entries) { // The check is a pass over all accounts.
            accounting.ledger().checkInvariant();
        }
    }

    /** Journals a job on a new tip. */
    void job(int networkBits, long subsidyUnits) {
        if (jobs > 0 && (bits != networkBits || subsidy != subsidyUnits)) {
            previousJob = new long[] {jobs, bits, subsidy};
        }
        jobs++;
        bits = networkBits;
        subsidy = subsidyUnits;
        PlainJob job = new PlainJob(jobs, hash(-jobs), networkBits);
        append(new JobRecord().encode(bytes, millis, job, subsidyUnits, subsidyUnits, 0));
    }

    /**
     * Journals a job with transaction fees, and returns its number.
     *
     * @param tip identifies the block that the job builds on
     */
    long job(long tip, int networkBits, long subsidyUnits, long fees) {
        jobs++;
        bits = networkBits;
        subsidy = subsidyUnits;
        PlainJob job = new PlainJob(jobs, hash(Integer.MIN_VALUE - tip), networkBits);
        append(new JobRecord().encode(bytes, millis, job, subsidyUnits + fees, subsidyUnits, 0));
        return jobs;
    }

    /** Journals a share on any earlier job. */
    void shareOn(long job, int jobBits, String miner, BigInteger work) {
        ShareTarget target = new ShareTarget(Difficulty.ONE, Target.MAX, Work.of(work));
        append(new ShareRecord()
                .encode(bytes, millis, job, worker(miner), 0, new byte[Hash256.BYTES], target, jobBits));
    }

    void advance(Duration time) {
        millis += time.toMillis();
    }

    /** Journals the next version of a registered account. */
    void register(Account settings, boolean isAddress) {
        RegisteredAccount stored = accounting.customers().find(settings.name());
        Account next = settings.withVersion(stored == null ? 1 : stored.version() + 1);
        append(AccountRecord.of(millis, new RegisteredAccount(next, isAddress, Map.of(), "")));
    }

    /** Journals a named account with its own fee. */
    void fee(String name, int basisPoints) {
        register(Account.named(name).withFee(basisPoints), false);
    }

    /** Journals payout terms as did the older versions that discarded unpaid work. */
    void terms(String text) {
        PayoutTerms terms = PayoutTerms.parse(text);
        append(new ConfigRecord()
                .encode(
                        bytes,
                        millis,
                        terms.scheme(),
                        terms.parameterText(),
                        terms.feeBasisPoints(),
                        terms.donationBasisPoints(),
                        terms.donationAccount()));
    }

    /**
     * Journals payout terms as a start does.
     *
     * @param text the terms; if empty, the pool keeps all rewards from now on
     */
    void changeTerms(String text) {
        changeTerms(text, ConfigRecord.Handover.STANDARD);
    }

    void changeTerms(String text, ConfigRecord.Handover handover) {
        PayoutTerms terms = text.isEmpty() ? new PayoutTerms("", Map.of(), 0, 0, "") : PayoutTerms.parse(text);
        append(new ConfigRecord()
                .encodeKeeping(
                        bytes,
                        millis,
                        terms.scheme(),
                        terms.parameterText(),
                        terms.feeBasisPoints(),
                        terms.donationBasisPoints(),
                        terms.donationAccount())
                .withHandover(handover));
    }

    /** Merges two accounts into one. */
    void join(String from, String to) {
        append(new JoinRecord().encode(bytes, millis, from, to, "test"));
    }

    /** Returns the ID of the worker with that name, whose account has the same name. */
    int worker(String name) {
        Integer id = workers.get(name);
        if (id == null) {
            id = 10 + workers.size();
            workers.put(name, id);
            append(new WorkerRecord().encode(bytes, millis, id, name + ".rig", name));
        }
        return id;
    }

    void share(String miner, BigInteger work) {
        share(miner, work, 0, Hash256.ZERO);
    }

    void share(String miner, long work) {
        share(miner, BigInteger.valueOf(work));
    }

    /** Journals a share on a job from before the last change of difficulty or subsidy, if there was one. */
    LateShare lateShare(String miner, BigInteger work) {
        if (previousJob.length == 0) {
            share(miner, work);
            return new LateShare(bits, subsidy);
        }
        long newestJob = jobs;
        int newestBits = bits;
        jobs = previousJob[0];
        bits = (int) previousJob[1];
        share(miner, work);
        jobs = newestJob;
        bits = newestBits;
        return new LateShare((int) previousJob[1], previousJob[2]);
    }

    /** The compact target and the subsidy, in base units, of a late share's job. */
    record LateShare(int bits, long subsidy) {}

    /** Journals a share that is a block. */
    void blockShare(String miner, BigInteger work, Hash256 hash) {
        share(miner, work, ShareRecord.FLAG_BLOCK, hash);
    }

    private void share(String miner, BigInteger work, int flags, Hash256 hash) {
        int worker = worker(miner);
        ShareTarget target = new ShareTarget(Difficulty.ONE, Target.MAX, Work.of(work));
        append(new ShareRecord().encode(bytes, millis, jobs, worker, flags, hash.toBytes(), target, bits));
    }

    void block(Status status, Hash256 hash, String finder, long value) {
        block(status, hash, finder, value, 0);
    }

    void block(Status status, Hash256 hash, String finder, long value, long splitId) {
        append(new BlockRecord().encode(bytes, millis, status, height, hash, jobs, worker(finder), 0, value, splitId));
    }

    /** Journals a coinbase that pays accounts directly. */
    void split(long id, long value, Map<String, Long> amounts) {
        split(id, value, 0, amounts, Map.of());
    }

    /**
     * Journals a coinbase that also pays debts.
     *
     * @param shares each account's part of the block
     * @param carried each account's debt
     */
    void split(long id, long value, int flags, Map<String, Long> shares, Map<String, Long> carried) {
        TreeMap<String, Long> amounts = new TreeMap<>(shares);
        carried.forEach((account, amount) -> amounts.merge(account, amount, Long::sum));
        int[] accounts = amounts.keySet().stream().mapToInt(this::account).toArray();
        long[] parts = amounts.values().stream().mapToLong(Long::longValue).toArray();
        long[] debts = amounts.keySet().stream()
                .mapToLong(account -> carried.getOrDefault(account, 0L))
                .toArray();
        append(new SplitRecord()
                .encode(bytes, millis, id, accounting.lastSequence(), value, flags, accounts, parts, debts));
    }

    void correct(long amount, String from, String to) {
        append(new CorrectionRecord().encode(bytes, millis, amount, from, to, "test"));
    }

    void intent(long id, Hash256 txid, long fee, List<Input> inputs, List<Output> outputs) {
        append(new PaymentIntentRecord().encode(bytes, millis, id, txid, fee, inputs, outputs, new byte[] {1, 2, 3}));
    }

    void payment(long id, PaymentStatusRecord.Status status, Hash256 txid) {
        append(new PaymentStatusRecord().encode(bytes, millis, id, status, 6, txid));
    }

    int account(String name) {
        return accounting.accounts().find(name);
    }

    long balance(String name, Bucket bucket) {
        int account = account(name);
        return account < 0 ? 0 : accounting.ledger().balance(account, bucket);
    }

    /** Returns every non-zero balance, keyed by {@code name BUCKET}. */
    Map<String, Long> balances() {
        TreeMap<String, Long> all = new TreeMap<>();
        for (String name : accounting.accounts().names()) {
            for (Bucket bucket : Bucket.values()) {
                if (balance(name, bucket) != 0) {
                    all.put(name + " " + bucket, balance(name, bucket));
                }
            }
        }
        return all;
    }

    /** Returns a new ledger restored from a state and the rest of the journal, as after a restart. */
    Accounting restored(byte[] state) {
        Accounting copy = new Accounting(journal);
        copy.restore(state);
        try (JournalCursor rest = journal.readFrom(copy.lastSequence() + 1)) {
            while (rest.next()) {
                copy.apply(rest.record());
            }
        }
        return copy;
    }

    /** Returns a new ledger replayed from the whole journal. */
    Accounting replayed() {
        Accounting copy = new Accounting(journal);
        try (JournalCursor all = journal.readFrom(1)) {
            while (all.next()) {
                copy.apply(all.record());
            }
        }
        return copy;
    }
}
