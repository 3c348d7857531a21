package io.otedama.funds;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.RecoveredRewards.Reward;
import io.otedama.accounting.SafetyHold;
import io.otedama.chain.Hash256;
import io.otedama.error.PoolException;
import io.otedama.funds.FundsReading.Scan;
import io.otedama.health.HealthCode;
import io.otedama.internal.FutureResults;
import io.otedama.internal.Log;
import io.otedama.internal.WalletBehindException;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.operation.Reload;
import io.otedama.payment.PayoutHolds;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.WalletAccess;
import io.otedama.payment.WalletFunds;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletReceipt;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Compares one coin's ledger with its wallet on request. Thread-safe. */
public final class FundsAudit implements SurplusSource {
    private static final Log LOG = Log.of(FundsAudit.class);

    private final AuditedCoin coin;
    private final PayoutRun payouts;
    private final NewLedgerCheck newLedger;
    private final RewardScan rewards;
    private final RewardArrivals arrivals;
    private final SendWatch sends;
    private final UnseenSweep sweep;
    private final SurplusLog surplusLog;
    private volatile boolean findsBlocks = true;
    private volatile @Nullable ComponentHealth addressHealth;
    private volatile Map<Hash256, Long> unbookedRewards = Map.of();
    private volatile Consumer<List<WalletReceipt>> scanListener = unbooked -> {};

    /** Confined to the payment thread. */
    private Map<Hash256, Long> missingRewards = Map.of();

    public FundsAudit(AuditedCoin coin, PayoutRun payouts) {
        this.coin = coin;
        this.payouts = payouts;
        this.newLedger = new NewLedgerCheck(coin);
        this.rewards = new RewardScan(coin, newLedger);
        this.arrivals = new RewardArrivals(coin);
        this.sends = new SendWatch(coin);
        this.sweep = new UnseenSweep(coin);
        this.surplusLog = new SurplusLog(coin);
        Optional.ofNullable(coin.rewardAddress()).ifPresent(payouts::expectRewardsAt);
    }

    /** Returns whether an audit has ever run on this ledger. Call on the ledger's thread. */
    public static boolean hasSeenWallet(Accounting accounting) {
        return RewardScan.hasSeenWallet(accounting);
    }

    /** Sets who receives the unbooked rewards, mature or not, in each audit. It is called on the payment thread. */
    public void afterScan(Consumer<List<WalletReceipt>> listener) {
        scanListener = listener;
    }

    /** Declares that no new block pays the reward address. Earlier blocks' rewards are still followed. Call before the first audit. */
    public void expectNoBlocks() {
        findsBlocks = false;
    }

    /** Queues an audit for the payment thread. The future fails if the wallet is unreachable or still syncing. */
    public CompletableFuture<FundsReading> request() {
        return payouts.inspect(this::audit);
    }

    /** Returns {@link FundsReading#unbooked} of the latest audit, without blocking. */
    public Map<Hash256, Long> unbookedRewards() {
        return unbookedRewards;
    }

    /** Returns the issue of a reward address outside the wallet, or null. Does not block. */
    public @Nullable ComponentHealth addressHealth() {
        return addressHealth;
    }

    @Override
    public Optional<Surplus> read(BooksGate ledger) {
        return Optional.of(FutureResults.await(payouts.inspect(this::surplus), "the wallet is busy. Try again later"));
    }

    public AuditedCoin coin() {
        return coin;
    }

    /** Reads the wallet's history for this pool's rewards that the ledger lacks, mature or not. */
    public List<WalletReceipt> findUnbookedRewards(WalletAccess access) {
        return rewards.findUnbooked(access.wallet());
    }

    /** Lists the wallet's rewards that may be this pool's, at least to this depth, on the payment thread. */
    public CompletableFuture<List<WalletReceipt>> listRewards(int depth) {
        return payouts.inspect(access -> rewards.list(access.wallet(), depth));
    }

    /** Compares the wallet with the ledger as it is; empty while a pending payment has lost an input, or the balance is unknown. */
    public Optional<Surplus> surplusUnlessConflicted(WalletAccess access) {
        if (WalletFunds.hasConflict(access.wallet(), coin.openPayments())) {
            return Optional.empty();
        }
        try {
            return Optional.of(Surplus.read(coin, access.wallet(), access.funds()));
        } catch (WalletBehindException balanceUnknown) {
            return Optional.empty();
        }
    }

    private Surplus surplus(WalletAccess access) {
        access.requireSynced();
        Surplus surplus = Surplus.read(coin, access.wallet(), access.funds());
        if (surplus.unexplained() < 0) {
            access.explainUnbookedTransactions().ifPresent(message -> {
                throw access.hasUnknownPayees() ? new UnknownPayeesException(message) : new PoolException(message);
            });
        }
        return surplus;
    }

