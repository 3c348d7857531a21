package io.otedama.payment;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.MinerScripts;
import io.otedama.accounting.WaitingTransfer;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.payment.PaymentPlanner.Owed;
import io.otedama.payment.restore.PayoutAccess;
import io.otedama.spi.JournalSource;
import io.otedama.spi.PoolClock;
import io.otedama.spi.RecordView;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletSend;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Gives the {@code restore} subpackage its access to the payout run. Confined to the payment thread. */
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
    public PoolClock clock() {
        return ledger.clock();
    }

    @Override
    public Wallet wallet() {
        return wallet;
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
    public <T> T query(Function<Accounting, T> query) {
        return ledger.query(query);
    }

    @Override
    public MinerScripts minerScripts() {
        return ledger.minerScripts();
    }

    @Override
    public Balances balances() {
        return query(accounting -> new Balances(
                accounting.lastSequence(),
                Owed.all(accounting).stream().collect(Collectors.toMap(Owed::account, Owed::payable))));
    }

    @Override
    public Predicate<WalletSend> isKnownNotLost() {
        Set<Hash256> explainedIds = ledger.explainedIds();
        long journalStartMillis = ledger.history().journalStartMillis();
        return send ->
                send.epochMillis() < journalStartMillis || explainedIds.contains(Withdrawals.noteId(send.txid()));
    }

    @Override
    public boolean wasDown(WalletSend send, long startMillis) {
        return ledger.history().wasDown(send, startMillis);
    }

    @Override
    public void writeDurably(RecordView record, String description) {
        ledger.writeDurably(record, description);
    }

    @Override
    public void charge(WalletSend send, List<WaitingTransfer> returns, Map<String, Map<String, Long>> transfers) {
        new TransferWriter(ledger).charge(send, returns, transfers);
    }
}
