package io.otedama.accounting;

import io.otedama.chain.Hash256;
import io.otedama.ledger.Bucket;
import io.otedama.payout.PayoutBook;
import io.otedama.payout.PayoutScheme;
import io.otedama.payout.PayoutSchemes;
import io.otedama.payout.SchemeContext;
import io.otedama.payout.SchemeParameters;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.FundsRecord;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The pool's own ledger on an in-memory journal, for testing a payout scheme together with the pool's fee, accounts' own
 * fees and the reserve. Amounts are in base units. Not thread-safe.
 */
public final class SchemeLedger implements AutoCloseable {
    /** The name of the reserve's account. */
    public static final String RESERVE = "pool:reserve";

    private static final AtomicLong ALIASES = new AtomicLong();

    private final AccountingRig rig = new AccountingRig();
    private final PayoutSchemes.Registration registration;
    private long tips;
    private long blocks;
    private long blockValue;

    /** @param terms the {@code payout} setting, such as {@code pps:fee=2%} */
    public SchemeLedger(String terms) {
        this(List.of(), terms);
    }

    private SchemeLedger(List<PayoutScheme> schemes, String terms) {
        registration = PayoutSchemes.register(schemes);
        try {
            rig.changeTerms(terms);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Returns a ledger under a scheme that need not be installed as a plug-in. */
    public static SchemeLedger of(PayoutScheme scheme, Map<String, String> parameters, int feeBasisPoints) {
        Alias alias = new Alias("under-test-" + ALIASES.incrementAndGet(), scheme, parameters);
        return new SchemeLedger(List.of(alias), alias.name() + ":fee=" + feeBasisPoints);
    }

    /** Names are shared by the whole JVM, and the scheme's own may be taken. */
    private record Alias(String name, PayoutScheme scheme, Map<String, String> parameters) implements PayoutScheme {
        @Override
        public PayoutBook open(SchemeParameters none, SchemeContext context) {
            return scheme.open(new SchemeParameters(scheme.name(), parameters), context);
        }
    }

    /** Changes the {@code payout} setting, as a restart does. */
    public void payout(String terms) {
        rig.changeTerms(terms);
    }

    /** Adds an amount to the reserve. */
    public void deposit(long amount) {
        rig.append(FundsRecord.deposit(1, RESERVE, amount, "test", "deposit-" + rig.accounting.lastSequence()));
    }

    /** Gives an account its own fee. */
    public void ownFee(String account, int basisPoints) {
        rig.fee(account, basisPoints);
    }

    /** Moves to a new tip, with a job that later shares are for. */
    public void job(int networkBits, long subsidy, long fees) {
        rig.job(++tips, networkBits, subsidy, fees);
        blockValue = subsidy + fees;
    }

    public void pass(Duration time) {
        rig.advance(time);
    }

    public void share(String account, BigInteger work) {
        rig.share(account, work);
    }

    /** Submits a share that solves a block. The block enters the chain and stays immature. */
    public void block(String account, BigInteger work) {
        Hash256 hash = AccountingRig.hash(++blocks);
        rig.blockShare(account, work, hash);
        rig.block(Status.IN_CHAIN, hash, account, blockValue);
    }

    /** Returns what an account has received from blocks. */
    public long immature(String account) {
        return rig.balance(account, Bucket.IMMATURE);
    }

    /** Returns what an account has received from the reserve. For the reserve, it is the deposits minus those credits. */
    public long payable(String account) {
        return rig.balance(account, Bucket.PAYABLE);
    }

    /** Returns the sum of {@link #immature} and {@link #payable}. */
    public long balance(String account) {
        return immature(account) + payable(account);
    }

    public PayoutBook book() {
        return Objects.requireNonNull(rig.accounting.book());
    }

    @Override
    public void close() {
        rig.accounting.close();
        registration.close();
    }
}
