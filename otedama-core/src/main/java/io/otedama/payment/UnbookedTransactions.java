package io.otedama.payment;

import io.otedama.chain.Hash256;
import io.otedama.payment.PaymentJournal.KnownBlock;
import io.otedama.payment.PaymentJournal.KnownTransactions;
import io.otedama.payment.PaymentLedger.MinerScripts;
import io.otedama.spi.ChainView;
import io.otedama.spi.PaymentOutput;
import io.otedama.spi.WalletSend;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares what the wallet has sent with what the journal knows, by transaction id, and by amounts where that was booked by hand. A data directory that was restored or copied has
 * forgotten payments: without this it would make them again. The run's thread.
 *
 * <pre>
 *   sends of the wallet, back to a payment that the journal knows ──> to an account of the books? ──> in the journal? ──no──> held
 *                                                                        {@link OperatorDecisions}: a payment like any other | ignored
 * </pre>
 */
final class UnbookedTransactions {
    private static final long HOUR_MS = TimeUnit.HOURS.toMillis(1);

    private final PaymentContext context;
    private final PaymentLedger ledger;
    private final Withdrawals withdrawals;

    /** What the journal has of the sends that were looked at last. */
    private final Set<Hash256> journaled = new HashSet<>();

    /** What it has not: it need not be read again for them. */
    private final Set<Hash256> missing = new HashSet<>();

    /** Of those, what orders have booked of them: base units by account. */
    private final Map<Hash256, Map<Integer, Long>> inPart = new HashMap<>();

    /** What the wallet sent before one of these is explained: it need not tell that again. */
    private final Set<Hash256> compared = new HashSet<>();

    /** Those that the wallet has named in the look under way. */
    private final Set<Hash256> named = new HashSet<>();

    /** When each transaction that the journal lacks was first seen. */
    private final Map<Hash256, Sighting> firstSeen = new HashMap<>();

    private Set<Hash256> listed = Set.of();
    private boolean isJournalRead;
    private @Nullable Predicate<WalletSend> isOlderThanDebts;

    UnbookedTransactions(PaymentContext context) {
        this.context = context;
        this.ledger = context.ledger();
        this.withdrawals = new Withdrawals(ledger);
    }

    /** Sends to accounts of the books that the journal does not know, the oldest first; of one that it knows in part, the rest. */
    List<WalletSend> find() {
        ledger.open().forEach(p -> p.transactions().forEach(t -> journaled.add(t.txid())));
        named.clear();
        List<WalletSend> sends = new ArrayList<>(context.wallet().sentSince(this::isKnown));
        listed = sends.stream().map(WalletSend::txid).collect(Collectors.toSet());
        journaled.retainAll(listed);
        missing.retainAll(listed);
        inPart.keySet().retainAll(listed);
        sends.removeIf(send -> journaled.contains(send.txid()));
        if (!sends.isEmpty()) {
            MinerScripts miners = ledger.minerScripts();
            pass(
                    sends,
                    sends.stream()
                            .filter(send -> miners.paid(send.outputs()).isEmpty())
                            .toList());
        }
        look(sends, sends.stream().mapToLong(WalletSend::epochMillis).min().orElse(0) - HOUR_MS);
        look(sends, 0);
        sends.forEach(send -> missing.add(send.txid()));
        sends.removeIf(this::isOlderThanDebts);
        pass(sends, withdrawals.olderThanTheirPayees(sends));
        sends.replaceAll(send -> isKnownInPart(send) ? rest(send, ledger.minerScripts()) : send);
        noteFirstSeen(sends);
        if (sends.isEmpty()) { // a long history is read once, not before each payment
            compared.clear();
            compared.addAll(named);
        }
        return sends;
    }

    /** Records some of the sends as withdrawals and removes them from the list. */
    private void pass(List<WalletSend> sends, List<WalletSend> passed) {
        withdrawals.record(passed);
        passed.forEach(send -> journaled.add(send.txid()));
        sends.removeIf(send -> journaled.contains(send.txid()));
    }

    /** Every transaction that the wallet listed in the last {@link #find}. */
    Set<Hash256> listed() {
        return listed;
    }

    private void noteFirstSeen(List<WalletSend> sends) {
        firstSeen.keySet().retainAll(sends.stream().map(WalletSend::txid).toList());
        if (firstSeen.size() < sends.size()) {
            Sighting now = new Sighting(ledger.lastSequence(), newestHeight());
            sends.forEach(send -> firstSeen.putIfAbsent(send.txid(), now));
        }
    }

