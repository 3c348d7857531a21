package io.otedama.operator;

import io.otedama.account.RegisteredAccount;
import io.otedama.accounting.Customers;
import io.otedama.accounting.SafetyHold;
import io.otedama.chain.Network;
import io.otedama.coin.OfflineReplay;
import io.otedama.coin.SchemeUpdates;
import io.otedama.error.JournalException;
import io.otedama.error.PoolException;
import io.otedama.funds.FundsAudit;
import io.otedama.funds.SurplusSource;
import io.otedama.internal.DelayTime;
import io.otedama.internal.FutureResults;
import io.otedama.internal.JournalEndedException;
import io.otedama.payment.PayoutHolds;
import io.otedama.payment.PayoutRun;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.ChainView;
import io.otedama.spi.PoolClock;
import io.otedama.spi.RecordView;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One coin's ledger as an operator action sees it.
 *
 * @param gate queries the current ledger and appends to its journal
 * @param replay recomputes earlier states of the ledger
 * @param payouts the service that is paying from this ledger; null unless the pool or command has opened a wallet
 * @param accounts supplies what changes to customer accounts are checked against; only such actions call it
 * @param schemeUpdates null for the ledger of a stopped pool
 * @param fundsAudit compares this ledger with its wallet; null unless a running pool has one
 * @param surplus reads the wallet for the actions that must agree with it
 * @param node null for a stopped pool whose settings are not at hand
 * @param holds null for the ledger of a stopped pool
 */
public record CoinLedger(
        Network chain,
        BooksGate gate,
        OfflineReplay replay,
        PoolClock clock,
        @Nullable PayoutRun payouts,
        Supplier<AccountScope> accounts,
        @Nullable SchemeUpdates schemeUpdates,
        @Nullable FundsAudit fundsAudit,
        SurplusSource surplus,
        @Nullable ChainView node,
        @Nullable PayoutHolds holds) {

    /** Creates the ledger of a stopped pool. */
    public CoinLedger(
            Network chain,
            BooksGate gate,
            OfflineReplay replay,
            PoolClock clock,
            @Nullable PayoutRun payouts,
            Supplier<AccountScope> accounts) {
        this(chain, gate, replay, clock, payouts, accounts, null, null, SurplusSource.UNKNOWN, null, null);
    }

    public boolean isRunning() {
        return schemeUpdates != null;
    }

    /** Returns why no settlement or manual payment may pay a balance now. A check places its hold before it ends, so it is asked first. */
    Optional<String> whyBalancesWait() {
        return Optional.ofNullable(holds)
                .flatMap(PayoutHolds::startupCheck)
                .map(check -> check + ". Try again later")
                .or(() -> gate.ask(SafetyHold::whyBalancesWait).map(hold -> hold.apply(chain)))
                .or(() -> Optional.ofNullable(payouts).flatMap(PayoutHolds::forLostIncome));
    }

    PayoutRun requirePayouts() {
        if (payouts == null) {
            throw new NoWalletException(chain);
        }
        return payouts;
    }

    AccountScope accountScope() {
        return accounts.get();
    }

    DelayTime delayTime() {
        Supplier<DelayTime> withNode = accountScope().delayTime();
        return withNode == null ? DelayTime.of(clock.epochMillis()) : withNode.get();
    }

    /** @throws PoolException if the journal's format has no customer accounts */
    Customers customers() {
        return gate.ask(accounting -> {
            JournalFormat.require(accounting.supportsAccounts(), "customer accounts");
            return accounting.customers();
        });
    }

    /** @throws PoolException unless a named account of this name is registered */
    RegisteredAccount namedAccount(String name) {
        return namedAccount(customers(), name);
    }

    /** Like {@link #namedAccount(String)}, without waiting for the ledger. */
    static RegisteredAccount namedAccount(Customers customers, String name) {
        RegisteredAccount account = customers.find(name);
        if (account == null || account.isAddress()) {
            throw new PoolException("there is no named account '" + name + "'. Check the name, or create the account");
        }
        return account;
    }

    /**
     * Writes an action's record, and returns its sequence once it is durable.
     *
     * @throws PoolException whose message distinguishes a rejected record from one whose outcome is unknown, which must
     *     not be repeated blindly
     */
    long write(RecordView record) {
        return awaitDurable(record, gate.publish(record));
    }

    /** Like {@link #write}, but lets the journal flush the records together. */
    void writeAll(List<? extends RecordView> records) {
        List<CompletableFuture<Long>> published =
                records.stream().map(gate::publish).toList();
        for (int i = 0; i < records.size(); i++) {
            awaitDurable(records.get(i), published.get(i));
        }
    }

    private static long awaitDurable(RecordView record, CompletableFuture<Long> published) {
        String name = "the " + record.type().name().toLowerCase(Locale.ROOT).replace('_', '-');
        try {
            return FutureResults.await(
                    published,
                    "the journal did not confirm " + name
                            + ", but may have stored it; check the ledger before you try again");
        } catch (PoolException e) {
            // A cluster's next leader may commit what a deposed leader could not confirm.
            if (e.getCause() instanceof JournalException rejection && !JournalEndedException.isCauseOf(rejection)) {
                throw new PoolException(name + " could not be written to the journal, and has no effect", rejection);
            }
            throw e;
        }
    }
}
