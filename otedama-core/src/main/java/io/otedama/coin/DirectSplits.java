package io.otedama.coin;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.CoinbaseClaims;
import io.otedama.accounting.CoinbaseClaims.Payment;
import io.otedama.block.BlockClaim.Payee;
import io.otedama.block.BlockListener.TrackedBlock;
import io.otedama.block.ScriptForms;
import io.otedama.chain.Address;
import io.otedama.error.AddressException;
import io.otedama.error.PoolException;
import io.otedama.internal.FutureResults;
import io.otedama.internal.LittleEndian;
import io.otedama.internal.Log;
import io.otedama.internal.RecentMap;
import io.otedama.job.CoinbaseRoom;
import io.otedama.payout.PayoutBook.DirectPayment;
import io.otedama.payout.PayoutTerms;
import io.otedama.spi.ClientClass;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.spi.SplitRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Builds the outputs of coinbases that pay miners directly, either by weight or to the miner who owns the job. Any
 * reward that a coinbase does not pay directly goes to the pool's output and is owed to the miners. Each list of
 * outputs (a split) is written durably to the journal before a job that uses it is sent. Used only on the job thread.
 *
 * <p>Without a wallet, a later coinbase pays the accounts for which there was no room, out of the pool's output
 * ({@link CoinbaseClaims}). With a wallet, only the wallet pays them, so the same balance is never paid by both a
 * wallet transaction and a job's coinbase.
 */
public final class DirectSplits implements CoinbaseSplitSource {
    /**
     * How long a job waits for the ledger or the journal. After that its coinbase pays the pool, and the miners are
     * credited instead.
     */
    private static final long WAIT_MS = 500;

    /**
     * The number of splits kept for block claims, enough for about 70 jobs. For a block on an older job, the split is
     * read from the journal.
     */
    private static final int RECENT_SPLITS = 512;

    private static final String TIMEOUT_MESSAGE = "timed out";

    private static final Log LOG = Log.of(DirectSplits.class);

    private final CoinContext context;
    private final DirectPayment kind;
    private final PayoutTerms terms;
    private final boolean carriesDebts;
    private final byte[] poolScript;
    private final ScriptForms scriptForms;
    private final Function<String, byte @Nullable []> namedScripts;
    private final Map<String, Optional<byte[]>> addressScripts = new HashMap<>();

    /** The scripts of {@link #claims}. A login may change an account's script, but not within one job. */
    private final Map<String, byte @Nullable []> scripts = new HashMap<>();

    private final Set<String> reportedUnpayable = new HashSet<>();
    private final Map<Integer, CoinbaseSplit> currentJobSplits = new HashMap<>();
    private final Map<Long, List<Payment>> recent = Collections.synchronizedMap(RecentMap.byAge(RECENT_SPLITS));
    private CoinbaseClaims claims = CoinbaseClaims.NONE;
    private long nextId;

    /**
     * @param namedScripts returns the script of an account that is not an address, or null
     * @param lastId the highest split id in the journal
     */
    DirectSplits(
            CoinContext context,
            DirectPayment kind,
            byte[] poolScript,
            ScriptForms scriptForms,
            Function<String, byte @Nullable []> namedScripts,
            long lastId) {
        this.context = context;
        this.kind = kind;
        this.terms = Objects.requireNonNull(context.coin().terms());
        this.carriesDebts = context.coin().wallet() == null;

        this.poolScript = poolScript;
        this.scriptForms = scriptForms;
        this.namedScripts = namedScripts;
        this.nextId = lastId + 1;
    }

    @Override
    public boolean perOwner() {
        return kind == DirectPayment.OWNER;
    }

    @Override
    public CoinbaseSplit split(long value, ClientClass clientClass, int budgetBytes) {
        long poolAmount = perOwner() ? value - terms.minersPart(value) : 0;
        if (clientClass == ClientClass.all().get(0)) {
            currentJobSplits.clear();
            scripts.clear();
            claims = queryClaims(value, poolAmount).withScript(this::payableScript);
        }
        CoinbaseRoom room = new CoinbaseRoom(budgetBytes);
        if (perOwner() && !room.take(poolScript)) {
            // The finder must not get the pool's part too, so the pool takes the whole reward and owes the finder.
            return poolAmount > 0
                    ? new CoinbaseSplit(POOL_SPLIT, List.of(new Output(poolScript, value)))
                    : currentJobSplits.computeIfAbsent(0, n -> split(n, value, poolAmount));
        }
        int count = claims.countFitting(room, address -> Objects.requireNonNull(script(address)));
        return currentJobSplits.computeIfAbsent(count, n -> split(n, value, poolAmount));
    }

