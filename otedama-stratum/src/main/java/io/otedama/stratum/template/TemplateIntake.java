package io.otedama.stratum.template;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.RawTransaction;
import io.otedama.chain.Sha256d;
import io.otedama.chain.TemplateTransaction;
import io.otedama.internal.RecentMap;
import io.otedama.spi.PoolClock;
import io.otedama.stratum.client.ProtocolException;
import io.otedama.stratum.v2.message.TemplateMessages.NewTemplate;
import io.otedama.stratum.v2.message.TemplateMessages.RequestTransactionDataError;
import io.otedama.stratum.v2.message.TemplateMessages.RequestTransactionDataSuccess;
import io.otedama.stratum.v2.message.TemplateMessages.SetNewPrevHash;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Assembles a block template from its three messages: the announcement, the chain tip and the transactions. One
 * instance per connection, confined to the event loop.
 *
 * <ul>
 *   <li>NewTemplate creates a candidate, whose transactions are requested immediately. A future template has no tip
 *       yet; any other builds on the current tip.
 *   <li>SetNewPrevHash gives the candidate that it names a tip, and drops all other candidates.
 *   <li>RequestTransactionData.Success supplies the transactions, which are checked against the merkle path and the
 *       witness commitment. An error response drops the candidate.
 * </ul>
 *
 * <p>A candidate that has both its tip and its transactions is delivered once, and older candidates for that tip are
 * dropped.
 */
final class TemplateIntake {
    /** The maximum number of announced but undelivered templates; the oldest is evicted first. */
    static final int MAX_CANDIDATES = 8;

    /** Receives the assembled templates. */
    interface Sink {
        /**
         * Receives a complete template.
         *
         * @param reorg whether the provider's previous tip is no longer in its best chain
         */
        void deliver(BlockTemplate template, boolean reorg);

        /**
         * Reports a template that cannot be used.
         *
         * @param noWork whether it was the first template on a new tip, which leaves the provider without work
         */
        void onRejected(String reason, boolean noWork);
    }

    private static final class Candidate {
        private final long id;
        private @Nullable AnnouncedTemplate template; // Null if the template was rejected.
        private @Nullable ChainTip tip;
        private @Nullable List<TemplateTransaction> transactions;
        private String rejection = "";

        private Candidate(long id) {
            this.id = id;
        }
    }

    private final Map<Long, Candidate> candidates = RecentMap.byAge(MAX_CANDIDATES);
    private final AnnouncedTable announced;
    private final PoolClock clock;
    private final Sink sink;
    private final Sha256d sha = new Sha256d();

    private @Nullable ChainTip tip;
    private int tipHeight; // The height that every template on this tip must have; 0 if unknown.
    private @Nullable BlockTemplate lastDelivered; // The last delivered template, on any tip.

    private @Nullable Candidate delivered;

    TemplateIntake(AnnouncedTable announced, PoolClock clock, Sink sink) {
        this.announced = announced;
        this.clock = clock;
        this.sink = sink;
    }

    /**
     * Handles NewTemplate.
     *
     * @return true if its transactions must be requested
     * @throws ProtocolException if the provider violates the protocol
     */
    boolean onNewTemplate(NewTemplate message) {
        if (!message.futureTemplate() && tip == null) {
            throw new ProtocolException("received a non-future NewTemplate before any SetNewPrevHash");
        }
        Candidate candidate = new Candidate(message.templateId());
        candidate.tip = message.futureTemplate() ? null : tip;
        candidates.put(candidate.id, candidate);

        try {
            AnnouncedTemplate template = AnnouncedTemplate.read(message);
            if (candidate.tip != null && tipHeight != 0 && template.height() != tipHeight) {
                throw new ProtocolException(
                        "NewTemplate has height " + template.height() + " for a block on " + candidate.tip.prevHash()
                                + ", but earlier templates had " + tipHeight + ": SetNewPrevHash is missing");
            }
            candidate.template = template;
        } catch (RejectedTemplateException e) {
            reject(candidate, e);
        }
        return candidate.template != null;
    }