    /** Every block that the pool has found by now is as high at most, also one that is still to be written down. */
    private int newestHeight() {
        KnownBlock known = ledger.newestBlock();
        ChainView chain = context.chain();
        int above = chain == null || known.hash() == null
                ? 0
                : chain.find(known.hash()).confirmations();
        return Math.max(ledger.highestFound(), known.height() + Math.max(1, above));
    }

    /** For a transaction that the last {@link #find} returned. */
    Sighting firstSeen(WalletSend send) {
        return Objects.requireNonNull(firstSeen.get(send.txid()));
    }

    /** Takes out what the journal has since then. */
    private void look(List<WalletSend> sends, long epochMillis) {
        if (sends.stream().anyMatch(send -> !missing.contains(send.txid()))) {
            KnownTransactions known = ledger.transactionsSince(epochMillis);
            journaled.addAll(known.whole());
            inPart.putAll(known.byHand());
            MinerScripts miners = ledger.minerScripts();
            sends.stream()
                    .filter(send -> known.whole().contains(Withdrawals.noteId(send.txid()))
                            || miners.paid(rest(send, miners).outputs()).isEmpty())
                    .forEach(send -> journaled.add(send.txid()));
            sends.removeIf(send -> journaled.contains(send.txid()));
        }
    }

    /** Whether {@link #find} has told only what orders left out of it. */
    boolean isKnownInPart(WalletSend send) {
        return inPart.containsKey(send.txid());
    }

    /** Without what was booked by hand. */
    private WalletSend rest(WalletSend send, MinerScripts miners) {
        Map<Integer, Long> booked = new HashMap<>(inPart.getOrDefault(send.txid(), Map.of()));
        List<PaymentOutput> rest = new ArrayList<>();
        for (PaymentOutput output : send.outputs()) {
            long left = output.amount();
            for (int account : miners.accounts(output)) {
                long part = Math.min(left, booked.getOrDefault(account, 0L));
                booked.merge(account, -part, Math::addExact);
                left -= part;
            }
            if (left > 0) {
                rest.add(new PaymentOutput(output.script(), left));
            }
        }
        return new WalletSend(send.txid(), send.epochMillis(), rest, send.height());
    }

    /** Where the last payment is in the journal is guessed by its time: a wrong guess costs more reading, and hides nothing. */
    private boolean isKnown(Hash256 txid) {
        named.add(txid);
        if (!isJournalRead && !compared.contains(txid) && ledger.lastPaymentId() > 0) {
            isJournalRead = true;
            compared.addAll(ledger.paymentsSince(ledger.lastPaymentMillis() - 1));
        }
        return compared.contains(txid);
    }

    /** While there are no payouts, miners have accounts, too, and nothing is owed. */
    private boolean isOlderThanDebts(WalletSend send) {
        if (isOlderThanDebts == null) {
            isOlderThanDebts = ledger.isOlderThanDebts();
        }
        return isOlderThanDebts.test(send);
    }

    /** A transaction is a payment, or none, from now on. */
    void explained(Hash256 txid) {
        journaled.add(txid);
    }

    /** Whether the last look found all of it in the journal. */
    boolean isExplained(Hash256 txid) {
        return journaled.contains(txid);
    }

    /** The journal is about to say something else of it. */
    void forget(Hash256 txid) {
        journaled.remove(txid);
        missing.remove(txid);
        inPart.remove(txid);
        compared.remove(txid);
    }

    /** Why nothing is paid while there are such sends, and what ends it. */
    static String explain(List<WalletSend> unknown) {
        WalletSend first = unknown.get(0);
        return "the wallet has sent " + unknown.size()
                + " transactions that pay accounts of this pool and are not in its"
                + " journal, or only in part; the first is " + first.txid() + " of "
                + Instant.ofEpochMilli(first.epochMillis())
                + ": this data directory is an older copy, payout paid has left something out, or somebody else pays out of the same wallet. So that"
                + " nobody is paid twice, nothing is paid until you say what they are: payout book counts them as"
                + " paid, if need be once older blocks are mature; payout ignore says that they were no payments of"
                + " this pool";
    }

    /**
     * The moment at which this process first saw a transaction, which therefore paid nothing that was earned afterwards.
     *
     * @param sequence the last journal record at that moment
     * @param height an upper bound on the height of every block that the pool had found
     */
    record Sighting(long sequence, int height) {}
}