    private CoinbaseClaims queryClaims(long value, long poolAmount) {
        // A restore could not tell which balances the coinbases of a long outage have paid.
        boolean paysDebts = carriesDebts && context.gate().journal().backup().isCurrent();
        if (perOwner() && (poolAmount == 0 || !paysDebts)) {
            return CoinbaseClaims.NONE;
        }
        try {
            Function<Accounting, CoinbaseClaims> query = perOwner()
                    ? CoinbaseClaims::debts
                    : accounting -> CoinbaseClaims.byWeight(accounting, terms.minersPart(value), paysDebts);
            return FutureResults.await(context.gate().query(query), WAIT_MS, TIMEOUT_MESSAGE);
        } catch (PoolException e) {
            LOG.warn(
                    "Could not compute the coinbase split, so this job pays only the pool and miners are credited"
                            + " instead: {}",
                    e.getMessage());
            return CoinbaseClaims.NONE;
        }
    }

    private byte @Nullable [] payableScript(String account) {
        byte[] script = script(account);
        if (script == null && reportedUnpayable.add(account)) {
            LOG.warn(
                    "Account {} cannot be paid in a coinbase and keeps its balance: it is not an address, and has not"
                            + " logged in with a payout script",
                    account);
        }
        return script == null || !scriptForms.isPayable(script) ? null : script;
    }

    private byte @Nullable [] script(String account) {
        return scripts.computeIfAbsent(
                account,
                name -> addressScripts.computeIfAbsent(name, this::parse).orElseGet(() -> namedScripts.apply(name)));
    }

    private Optional<byte[]> parse(String address) {
        try {
            return Optional.of(Address.parse(address, context.coin().chain()).script());
        } catch (AddressException e) {
            return Optional.empty();
        }
    }

    /** @param poolAmount the pool's part of the value if the job's owner gets the rest */
    private CoinbaseSplit split(int count, long value, long poolAmount) {
        List<Payment> payments = claims.pay(count, perOwner() ? poolAmount : value);
        if (!payments.isEmpty()) {
            long id = nextId++;
            if (tryJournal(id, payments, value)) {
                recent.put(id, payments);
                return new CoinbaseSplit(id, outputs(payments, poolAmount));
            }
        }
        return new CoinbaseSplit(perOwner() ? OWNER_SPLIT : POOL_SPLIT, outputs(List.of(), poolAmount));
    }

    private List<Output> outputs(List<Payment> payments, long poolAmount) {
        List<Output> outputs = new ArrayList<>();
        long remaining = payments.stream().mapToLong(Payment::amount).reduce(poolAmount, Math::subtractExact);
        if (remaining > 0) {
            outputs.add(new Output(poolScript, remaining));
        }
        for (Payment payment : payments) {
            outputs.add(new Output(Objects.requireNonNull(script(payment.address())), payment.amount()));
        }
        return outputs;
    }

    /**
     * Returns the payees of a block's coinbase, including its finder; empty if the split is no longer cached.
     * Thread-safe.
     */
    List<Payee> payees(TrackedBlock block, String finder) {
        List<Payment> payments = block.splitId() == OWNER_SPLIT ? List.of() : recent.get(block.splitId());
        if (payments == null) {
            return List.of();
        }
        List<Payee> payees = new ArrayList<>();
        payments.forEach(payment -> payees.add(new Payee(payment.address(), payment.share(), payment.carried())));
        if (perOwner()) {
            payees.add(new Payee(finder, terms.minersPart(block.coinbaseValue()), 0));
        }
        return payees;
    }

    static SplitRecord record(
            long epochMillis, long id, long computedAt, long value, boolean isRestToOwner, List<Payment> payments) {
        return new SplitRecord()
                .encode(
                        LittleEndian.bytes(SplitRecord.bytes(payments.size())),
                        epochMillis,
                        id,
                        computedAt,
                        value,
                        isRestToOwner ? SplitRecord.FLAG_REST_TO_OWNER : 0,
                        payments.stream().mapToInt(Payment::account).toArray(),
                        payments.stream().mapToLong(Payment::amount).toArray(),
                        payments.stream().mapToLong(Payment::carried).toArray());
    }

    /**
     * Journals a split and returns whether it became durable in time. If it were lost and its job solved a block, the
     * coinbase's payments would be owed again. A split that becomes durable later, or that no block uses, is harmless.
     */
    private boolean tryJournal(long id, List<Payment> payments, long value) {
        SplitRecord record =
                record(context.clock().epochMillis(), id, claims.computedAt(), value, perOwner(), payments);
        try {
            FutureResults.await(context.gate().publish(record), WAIT_MS, TIMEOUT_MESSAGE);
            return true;
        } catch (PoolException e) {
            LOG.warn(
                    "Could not journal the coinbase split, so this job pays only the pool and miners are credited"
                            + " instead: {}",
                    e.getMessage());
            return false;
        }
    }
}