    /**
     * Handles SetNewPrevHash.
     *
     * @throws ProtocolException if the provider violates the protocol
     */
    void onPrevHash(SetNewPrevHash message) {
        Candidate candidate = candidates.get(message.templateId());
        if (candidate == null) {
            throw new ProtocolException("SetNewPrevHash names template " + Long.toUnsignedString(message.templateId())
                    + ", which was not announced");
        }
        tip = ChainTip.read(message, clock.nanoTime());
        tipHeight = candidate.template == null ? 0 : candidate.template.height();
        candidate.tip = tip;
        candidates.values().removeIf(other -> other != candidate);
        delivered = null;
        if (candidate.template == null) {
            sink.onRejected(candidate.rejection, true);
        } else {
            deliverIfComplete(candidate);
        }
    }

    void onTransactions(RequestTransactionDataSuccess message) {
        Candidate candidate = candidates.get(message.templateId());
        if (candidate == null || candidate.template == null || candidate.transactions != null) {
            return; // The template is no longer needed.
        }
        try {
            List<TemplateTransaction> transactions = parseTransactions(message);
            candidate.template.check(transactions);
            candidate.transactions = transactions;
        } catch (RejectedTemplateException e) {
            reject(candidate, e);
            return;
        }
        deliverIfComplete(candidate);
    }

    private List<TemplateTransaction> parseTransactions(RequestTransactionDataSuccess message)
            throws RejectedTemplateException {
        List<TemplateTransaction> transactions = new ArrayList<>();
        for (byte[] raw : message.transactionList()) {
            try {
                transactions.add(RawTransaction.ofTemplate(raw, sha));
            } catch (IllegalArgumentException e) {
                throw new RejectedTemplateException(
                        "transaction_list[" + transactions.size() + "] is not a valid transaction: " + e.getMessage(),
                        e);
            }
        }
        return transactions;
    }

    void onTransactionsError(RequestTransactionDataError message) {
        Candidate candidate = candidates.get(message.templateId());
        if (candidate != null && candidate.template != null && candidate.transactions == null) {
            reject(candidate, new RejectedTemplateException("no transactions: " + message.errorCode()));
        }
    }

    /** Marks a candidate as rejected. It stays in the map so that a later SetNewPrevHash can still refer to it. */
    private void reject(Candidate candidate, RejectedTemplateException cause) {
        candidate.template = null;
        candidate.rejection = "template " + Long.toUnsignedString(candidate.id) + " is not used: " + cause.getMessage();
        sink.onRejected(candidate.rejection, candidate.tip != null && delivered == null);
    }

    private void deliverIfComplete(Candidate candidate) {
        AnnouncedTemplate template = candidate.template;
        ChainTip candidateTip = candidate.tip;
        List<TemplateTransaction> transactions = candidate.transactions;
        if (template == null || candidateTip == null || transactions == null) {
            return;
        }
        candidates.values().removeIf(other -> other.tip != null && Long.compareUnsigned(other.id, candidate.id) < 0);
        try {
            BlockTemplate block = template.toBlockTemplate(candidateTip, transactions, clock.nanoTime());
            boolean reorg = lastDelivered != null
                    && !lastDelivered.previousBlock().equals(candidateTip.prevHash())
                    && block.height() <= lastDelivered.height();
            delivered = candidate;
            lastDelivered = block;
            announced.add(template, candidateTip);
            sink.deliver(block, reorg);
        } catch (RejectedTemplateException e) {
            reject(candidate, e);
        }
    }

    /** Delivers the newest template again, if there is one. */
    void redeliver() {
        Candidate candidate = delivered;
        if (candidate != null
                && candidate.template != null
                && candidate.tip != null
                && candidate.transactions != null) {
            try {
                sink.deliver(
                        candidate.template.toBlockTemplate(candidate.tip, candidate.transactions, clock.nanoTime()),
                        false);
            } catch (RejectedTemplateException e) {
                sink.onRejected(String.valueOf(e.getMessage()), false);
            }
        }
    }

    /** Returns true while there is no work on the current tip because a template's transactions are missing. */
    boolean isWaitingForTransactions() {
        return tip != null
                && delivered == null
                && candidates.values().stream()
                        .anyMatch(c -> c.tip != null && c.template != null && c.transactions == null);
    }
}