    private void checkAddress(Wallet wallet) {
        String address = coin.rewardAddress();
        if (address == null || !findsBlocks || coin.policy().externalAddress() || wallet.ownsAddress(address)) {
            addressHealth = null;
        } else if (addressHealth == null) {
            ComponentHealth issue = ComponentHealth.degraded(
                            "address", address + " does not belong to the payout wallet")
                    .dueTo(
                            HealthCode.FUNDS_ADDRESS_FOREIGN,
                            "Set address to one of that wallet, and " + Reload.advice()
                                    + ". If you fund the wallet yourself, set payments.externalAddress to true.");
            LOG.warn("{}: {}. {}", coin.chain().rules().ticker(), issue.detail(), issue.remedy());
            addressHealth = issue;
        }
    }

    private FundsReading audit(WalletAccess access) {
        sweep.noteStart(access);
        rewards.noteWallet();
        checkAddress(access.wallet());
        access.requireSynced();

        Totals totals = readTotals(access);
        Scan sendScan = Scan.COMPLETE;
        try {
            if (sends.update(access, totals.funds, totals.owed)) {
                totals = readTotals(access);
            }
            if (sweep.update(access, totals.funds, totals.owed)) {
                totals = readTotals(access);
            }
        } catch (PoolException e) {
            sendScan = new Scan(String.valueOf(e.getMessage()), true); // It must not hide a shortfall.
        }
        FundsReading reading = compare(access, totals.owed, totals.funds, sendScan);
        surplusLog.update(access, reading);
        return reading;
    }

    private record Totals(Liabilities owed, long funds) {}

    /** The ledger is read first: a block that matures in between then adds to the wallet, and is never a shortfall. */
    private Totals readTotals(WalletAccess access) {
        int spendableHeight = coin.spendableHeight();
        return new Totals(coin.ledger().ask(accounting -> Liabilities.of(accounting, spendableHeight)), access.funds());
    }

    private FundsReading compare(WalletAccess access, Liabilities liabilities, long funds, Scan sendScan) {
        boolean isLacking = Math.max(liabilities.uncoveredBy(funds), liabilities.missingFrom(funds))
                > coin.policy().coldStorage();
        boolean hasOtherCause = isLacking && hasOtherCause(access.wallet());
        long held = isLacking ? access.heldAmount() : 0;
        Map<String, Long> unspendable = isLacking ? access.unspendable() : Map.of();
        Map<Hash256, Long> orphaned = isLacking ? rewards.orphanedAfterSharing(access.wallet()) : Map.of();
        Scan scan = scanHistory(access, funds - liabilities.total());
        Map<Hash256, Long> unbooked = rewards.unbooked();
        unbookedRewards = unbooked;
        Map<Hash256, Long> missing = missingRewards;
        Optional<Hash256> suspectedPayment = access.anyUnbookedTransaction();
        boolean isBetweenWallets = access.isBetweenWallets();
        long nowMillis = coin.clock().epochMillis();
        return coin.ledger()
                .ask(accounting -> new FundsReading(
                        funds,
                        liabilities,
                        !accounting.restore().isUnreconciled(),
                        isBetweenWallets,
                        hasOtherCause,
                        held,
                        Outflows.of(accounting, nowMillis, suspectedPayment),
                        unspendable,
                        orphaned,
                        missing,
                        unbooked,
                        accounting.recoveredRewards().list().stream()
                                .filter(Reward::isUnassigned)
                                .collect(Collectors.toUnmodifiableMap(Reward::block, Reward::amount)),
                        sendScan.hasFailed() ? sendScan : scan));
    }

    /** An application's own wallet need not count the change of a pending payment. */
    private boolean hasOtherCause(Wallet wallet) {
        List<Payment> open = coin.openPayments();
        return !coin.ledger().ask(SafetyHold::undecidedLosses).isEmpty()
                || PayoutHolds.forLostIncome(payouts).isPresent()
                || WalletFunds.hasConflict(wallet, open)
                || (!open.isEmpty() && !hasHistory(wallet));
    }

    /** Returns a failure instead of throwing it, because it must not hide a shortfall. */
    private Scan scanHistory(WalletAccess access, long surplus) {
        try {
            missingRewards = coin.policy().externalAddress() ? Map.of() : arrivals.missing(access.wallet());
            if (!coin.ledger().ask(Accounting::tracksFunds)) {
                return Scan.unsupported("a cluster node runs an older version");
            }
            newLedger.checkPayments(access.wallet());
            rewards.run(access, surplus);
            scanListener.accept(rewards.unbookedReceipts());
            return Scan.COMPLETE;
        } catch (PoolException e) {
            return new Scan(String.valueOf(e.getMessage()), hasHistory(access.wallet()));
        }
    }

    /** Returns false for an application's own wallet that does not implement the history, which no operator can repair. */
    private static boolean hasHistory(Wallet wallet) {
        try {
            return wallet.rewards(0).isPresent();
        } catch (PoolException e) {
            return true;
        }
    }
}
