package io.otedama;

import io.otedama.account.AccountDirectory;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.FeeChange;
import io.otedama.accounting.SafetyHold;
import io.otedama.accounting.Transfers;
import io.otedama.accounting.UnpaidTransfers;
import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.coin.OfflineReplay;
import io.otedama.coin.PayoutSchemeChange;
import io.otedama.error.ConfigProblem;
import io.otedama.error.JournalException;
import io.otedama.error.PoolException;
import io.otedama.ledger.BlockBook;
import io.otedama.ledger.Bucket;
import io.otedama.ledger.HistoryGap;
import io.otedama.ledger.PaymentBook;
import io.otedama.offline.BlockStatements;
import io.otedama.payment.Payables;
import io.otedama.payment.PaymentPlanner.Owed;
import io.otedama.payout.PayoutTerms;
import io.otedama.region.JournalRole;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.PoolClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A read-only view of a pool's ledger, recomputed from its journal, for commands, audits and tests. It needs no running
 * pool. Not thread-safe.
 */
public final class OfflineLedger {
    private final Accounting accounting;

    OfflineLedger(Accounting accounting) {
        this.accounting = accounting;
        accounting.close();
    }

    /** Returns the {@linkplain io.otedama.spi.JournalBackup#location location} of the journal's continuous backup. */
    @Internal
    public String backupLocation() {
        return accounting.registry().backupStatus().location();
    }

    /** Returns whether the journal's format has the records that tie a ledger to its wallet and its backup. */
    @Internal
    public boolean tracksFunds() {
        return accounting.tracksFunds();
    }

    /**
     * Replays the whole journal and verifies the ledger checkpoints in it.
     *
     * @param progress periodically receives the current journal sequence
     * @throws JournalException if the journal is unreadable or its beginning was pruned
     * @throws IllegalStateException if a record contradicts the ledger; the message names the record and the mismatch
     */
    public static OfflineLedger replay(JournalSource journal, LongConsumer progress) {
        return new OfflineLedger(new OfflineReplay(journal, null, progress, note -> {}).wholeOrLatest());
    }

    /**
     * Replays the whole journal or, if its beginning was pruned, the part after the newest valid snapshot.
     *
     * @param notes receives notices about the starting snapshot and about unusable snapshots
     * @throws JournalException if the journal is unreadable, or no snapshot covers its pruned part
     * @throws IllegalStateException if a record contradicts the ledger; the message names the record and the mismatch
     */
    public static OfflineLedger replay(
            JournalSource journal, LedgerStore snapshots, LongConsumer progress, Consumer<String> notes) {
        return new OfflineLedger(new OfflineReplay(journal, snapshots, progress, notes).wholeOrLatest());
    }

    /**
     * Returns the current ledger by replaying only the records after the newest valid snapshot, which is fast however
     * long the journal is.
     *
     * @param notes receives notices about the starting snapshot and about unusable snapshots
     * @throws JournalException if the journal is unreadable, or no snapshot covers its pruned part
     * @throws IllegalStateException if a record contradicts the ledger
     */
    public static OfflineLedger latest(
            JournalSource journal, LedgerStore snapshots, LongConsumer progress, Consumer<String> notes) {
        return new OfflineLedger(new OfflineReplay(journal, snapshots, progress, notes).latest());
    }

    /**
     * Describes how starting the pool with another payout scheme would affect shares that are not yet paid for. Replays
     * from the newest valid snapshot.
     *
     * @param terms the new payout scheme, or null if the pool is to keep the whole reward
     * @return a sentence for the operator, without a final period; empty if nothing changes
     * @throws io.otedama.error.ConfigurationException if a pool would not start with this scheme
     * @throws JournalException when the journal cannot be read
     */
    @Internal
    public static Optional<String> changeOfTerms(
            JournalSource journal, LedgerStore snapshots, @Nullable PayoutTerms terms) {
        return changeOfTerms(journal, snapshots, terms, warning -> {});
    }

    /** Like {@link #changeOfTerms(JournalSource, LedgerStore, PayoutTerms)}, and warns if unpaid work may be lost, or gets another fee. */
    @Internal
    public static Optional<String> changeOfTerms(
            JournalSource journal,
            @Nullable LedgerStore snapshots,
            @Nullable PayoutTerms terms,
            Consumer<ConfigProblem> warnings) {
        try (Accounting accounting = new OfflineReplay(journal, snapshots).latest()) {
            return Network.ofGenesis(accounting.genesis()).flatMap(chain -> {
                PayoutSchemeChange.warning(accounting, terms, chain).ifPresent(warnings);
                PayoutSchemeChange.feeWarning(accounting, terms, chain).ifPresent(warnings);
                if (terms != null && snapshots != null && FeeChange.changesPoolFee(accounting, terms)) {
                    warnOfMergedFees(journal, snapshots, terms, warnings);
                }
                return PayoutSchemeChange.describe(accounting, terms, chain);
            });
        }
    }

