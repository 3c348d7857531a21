package io.otedama.payment.repair;

import io.otedama.accounting.MinerScripts;
import io.otedama.chain.Hash256;
import io.otedama.payment.context.PaymentContext;
import io.otedama.payment.context.PaymentJournal.KnownTransactions;
import io.otedama.payment.context.PaymentLedger;
import io.otedama.payment.repair.OutputMatching.Evidence;
import io.otedama.spi.Wallet;
import io.otedama.spi.WalletSend;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the wallet's outgoing transactions back to a journaled payment, and looks up which of them the journal has a verdict on: a
 * payment, a manual booking of all that it paid, or a note. Writes nothing. Confined to the payment thread.
 */
final class UnjudgedSends {
    private final Wallet wallet;
    private final PaymentLedger ledger;

    /** Listed sends that have a verdict. */
    private final Set<Hash256> journaled = new HashSet<>();

    /** Listed sends that the journal lacks, so that it is not searched for them again. */
    private final Set<Hash256> missing = new HashSet<>();

    /** The part of such sends that is recorded as a manual payment, in base units by account. */
    private final Map<Hash256, Map<Integer, Long>> partlyRecorded = new HashMap<>();

    /** Everything older than one of these is accounted for, so the wallet's history need not be read further back. */
    private final Set<Hash256> checkpoints = new HashSet<>();

    /** The deeply confirmed transactions that the wallet passed to {@link #isCheckpoint} during the current read. */
    private final Set<Hash256> checkpointCandidates = new HashSet<>();

    private Set<Hash256> listed = Set.of();
    private long firstReadSequence;
    private boolean isJournalRead;
    private @Nullable Predicate<WalletSend> isOlderThanDebts;

    UnjudgedSends(PaymentContext context) {
        this.wallet = context.wallet();
        this.ledger = context.ledger();
    }

    void continueFrom(UnjudgedSends other) {
        journaled.addAll(other.journaled);
        missing.addAll(other.missing);
        partlyRecorded.putAll(other.partlyRecorded);
        checkpoints.addAll(other.checkpoints);
        listed = other.listed;
        firstReadSequence = other.firstReadSequence;
        isJournalRead = other.isJournalRead;
        isOlderThanDebts = other.isOlderThanDebts;
    }

    /**
     * Returns the transactions without a verdict, oldest first, except those from before the ledger could owe anything.
     *
     * @param returned transactions to include even if they are older than the last payment
     * @param isRecent matches those that appeared after the first read
     */
    List<WalletSend> readUnjudged(Set<Hash256> returned, Predicate<WalletSend> isRecent) {
        if (firstReadSequence == 0) {
            firstReadSequence = ledger.lastSequence();
        }
        ledger.open().forEach(p -> p.transactions().forEach(t -> journaled.add(t.txid())));
        checkpointCandidates.clear();
        List<WalletSend> sends = read(returned);
        listed = sends.stream().map(WalletSend::txid).collect(Collectors.toSet());
        journaled.retainAll(listed);
        missing.retainAll(listed);
        partlyRecorded.keySet().retainAll(listed);
        sends.removeIf(send -> journaled.contains(send.txid()));

        removeJournaled(sends, ledger.lastSequence()); // The ledger's state has nearly every verdict.
        boolean areRecent =
                sends.stream().filter(send -> !missing.contains(send.txid())).allMatch(isRecent);
        removeJournaled(sends, areRecent ? firstReadSequence : 0);
        sends.forEach(send -> missing.add(send.txid()));

        // An old copy may also lack the debts that a send paid.
        Predicate<WalletSend> mayBeLost = !sends.isEmpty() && ledger.restore().isGapOpen()
                ? ledger.history().isNewerThanBackup()
                : send -> false;
        sends.removeIf(mayBeLost.negate().and(this::isOlderThanDebts));
        return sends;
    }

