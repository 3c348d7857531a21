package io.otedama.funds;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.RecoveredRewards.Reward;
import io.otedama.chain.Hash256;
import io.otedama.error.PoolException;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.WalletAccess;
import io.otedama.traits.FamilyTraits;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Compares one coin's ledger with its wallet on request. Thread-safe. */
public final class FundsAudit {
    private final AuditedCoin coin;
    private final PayoutRun payouts;
    private final NewLedgerCheck newLedger;
    private final RewardScan rewards;
    private volatile Map<Hash256, Long> unbookedRewards = Map.of();

    public FundsAudit(AuditedCoin coin, PayoutRun payouts) {
        this.coin = coin;
        this.payouts = payouts;
        this.newLedger = new NewLedgerCheck(coin);
        this.rewards = new RewardScan(coin, newLedger);
    }

    /** Queues an audit for the payment thread. The future fails if the wallet is unreachable or still syncing. */
    public CompletableFuture<FundsReading> request() {
        return payouts.inspect(this::audit);
    }

    /** Returns {@link FundsReading#unbooked} of the latest audit, without blocking. */
    public Map<Hash256, Long> unbookedRewards() {
        return unbookedRewards;
    }

    private FundsReading audit(WalletAccess access) {
        access.requireSynced();

        // The ledger is read first: a block that matures in between then adds to the wallet, and is never a shortfall.
        int tip = coin.tipHeight().getAsInt();
        int spendableHeight = tip == 0
                ? Integer.MAX_VALUE
                : tip + 1 - FamilyTraits.of(coin.chain()).walletMaturity();
        Liabilities liabilities = coin.ledger().ask(accounting -> Liabilities.of(accounting, spendableHeight));
        long funds = access.funds();
        String scanFailure = scanHistory(access, funds - liabilities.total());
        Map<Hash256, Long> unbooked = rewards.unbooked();
        unbookedRewards = unbooked;
        return coin.ledger()
                .ask(accounting -> new FundsReading(
                        funds,
                        liabilities,
                        !accounting.restoreStatus().isUnreconciled(),
                        unbooked,
                        accounting.recoveredRewards().list().stream()
                                .filter(Reward::isUnassigned)
                                .collect(Collectors.toUnmodifiableMap(Reward::block, Reward::amount)),
                        scanFailure));
    }

    /** Returns why the scan failed, or an empty string. A failure must not hide a shortfall. */
    private String scanHistory(WalletAccess access, long surplus) {
        if (!coin.ledger().ask(Accounting::tracksFunds)) {
            return "a cluster node runs an older version";
        }
        try {
            newLedger.checkPayments(access.wallet());
            rewards.run(access, surplus);
            return "";
        } catch (PoolException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
