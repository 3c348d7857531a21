package io.otedama.contract;

import io.otedama.account.Account;
import io.otedama.account.RegisteredAccount;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.chain.Work;
import io.otedama.ledger.Bucket;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutScheme;
import io.otedama.payout.PayoutSchemes;
import io.otedama.payout.PayoutTerms;
import io.otedama.payout.SchemeContext;
import io.otedama.payout.SchemeParameters;
import io.otedama.simulator.SchemeEngine;
import io.otedama.spi.AccountRecord;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.JobRecord;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerRecord;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The pool's own ledger on an in-memory journal, for testing a payout scheme together with the pool's fee, accounts' own
 * fees and the reserve. Amounts are in base units. Not thread-safe.
 */
public class SchemeLedger implements AutoCloseable {
    /** The name of the reserve's account. */
    public static final String RESERVE = "pool:reserve";

    private static final AtomicLong ALIASES = new AtomicLong();
    private static final int HEIGHT = 7;

    private final InMemoryJournal journal = new InMemoryJournal();
    private final SchemeEngine engine = new SchemeEngine(journal);
    private final ByteBuffer bytes = ByteBuffer.allocate(64 * 1024).order(ByteOrder.LITTLE_ENDIAN);
    private final Map<String, Integer> workers = new HashMap<>();
    private final Map<String, Integer> accountVersions = new HashMap<>();
    private final PayoutSchemes.Registration registration;
    private long millis = 1_700_000_000_000L;
    private long jobs;
    private long blocks;
    private long deposits;
    private int bits;
    private long blockValue;
    private String scheme = "";

    /**
     * Opens a ledger under a built-in scheme or an installed plug-in.
     *
     * @param terms the {@code payout} setting, such as {@code pps:fee=2%}
     */
    public SchemeLedger(String terms) {
        this(List.of(), terms);
    }

    /** Opens a ledger under a scheme that need not be installed as a plug-in, in a pool with this fee. */
    public SchemeLedger(PayoutScheme scheme, Map<String, String> parameters, int feeBasisPoints) {
        this(new Alias("under-test-" + ALIASES.incrementAndGet(), scheme, parameters), feeBasisPoints);
    }

    private SchemeLedger(Alias alias, int feeBasisPoints) {
        this(List.of(alias), alias.name() + ":fee=" + feeBasisPoints);
    }

    private SchemeLedger(List<PayoutScheme> schemes, String terms) {
        registration = PayoutSchemes.register(schemes);
        try {
            journal.retain(1);
            append(new BootRecord()
                    .encode(bytes, millis, 1, Hash256.ZERO, "test")
                    .withNewestRules());
            payout(terms);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Names are shared by the whole JVM, and the scheme's own may be taken. */
    private record Alias(String name, PayoutScheme scheme, Map<String, String> parameters) implements PayoutScheme {
        @Override
        public PayoutBook open(SchemeParameters none, SchemeContext context) {
            return scheme.open(new SchemeParameters(scheme.name(), parameters), context);
        }
    }

    /** Changes the {@code payout} setting, as a restart does. An empty text removes the setting. */
    public final void payout(String terms) {
        PayoutTerms next = terms.isEmpty() ? new PayoutTerms("", Map.of(), 0, 0, "") : PayoutTerms.parse(terms);
        scheme = next.scheme();
        append(new ConfigRecord()
                .encodeKeeping(
                        bytes,
                        millis,
                        next.scheme(),
                        next.parameterText(),
                        next.feeBasisPoints(),
                        next.donationBasisPoints(),
                        next.donationAccount())
                .withHandover(engine.handover(terms.isEmpty() ? null : next)));
    }

    /** Changes the fee of a scheme that was passed as an object. */
    final void changeFee(int basisPoints) {
        payout(scheme + ":fee=" + basisPoints);
    }

    /** Adds an amount to the reserve. */
    public void deposit(long amount) {
        deposits++;
        append(FundsRecord.deposit(1, RESERVE, amount, "test", "deposit-" + deposits));
    }

    /** Gives an account its own fee. */
    public void ownFee(String account, int basisPoints) {
        Account next = Account.named(account)
                .withFee(basisPoints)
                .withVersion(accountVersions.merge(account, 1, Integer::sum));
        append(AccountRecord.of(millis, new RegisteredAccount(next, false, Map.of(), "")));
    }

    /**
     * Moves to a new tip, with a job that later shares are for.
     *
     * @see NetworkBits
     */
    public void job(int networkBits, long subsidy, long fees) {
        jobs++;
        bits = networkBits;
        blockValue = subsidy + fees;
        append(new JobRecord().encode(bytes, millis, jobs, hash(-jobs), 1, bits, blockValue, subsidy));
    }

    /** Advances the clock, or sets it back if the duration is negative. Each journal record also takes 1 ms. */
    public void pass(Duration time) {
        millis += time.toMillis();
    }

    /** Submits a share of this many expected hashes on the latest job. */
    public void share(String account, BigInteger work) {
        appendShare(account, work, 0, Hash256.ZERO);
    }

    /** Submits a share that solves a block. The block enters the chain and stays immature. */
    public void block(String account, BigInteger work) {
        Hash256 hash = hash(++blocks);
        appendShare(account, work, ShareRecord.FLAG_BLOCK, hash);
        append(new BlockRecord()
                .encode(bytes, millis, Status.IN_CHAIN, HEIGHT, hash, jobs, worker(account), 0, blockValue, 0));
    }

    /** Returns what an account has received from blocks. */
    public long immature(String account) {
        return engine.balance(account, Bucket.IMMATURE);
    }

    /** Returns what an account has received from the reserve. For the reserve, it is the deposits minus those credits. */
    public long payable(String account) {
        return engine.balance(account, Bucket.PAYABLE);
    }

    /** Returns the sum of {@link #immature} and {@link #payable}. */
    public long balance(String account) {
        return immature(account) + payable(account);
    }

    /** Returns the payout book of the scheme that is in effect. */
    public PayoutBook book() {
        return engine.book();
    }

    /** Releases the ledger and the scheme's registration. */
    @Override
    public final void close() {
        engine.close();
        registration.close();
    }

    private void appendShare(String account, BigInteger work, int flags, Hash256 hash) {
        int worker = worker(account);
        ShareTarget target = new ShareTarget(Difficulty.ONE, Target.MAX, Work.of(work));
        append(new ShareRecord().encode(bytes, millis, jobs, worker, flags, hash.toBytes(), target, bits));
    }

    /** Returns the ID of the account's only worker, which logs in on first use. */
    private int worker(String account) {
        return workers.computeIfAbsent(account, name -> {
            int id = workers.size() + 1;
            append(new WorkerRecord().encode(bytes, millis, id, name + ".rig", name));
            return id;
        });
    }

    private void append(RecordView record) {
        millis++;
        record.assignSequence(journal.append(record));
        engine.apply(record);
        if (!(record instanceof ShareRecord)) {
            engine.checkInvariant();
        }
    }

    private static Hash256 hash(long number) {
        return Hash256.ofInternal(
                ByteBuffer.allocate(Hash256.BYTES).putLong(number).array());
    }
}