    private List<WalletSend> read(Set<Hash256> returned) {
        List<WalletSend> sends = new ArrayList<>(wallet.sentSince(this::isCheckpoint));
        Set<Hash256> older = new HashSet<>(returned);
        sends.forEach(send -> older.remove(send.txid()));
        if (!older.isEmpty()) {
            Set<Hash256> unread = new HashSet<>(older);
            sends.addAll(
                    0,
                    wallet.sentSince(txid -> unread.remove(txid) && unread.isEmpty()).stream()
                            .filter(send -> older.contains(send.txid()))
                            .toList());
        }
        return sends;
    }

    /** Removes the sends that the ledger's state has, or the journal from this record on. */
    private void removeJournaled(List<WalletSend> sends, long sequence) {
        if (sends.stream().anyMatch(send -> !missing.contains(send.txid()))) {
            KnownTransactions known = ledger.history().transactionsFrom(sequence);
            journaled.addAll(known.accounted());
            partlyRecorded.putAll(known.manual());
            sends.stream().filter(send -> hasNote(send, known)).forEach(send -> journaled.add(send.txid()));
            sends.removeIf(send -> journaled.contains(send.txid()));
        }
    }

    private boolean hasNote(WalletSend send, KnownTransactions known) {
        return known.accounted().contains(WithdrawalNotes.noteId(send.txid()))
                || (isPartlyRecorded(send) && known.accounted().contains(WithdrawalNotes.remainderNoteId(send.txid())));
    }

    boolean isPartlyRecorded(WalletSend send) {
        return partlyRecorded.containsKey(send.txid());
    }

    /** Returns the base units of a send that are recorded as manual payments. */
    long paidByHand(WalletSend send) {
        return partlyRecorded.getOrDefault(send.txid(), Map.of()).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    /** Returns the send without the amounts that are recorded as manual payments. */
    WalletSend unbookedPart(WalletSend send, MinerScripts miners) {
        if (!isPartlyRecorded(send)) {
            return send;
        }
        OutputMatching matching = new OutputMatching(OutputMatching.byScript(send.outputs()));
        partlyRecorded
                .getOrDefault(send.txid(), Map.of())
                .forEach((account, amount) -> matching.add(account, miners.script(account), amount));
        // ConfirmedPaymentCheck reports a name that is short or in doubt.
        var unused = matching.matchNames(
                new Evidence(send.outputs(), output -> miners.owners(output).isEmpty(), Long.MAX_VALUE, List.of()),
                miners);
        return new WalletSend(
                send.txid(), send.epochMillis(), matching.unmatched(), send.height(), send.payeesUnknown());
    }

    /** Has the next read stop at this one's checkpoints, so that a long history is read once and not before each payment. */
    void onAllJudged() {
        checkpoints.clear();
        checkpoints.addAll(checkpointCandidates);
    }

    /**
     * Whether the wallet may stop reading its history at this transaction. The last payment is located in the journal
     * by its time; a wrong clock only causes more reading and hides nothing.
     */
    private boolean isCheckpoint(Hash256 txid) {
        checkpointCandidates.add(txid);
        if (!isJournalRead && !checkpoints.contains(txid) && ledger.lastPaymentId() > 0) {
            isJournalRead = true;
            ledger.history().lastPaymentTransaction().ifPresent(checkpoints::add);
        }
        return checkpoints.contains(txid);
    }

    /**
     * Whether a send predates every debt of the pool. Miners have accounts even before a payout scheme is set, when
     * nothing can be owed to them.
     */
    private boolean isOlderThanDebts(WalletSend send) {
        if (isOlderThanDebts == null) {
            isOlderThanDebts = ledger.history().isOlderThanDebts();
        }
        return isOlderThanDebts.test(send);
    }

    /** Runs a read that may come too early to tell when this ledger's debts begin. */
    void withoutFixingScope(Supplier<?> read) {
        Predicate<WalletSend> before = isOlderThanDebts;
        try {
            var unused = read.get();
        } finally {
            isOlderThanDebts = before;
        }
    }

    Set<Hash256> listed() {
        return listed;
    }

    void markResolved(Hash256 txid) {
        journaled.add(txid);
    }

    boolean isResolved(Hash256 txid) {
        return journaled.contains(txid);
    }

    void forget(Hash256 txid) {
        journaled.remove(txid);
        missing.remove(txid);
        partlyRecorded.remove(txid);
        checkpoints.remove(txid);
    }
}
