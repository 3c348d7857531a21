package io.otedama.recovery.sheet;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.LastJob;
import io.otedama.chain.Hash256;
import io.otedama.payment.WalletAccess;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Corrects the restored balances of a first sheet to what its lost payments can have paid. The ledger draws that line where the
 * restore was opened. That is too late if the copy had run before, and too early for regional work if the node lacked blocks then.
 * Amounts are in base units, by account name. Immutable.
 */
final class PaidEarnings {
    static final PaidEarnings AS_RESTORED = new PaidEarnings(Map.of(), false, false);

    /** For each transaction, the part of each balance that is later than it. */
    private final Map<Hash256, Map<String, Long>> laterThan;

    private final boolean hasRunBefore;
    private final boolean lackedBlocks;

    private PaidEarnings(Map<Hash256, Map<String, Long>> laterThan, boolean hasRunBefore, boolean lackedBlocks) {
        this.laterThan = laterThan;
        this.hasRunBefore = hasRunBefore;
        this.lackedBlocks = lackedBlocks;
    }

    /** Replays the journal only if a transaction shows one of those two cases. */
    static PaidEarnings read(RestoredCoin coin, WalletAccess access, RestoredLedger ledger, List<LostSend> sends) {
        List<LostSend> seen =
                sends.stream().filter(lost -> lost.firstSeen().isPresent()).toList();
        if (ledger.approvals > 0 || seen.isEmpty()) {
            return AS_RESTORED;
        }
        long opened = coin.ledger().ask(accounting -> accounting.restores().openedSequence());
        int minedHeight = LastJob.upTo(coin.ledger().journal(), opened)
                .filter(job -> !coin.isMerged())
                .map(LastJob::tipHeight)
                .orElse(0);
        int height = coin.ledger().ask(Accounting::restore).height().orElseThrow();
        boolean hasRunBefore = seen.stream()
                .anyMatch(lost -> lost.firstSeen().orElseThrow().sequence() < opened
                        || (lost.send().height() > 0 && lost.send().height() <= minedHeight));
        boolean lackedBlocks =
                coin.ledger().ask(accounting -> accounting.regions().hasServers())
                        && seen.stream()
                                .anyMatch(lost -> lost.firstSeen().orElseThrow().height() > height
                                        && lost.send().height() > height);
        return hasRunBefore || lackedBlocks
                ? new PaidEarnings(
                        access.unpaidEarningsSince(
                                seen.stream().map(LostSend::send).toList(), ledger.sequence),
                        hasRunBefore,
                        lackedBlocks)
                : AS_RESTORED;
    }

    /**
     * Returns what to add to the restored balance of each payee.
     *
     * @param paid what each transaction has paid to each account, oldest first
     */
    Map<String, Long> adjustments(RestoredLedger ledger, Map<Hash256, Map<String, Long>> paid) {
        Map<String, Long> adjustments = new HashMap<>();
        paid.forEach((txid, amounts) -> amounts.forEach((account, amount) -> {
            // What only a later payment can have covered must not cover an earlier one.
            adjustments.computeIfPresent(account, (name, earlier) -> earlier + amount);
            Map<String, Long> later = laterThan.get(txid);
            if (later != null) {
                adjustments.merge(
                        account, ledger.later.getOrDefault(account, 0L) - later.getOrDefault(account, 0L), Math::min);
            }
        }));
        adjustments.replaceAll((account, amount) -> amount < 0
                ? Math.max(amount, hasRunBefore ? -ledger.own.getOrDefault(account, 0L) : 0)
                : Math.min(amount, lackedBlocks ? ledger.later.getOrDefault(account, 0L) : 0));
        return adjustments;
    }
}
