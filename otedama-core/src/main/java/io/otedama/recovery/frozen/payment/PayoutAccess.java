package io.otedama.recovery.frozen.payment;

import io.otedama.accounting.MinerScripts;
import io.otedama.accounting.WaitingTransfer;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.spi.JournalSource;
import io.otedama.spi.OverpaymentRecord.Timing;
import io.otedama.spi.Wallet.Origin;
import io.otedama.spi.WalletReceipt;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * All that this package may know about a payout run, and the two records that it may write. It cannot change the wallet.
 * Called on the payment thread. Methods block, and throw a {@link io.otedama.error.PoolException} if the ledger does not
 * respond or a record may not have been stored.
 */
public interface PayoutAccess {
    Network network();

    Origin origin(Hash256 txid);

    /** Returns all that upstream pools have paid into the wallet. Makes no wallet call without an earnings account. */
    List<WalletReceipt> upstreamReceipts();

    JournalSource journal();

    /** Loads the oldest ledger state from which a pruned journal can be replayed. */
    Optional<byte[]> oldestState();

    long lastSequence();

    /** Whether the ledger is marked as restored, and has not been reconciled with the wallet yet. */
    boolean isUnreconciled();

    /** Whether a named account has, or has had, payout addresses for this coin. */
    boolean hasHadPayoutAddresses();

    /** Whether blocks up to this height may still add to the payable balance of one of these accounts. */
    boolean mayOweMore(Set<Integer> accounts, int height);

    List<WaitingTransfer> waitingTransfers();

    MinerScripts minerScripts();

    Balances balances();

    /**
     * Journals what a transaction paid beyond the balances, and throws if the journal's format cannot record that.
     *
     * @param excess base units by account name; 0 only opens the account
     */
    void recordOverpayment(Hash256 txid, Timing timing, Map<String, Long> excess);

    /**
     * Journals that a payment shows this ledger to be an old copy, if the journal's format can record that.
     *
     * @param gapStartMillis when the part that the journal lacks begins
     * @param sent the base units that its payees received
     * @param excess the base units by which it exceeded their balances
     */
    void recordLostPayment(Hash256 txid, long gapStartMillis, long sent, long excess);

    /** The miners' positive payable balances in base units, by account, as of the journal record with this sequence. */
    record Balances(long sequence, Map<Integer, Long> payable) {}
}
