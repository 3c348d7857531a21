package io.otedama.funds;

import static io.otedama.operation.Operation.LEDGER_CONFIRM_NEW;

import io.otedama.accounting.LedgerOrigin;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.health.HealthCode;
import io.otedama.internal.Log;
import io.otedama.payment.context.EarlierLedger;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.Wallet;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Notices a new, empty ledger beside a wallet that a pool has used before, as when the data volume was not mounted. The
 * finding is journaled, so it lasts until the operator confirms the new ledger. Confined to the payment thread, except for
 * the static methods.
 */
public final class NewLedgerCheck {
    private static final Log LOG = Log.of(NewLedgerCheck.class);

    private final AuditedCoin coin;
    private boolean arePaymentsChecked;

    NewLedgerCheck(AuditedCoin coin) {
        this.coin = coin;
    }

    /** Returns the latest transaction before a time that a pool has built in this wallet. */
    public static Optional<Hash256> earlierPayment(Wallet wallet, long beforeMillis) {
        return EarlierLedger.payment(wallet, beforeMillis);
    }

    /** Looks for earlier payments, once in each run of a ledger that has made none itself. */
    void checkPayments(Wallet wallet) {
        if (!arePaymentsChecked && coin.ledger().ask(EarlierLedger::isInDoubt)) {
            long beforeMillis = coin.ledger().ask(EarlierLedger::beforeMillis);
            earlierPayment(wallet, beforeMillis).ifPresent(txid -> record("payment " + txid));
        }
        arePaymentsChecked = true;
    }

    void onEarlierReward(Hash256 block) {
        if (coin.ledger().ask(EarlierLedger::isInDoubt)) {
            record("the reward of block " + block);
        }
    }

    private void record(String evidence) {
        coin.ledger().write(FundsRecord.earlierLedger(coin.clock().epochMillis(), evidence));
        LOG.warn("{}: {}. {}", coin.chain().rules().ticker(), describe(evidence), remedy(coin.chain()));
    }

    private static String describe(String evidence) {
        return "this ledger began empty, but the wallet has " + evidence
                + " from an earlier pool, whose miners may still be owed money";
    }

    private static String remedy(Network chain) {
        return "If the pool has a ledger, stop it, and mount its data directory or restore"
                + " a backup. If you mean to start without the earlier balances, run "
                + LEDGER_CONFIRM_NEW.command().coin(chain) + ".";
    }

    /** Returns the health issue of an unconfirmed new ledger, or null if there is none. Does not block. */
    public static @Nullable ComponentHealth health(LedgerOrigin origin, Network chain) {
        String evidence = origin.unconfirmedEvidence();
        return evidence.isEmpty()
                ? null
                : ComponentHealth.degraded("ledger", describe(evidence))
                        .dueTo(HealthCode.LEDGER_NEW_BESIDE_USED_WALLET, remedy(chain));
    }
}