    /** Merge-mined coins inherit the pool's fee. */
    private static void warnOfMergedFees(
            JournalSource journal, LedgerStore snapshots, PayoutTerms terms, Consumer<ConfigProblem> warnings) {
        for (OfflineCoin coin : OfflineCoin.all(journal, snapshots, undefinedChain -> {})) {
            try (Accounting merged = new OfflineReplay(coin.journal(journal), coin.snapshots(snapshots)).latest()) {
                coin.network(journal, snapshots)
                        .flatMap(chain -> PayoutSchemeChange.feeWarning(merged, terms, chain))
                        .ifPresent(warnings);
            }
        }
    }

    /**
     * Returns whether a payout scheme has shares that no block has paid for yet, even if that scheme has ended.
     *
     * @throws JournalException when the journal cannot be read
     */
    @Internal
    public static boolean hasUnpaidWork(JournalSource journal, LedgerStore snapshots) {
        try (Accounting accounting = new OfflineReplay(journal, snapshots).latest()) {
            return accounting.schemes().hasUnpaidWork();
        }
    }

    /**
     * Checks that a pool with these terms could start on this journal without an address of its own.
     *
     * @throws io.otedama.error.ConfigurationException if an earlier payout scheme still has unpaid work
     * @throws JournalException when the journal cannot be read
     */
    @Internal
    public static void checkWithoutAddress(JournalSource journal, LedgerStore snapshots, PayoutTerms terms) {
        try (Accounting accounting = new OfflineReplay(journal, snapshots).latest()) {
            PayoutSchemeChange.allowWithoutAddress(accounting, terms);
        }
    }

    /** Like {@link #explain(JournalSource, LedgerStore, Hash256, LongConsumer)}, without progress reports. */
    @Internal
    public static Optional<BlockStatement> explain(
            JournalSource journal, @Nullable LedgerStore snapshots, Hash256 block) {
        return explain(journal, snapshots, block, sequence -> {});
    }

    /**
     * Explains the distribution of a block's reward, as of the record that first reported the block in the best chain.
     * Replays from the newest valid snapshot that predates the block. If pruning has left no such snapshot, the oldest
     * one is used.
     *
     * @param snapshots ledger snapshots, or null
     * @param progress periodically receives the current journal sequence
     * @return empty if the block was never in the best chain, or matured before the oldest retained record
     */
    @Internal
    public static Optional<BlockStatement> explain(
            JournalSource journal, @Nullable LedgerStore snapshots, Hash256 block, LongConsumer progress) {
        return BlockStatements.replay(journal, snapshots, block, progress);
    }

    /** Returns the sequence of the last journal record applied. */
    public long sequence() {
        return accounting.lastSequence();
    }

    /** Returns the SHA-256 of the serialised ledger; equal ledgers have equal digests. */
    public Hash256 digest() {
        return accounting.digest();
    }

    /** Returns the name of the pool that wrote the journal. */
    public String poolName() {
        return accounting.poolName();
    }

    /** Returns the name of the regional server that wrote this journal; empty for any other pool. */
    @Internal
    public Optional<String> regionalServer() {
        return Optional.of(accounting.regions().ownName()).filter(name -> !name.isEmpty());
    }

    /**
     * Checks that a pool could start on this journal.
     *
     * @param server its name if it is a regional server, or else empty
     * @throws io.otedama.error.JournalException if the journal was written in another role
     */
    @Internal
    public void requireRole(String server) {
        JournalRole.require(accounting, server);
    }

    /** Returns the pool's chain; empty before the first start or if the chain is not built in. */
    public Optional<Network> network() {
        return Network.ofGenesis(accounting.genesis());
    }

    /** Returns the current payout scheme; empty if the pool keeps the whole reward. */
    public Optional<PayoutTerms> terms() {
        return accounting.terms();
    }

    /**
     * Returns the balances of all accounts: the pool's own, then the miners' in order of first appearance. Each amount
     * appears once, so the list can be added up: what a named account has transferred to a payout address is listed
     * under that address. {@link #balance} follows that money instead.
     */
    public List<Balance> balances() {
        List<Balance> all = new ArrayList<>();
        for (int account = 0; account < accounting.accounts().size(); account++) {
            all.add(booked(accounting, account));
        }
        return all;
    }

    /**
     * Looks up an account by name (for miners, the address) or by another spelling that the ledger has merged into it.
     * The result is that of {@link PoolCoin#balance}.
     */
    public Optional<Balance> balance(String account) {
        return balance(accounting, account);
    }

    /** Returns one account's row of {@link #balances}. */
    @Internal
    public Optional<Balance> booked(String account) {
        return find(accounting, account).map(id -> booked(accounting, id));
    }

    static Optional<Balance> balance(Accounting accounting, String account) {
        return find(accounting, account).map(id -> withTransfers(accounting, id));
    }

    private static Optional<Integer> find(Accounting accounting, String account) {
        int id = accounting.accounts().find(account);
        return id < 0 ? Optional.empty() : Optional.of(accounting.ledger().owner(id));
    }

