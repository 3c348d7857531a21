package io.otedama.payment.repair;

import io.otedama.accounting.MinerScripts;
import io.otedama.chain.Hash256;
import io.otedama.chain.Sha256d;
import io.otedama.internal.RecentMap;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletSend;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Remembers wallet transactions that paid no miner at the time they were made, such as the operator's withdrawals. Anyone
 * can open an account for any address by submitting a share, and that must not turn an old withdrawal into a suspected
 * payment that holds everybody's payouts.
 *
 * <p>Confined to the payment thread.
 */
final class WithdrawalNotes {
    private static final int MAX_COMPARED = 10_000;

    private final PaymentLedger ledger;
    private final Wallet wallet;
    private final OutsideSendRecorder recorder;

    /** The block height at which each transaction was last compared with the age of its payees' accounts. */
    private final Map<Hash256, Integer> comparedAt = RecentMap.byUse(MAX_COMPARED);

    WithdrawalNotes(PaymentLedger ledger, Wallet wallet, OutsideSendRecorder recorder) {
        this.wallet = wallet;
        this.recorder = recorder;
        this.ledger = ledger;
    }

    /**
     * The id under which the journal notes a withdrawal. It differs from the txid because a note on the txid is an operator's
     * decision, which would also forbid {@code payout paid} for that transaction.
     */
    static Hash256 noteId(Hash256 txid) {
        return Sha256d.of(txid.toBytes());
    }

    /**
     * Classifies and notes these transactions and the unlisted transfers that they spend, unless the ledger already has them or
     * they predate every debt of the pool.
     */
    void record(List<WalletSend> sends) {
        if (sends.isEmpty()) {
            return;
        }
        Set<Hash256> noted = ledger.explainedIds();
        Predicate<WalletSend> isOlderThanDebts = ledger.history().isOlderThanDebts();
        Predicate<WalletSend> isNew = send -> !noted.contains(noteId(send.txid())) && !isOlderThanDebts.test(send);
        for (WalletSend send :
                withUnlistedAncestors(sends.stream().filter(isNew).toList())) {
            if (isNew.test(send)) {
                // This comes first, because a transaction with a note is never classified again.
                if (!noted.contains(send.txid())) {
                    recorder.record(send);
                }
                ledger.recordIgnored(
                        noteId(send.txid()), "transaction " + send.txid() + " paid no miner when it was made");
            }
        }
    }

    /** Classifies and notes the unlisted transfers that a send to miners spends, which nothing else leads to. */
    void recordAncestorsOf(WalletSend payment) {
        if (!recorder.predatesBook(payment)) {
            record(wallet.unlistedAncestors(payment.txid()));
        }
    }

    /** Returns these transactions, each after the unlisted transfers that it spends and that the ledger lacks. */
    List<WalletSend> withUnnotedAncestors(List<WalletSend> sends) {
        Set<Hash256> given = sends.stream().map(WalletSend::txid).collect(Collectors.toSet());
        Set<Hash256> noted = ledger.explainedIds();
        return withUnlistedAncestors(sends).stream()
                .filter(send -> given.contains(send.txid())
                        || (!noted.contains(send.txid()) && !noted.contains(noteId(send.txid()))))
                .toList();
    }

    /** Ancestors come first, because nothing leads to them once their descendant has its note. */
    private List<WalletSend> withUnlistedAncestors(List<WalletSend> sends) {
        Map<Hash256, WalletSend> all = new LinkedHashMap<>();
        for (WalletSend send : sends) {
            wallet.unlistedAncestors(send.txid()).forEach(ancestor -> all.putIfAbsent(ancestor.txid(), ancestor));
            all.put(send.txid(), send);
        }
        return List.copyOf(all.values());
    }

    /** The id of a {@link #recordRemainder} note. That note counts only while the manual payments are recorded. */
    static Hash256 remainderNoteId(Hash256 txid) {
        return noteId(noteId(txid));
    }

    /**
     * Journals that a transaction paid miners no more than its manual payments record.
     *
     * @param paysOthers whether it has further outputs, which are an outflow
     */
    void recordRemainder(WalletSend send, boolean paysOthers, MinerScripts miners) {
        recordAncestorsOf(send);
        if (paysOthers) {
            recorder.record(send);
        }
        if (!miners.named().isEmpty()) { // A later comparison would see other payout addresses.
            ledger.recordIgnored(
                    remainderNoteId(send.txid()), "transaction " + send.txid() + " paid no miner more than was booked");
        }
    }

    /** Whether a transaction was confirmed before any of its payees could have been owed anything. Scans the journal. */
    boolean isOlderThanItsPayees(WalletSend send, MinerScripts miners) {
        if (send.height() <= 0 || comparedAt.getOrDefault(send.txid(), 0) == send.height()) {
            return false;
        }
        Map<ByteBuffer, Integer> firstPayable = ledger.history().firstPayableHeights();
        boolean isOlder = send.outputs().stream()
                .filter(output -> !miners.owners(output).isEmpty())
                .allMatch(output -> send.height() < firstPayable.getOrDefault(ByteBuffer.wrap(output.script()), 0));
        if (!isOlder) {
            comparedAt.put(send.txid(), send.height());
        }
        return isOlder;
    }
}
