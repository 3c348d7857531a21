package io.otedama.payment.repair;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.MinerScripts;
import io.otedama.accounting.WaitingTransfer;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.PoolException;
import io.otedama.ledger.Bucket;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.recovery.frozen.payment.PayoutAccess;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.JournalSource;
import io.otedama.spi.OverpaymentRecord;
import io.otedama.spi.OverpaymentRecord.Timing;
import io.otedama.spi.Wallet;
import io.otedama.spi.Wallet.Origin;
import io.otedama.spi.WalletReceipt;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Gives {@code recovery.frozen.payment} its access to the payout run. Confined to the payment thread. */
final class PayoutRestoreAdapter implements PayoutAccess {
    private final Wallet wallet;
    private final PaymentLedger ledger;

    PayoutRestoreAdapter(PaymentContext context) {
        this.wallet = context.wallet();
        this.ledger = context.ledger();
    }

    @Override
    public Network network() {
        return ledger.network();
    }

    @Override
    public Origin origin(Hash256 txid) {
        return wallet.origin(txid);
    }

    @Override
    public List<WalletReceipt> upstreamReceipts() {
        Set<String> addresses = ledger.query(accounting -> accounting.earnings().addresses());
        return addresses.isEmpty() ? List.of() : wallet.receipts(addresses, Integer.MAX_VALUE);
    }

    @Override
    public JournalSource journal() {
        return ledger.history().source();
    }

    @Override
    public Optional<byte[]> oldestState() {
        return ledger.history().oldestState();
    }

    @Override
    public long lastSequence() {
        return ledger.lastSequence();
    }

    @Override
    public boolean isUnreconciled() {
        return ledger.restore().isUnreconciled();
    }

    @Override
    public boolean hasHadPayoutAddresses() {
        return ledger.hasHadPayoutAddresses();
    }

    @Override
    public boolean mayOweMore(Set<Integer> accounts, int height) {
        return ledger.query(accounting -> {
            boolean hasImmature =
                    accounts.stream().anyMatch(account -> accounting.ledger().balance(account, Bucket.IMMATURE) > 0);
            return accounting.blocks().list().stream()
                    .filter(block -> block.height() <= height)
                    // The block's reward has not been attributed yet.
                    .anyMatch(block -> block.status() == BlockRecord.Status.FOUND
                            || (hasImmature && block.status() == BlockRecord.Status.IN_CHAIN));
        });
    }

    @Override
    public List<WaitingTransfer> waitingTransfers() {
        return ledger.query(WaitingTransfer::all);
    }

    @Override
    public MinerScripts minerScripts() {
        return ledger.minerScripts();
    }

    @Override
    public Balances balances() {
        return ledger.query(accounting -> new Balances(
                accounting.lastSequence(),
                PaymentLedger.owedAccounts(accounting)
                        .boxed()
                        .collect(Collectors.toMap(
                                account -> account,
                                account -> accounting.ledger().balance(account, Bucket.PAYABLE)))));
    }

    @Override
    public void recordOverpayment(Hash256 txid, Timing timing, Map<String, Long> excess) {
        if (!ledger.query(Accounting::tracksRestores)) {
            throw new PoolException("transaction " + txid + " paid more than this ledger owed, which a journal"
                    + " in the format of an older version cannot record. Start the pool once with this version (payouts"
                    + " stay on hold; in a cluster, upgrade every node first), then book it");
        }
        ledger.writeDurably(
                OverpaymentRecord.of(ledger.clock().epochMillis(), txid, timing, excess),
                "the payees of transaction " + txid);
    }

    @Override
    public void recordLostPayment(Hash256 txid, long gapStartMillis, long sent, long excess) {
        if (ledger.query(Accounting::tracksFunds)) {
            ledger.writeDurably(
                    FundsRecord.lostPayment(ledger.clock().epochMillis(), txid, gapStartMillis, sent, excess),
                    "the loss of transaction " + txid);
        }
    }
}