    /** A transfer only moves money to the account of a payout address, so it counts as paid once its payment is final. */
    private static Balance withTransfers(Accounting accounting, int account) {
        Balance own = booked(accounting, account);
        long transferred = accounting.transfers().totals(account).transferred();
        if (transferred == 0) {
            return own;
        }
        UnpaidTransfers unpaid = accounting.transfers().unpaid();
        long waiting = unpaid.from(account).values().stream().reduce(0L, Math::addExact);
        long paying = accounting.payments().open().stream()
                .mapToLong(payment -> unpaid.includedIn(payment.id(), account))
                .sum();
        return new Balance(
                own.account(),
                own.miner(),
                own.immature(),
                own.payable() + waiting,
                own.paying() + paying,
                own.paid() + transferred - waiting - paying);
    }

    private static Balance booked(Accounting accounting, int account) {
        return new Balance(
                accounting.accounts().name(account),
                accounting.accounts().isMiner(account),
                accounting.ledger().balance(account, Bucket.IMMATURE),
                accounting.ledger().balance(account, Bucket.PAYABLE),
                accounting.ledger().balance(account, Bucket.PAYING),
                accounting.ledger().balance(account, Bucket.PAID));
    }

    /**
     * Returns the base units that coinbases have overpaid an account and that its later earnings have not yet repaid.
     */
    @Internal
    public long advance(String account) {
        int id = accounting.accounts().find(account);
        return id < 0 ? 0 : accounting.carries().advance(accounting.ledger().owner(id));
    }

    /** Returns the blocks in the order in which they were found. */
    public List<BlockBook.Entry> blocks() {
        return accounting.blocks().list();
    }

    /**
     * Returns the miners with an unpaid balance, in the order of {@link #balances}, as input for a {@link
     * io.otedama.payment.PaymentPlanner}.
     */
    @Internal
    public List<Owed> owed() {
        return Owed.all(accounting);
    }

    /**
     * Returns the ids of accounts whose payment a node has rejected since the given time in epoch milliseconds. Payout
     * runs skip them for a while.
     */
    @Internal
    public Set<Integer> refusedPayees(long epochMillis) {
        return accounting.payments().refused().since(epochMillis).keySet();
    }

    /**
     * Returns the input of a payout plan, including named accounts. Payees rejected since the given time are skipped.
     *
     * @throws PoolException while the pool holds its payouts, because operators pay from the plan. An old copy that only
     *     awaits its sheet has a plan, as it had in every release
     */
    @Internal
    public Payables payables(long rejectedSinceMillis, Network chain) {
        SafetyHold.whyBalancesWait(accounting).ifPresent(reason -> {
            throw new PoolException(reason.apply(chain));
        });
        return Payables.read(accounting, rejectedSinceMillis, PoolClock.system().epochMillis());
    }

    /** Returns the registered accounts. */
    @Internal
    public AccountDirectory customers() {
        return accounting.customers();
    }

    /** Returns the base units that a named account has transferred to its payout addresses. */
    @Internal
    public long transferred(String account) {
        return transferTotals(account).transferred();
    }

    /** Returns the base units that the application has settled for a named account. */
    @Internal
    public long settled(String account) {
        return transferTotals(account).settled();
    }

    private Transfers.Totals transferTotals(String account) {
        return accounting.transfers().totals(accounting.accounts().find(account));
    }

    /** Returns the periods that the ledger lacks because of restores. */
    @Internal
    public List<HistoryGap> historyGaps() {
        return accounting.restores().gaps();
    }

    /** Returns whether this is an old copy whose restore the operator has yet to close. */
    @Internal
    public boolean hasOpenRestore() {
        return accounting.restore().awaitsClosing();
    }

    /** Returns the pending payments. */
    @Internal
    public List<PaymentBook.Payment> payments() {
        return accounting.payments().open();
    }

    /** Returns the number of confirmed payments. */
    public long confirmedPayments() {
        return accounting.payments().confirmed();
    }

    /** Returns the number of credited shares. */
    public long creditedShares() {
        return accounting.credits().totalShares();
    }

    /**
     * The balances of one account, in base units.
     *
     * @param account the account's name or address
     * @param miner false for the pool's own accounts
     * @param immature credits from immature blocks
     * @param payable the unpaid balance
     * @param paying amounts in unconfirmed payments or in the coinbase of an immature block
     * @param paid the total paid out or settled. If payees bear the network fee, a named account's total includes its part
     *     of that fee, and an address's total is what it received
     */
    public record Balance(String account, boolean miner, long immature, long payable, long paying, long paid) {}

    /**
     * Returns whether the journal was restored from a backup, and coinbases that it lacks may have paid balances that
     * appear unpaid here. The next start of the pool records those payouts.
     */
    @Internal
    public boolean awaitsCoinbaseCheck() {
        return accounting.awaitsCoinbaseCheck();
    }

    /** Returns whether the journal was restored from its continuous backup, and no pool has checked this coin for what that lacks. */
    @Internal
    public boolean awaitsBackupCheck() {
        return !accounting.registry().backupStatus().uncheckedRuns().isEmpty();
    }

    /** Returns whether this is a main pool's ledger, last run by a version that can be asked whether it still listens for a second one. */
    @Internal
    public boolean listensForSecondPool() {
        return accounting.regions().hasServers() && accounting.tracksBlockValues();
    }
}
