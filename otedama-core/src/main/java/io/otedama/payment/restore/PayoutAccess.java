package io.otedama.payment.restore;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.MinerScripts;
import io.otedama.accounting.WaitingTransfer;
import io.otedama.chain.Network;
import io.otedama.spi.JournalSource;
import io.otedama.spi.PoolClock;
import io.otedama.spi.RecordView;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletSend;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * All that this package may use of a payout run. Called on the payment thread. Methods block, and throw a {@link
 * io.otedama.error.PoolException} if the ledger does not respond or a record may not have been stored.
 */
public interface PayoutAccess {
    Network network();

    PoolClock clock();

    /** Returns the wallet, which this package only queries. */
    Wallet wallet();

    JournalSource journal();

    /** Loads the oldest ledger state from which a pruned journal can be replayed. */
    Optional<byte[]> oldestState();

    /** Runs a query on the ledger's thread. It sees the effect of every earlier write. */
    <T> T query(Function<Accounting, T> query);

    MinerScripts minerScripts();

    Balances balances();

    /** Matches the sends that are older than the journal, or that the ledger has noted as withdrawals. */
    Predicate<WalletSend> isKnownNotLost();

    /**
     * Whether the journal shows that no pool was running when the wallet made a transaction. Scans the journal.
     *
     * @param startMillis when this process started; used if the journal shows no activity after the transaction
     */
    boolean wasDown(WalletSend send, long startMillis);

    /** @param description describes the record in the error message */
    void writeDurably(RecordView record, String description);

    /**
     * Journals the transfers that a wallet transaction has already paid, after the returns that fund them.
     *
     * @param transfers base units by named account, and then by address
     */
    void charge(WalletSend send, List<WaitingTransfer> returns, Map<String, Map<String, Long>> transfers);

    /** The miners' positive payable balances in base units, by account, as of the journal record with this sequence. */
    record Balances(long sequence, Map<Integer, Long> payable) {}
}
