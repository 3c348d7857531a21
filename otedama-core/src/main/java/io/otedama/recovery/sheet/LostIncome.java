package io.otedama.recovery.sheet;

import io.otedama.Reconciliation.Edits;
import io.otedama.Reconciliation.Income;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.Earnings;
import io.otedama.accounting.RecoveredRewards;
import io.otedama.accounting.RestoreGap;
import io.otedama.accounting.SheetApproval.Receipt;
import io.otedama.accounting.SheetApproval.Reward;
import io.otedama.chain.Hash256;
import io.otedama.funds.AuditedCoin;
import io.otedama.funds.FundsAudit;
import io.otedama.internal.Plurals;
import io.otedama.payment.WalletAccess;
import io.otedama.payment.WalletFunds;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.ChainView.State;
import io.otedama.spi.WalletReceipt;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * The income from before a restore's boundary that no account has been credited with: block rewards and upstream payments,
 * whether they are in {@code pool:unassigned} or only in the wallet. Amounts are in base units.
 *
 * @param fromBackup how much of it the backup had left unassigned
 * @param earlierRewards the rewards that earlier sheets have divided, and whose blocks the ledger still lacks
 * @param earlierReceipts the upstream payments that they have divided, summed by height
 */
record LostIncome(
        List<Reward> rewards,
        List<Receipt> receipts,
        long fromBackup,
        List<Reward> earlierRewards,
        Map<Integer, Long> earlierReceipts) {
    /** Reads the income of a coin without a wallet, or whose wallet cannot be read now. */
    static LostIncome inLedger(RestoredCoin coin) {
        return coin.ledger().ask(accounting -> of(coin, accounting, List.of(), List.of(), List.of(), Edits.NONE));
    }

    /**
     * Reads the wallet too. Income that is not final yet is listed, and the sheet waits for it.
     *
     * @param sends the wallet's transactions that the ledger lacks
     */
    static LostIncome read(
            RestoredCoin coin,
            FundsAudit funds,
            WalletAccess access,
            List<LostSend> sends,
            Edits edits,
            Findings findings) {
        AuditedCoin audited = funds.coin();
        List<WalletReceipt> rewards = fromGap(coin, funds.findUnbookedRewards(access));
        long immature = rewards.stream()
                .filter(reward -> !isConfirmed(audited, reward, audited.maturity()))
                .count();
        if (immature > 0) {
            findings.waitFor(
                    Plurals.count(immature, "lost block reward has", "lost block rewards have") + " yet to mature.");
        }

        Set<String> addresses =
                coin.ledger().ask(accounting -> accounting.earnings().addresses());
        List<WalletReceipt> all =
                addresses.isEmpty() ? List.of() : access.wallet().receipts(addresses, Integer.MAX_VALUE);
        List<WalletReceipt> unbooked = coin.ledger()
                .ask(accounting -> all.stream()
                        .filter(receipt -> WalletFunds.isUnbookedEarning(accounting, receipt))
                        .toList());
        int endHeight = coin.ledger().ask(accounting -> endHeight(accounting, sends, edits));
        List<WalletReceipt> receipts = unbooked.stream()
                .filter(receipt -> receipt.height() <= endHeight)
                .map(receipt -> asFinal(coin, audited, receipt))
                .toList();
        long unconfirmed = receipts.stream()
                .filter(receipt -> !isConfirmed(audited, receipt, receipt.confirmations()))
                .count();
        if (unconfirmed > 0) {
            findings.waitFor(Plurals.count(
                            unconfirmed, "payment from an upstream pool needs", "payments from upstream pools need")
                    + " more confirmations.");
        }
        return coin.ledger().ask(accounting -> of(coin, accounting, rewards, receipts, sends, edits));
    }

    private static List<WalletReceipt> fromGap(RestoredCoin coin, List<WalletReceipt> income) {
        return coin.ledger()
                .ask(accounting ->
                        income.stream().filter(gap(accounting)::includes).toList());
    }

    /**
     * Returns the height up to which an upstream's payment is lost income. A lost payment above the restore's height shows that the
     * node was behind. What arrived after both cannot have been paid out, and is matched with its work as usual.
     */
    private static int endHeight(Accounting accounting, List<LostSend> sends, Edits edits) {
        return sends.stream()
                .filter(lost -> !lost.mayFollowRestore() || lost.isStatedAsLost(edits))
                .mapToInt(lost -> lost.send().height())
                .reduce(gap(accounting).height(), Math::max);
    }

    private static RestoreGap gap(Accounting accounting) {
        return accounting.reconciliations().gap().orElseThrow();
    }

    /** Returns a receipt with the confirmations that make it final, so that the next block does not change the sheet. */
    private static WalletReceipt asFinal(RestoredCoin coin, AuditedCoin audited, WalletReceipt receipt) {
        int maturity = receipt.coinbase()
                ? coin.ledger()
                        .ask(accounting ->
                                accounting.earnings().accountOf(receipt).maturity())
                : 0;
        return new WalletReceipt(
                receipt.txid(),
                receipt.address(),
                receipt.amount(),
                receipt.block(),
                receipt.height(),
                receipt.blockMillis(),
                receipt.coinbase(),
                Math.max(maturity, audited.policy().confirmations()));
    }

    /** The pool's own nodes decide, because the wallet's may be on the other side of a chain split. */
    private static boolean isConfirmed(AuditedCoin audited, WalletReceipt income, int confirmations) {
        BlockPosition position = audited.nodes().find(income.block(), income.height());
        return position.state() == State.IN_CHAIN && position.confirmations() >= confirmations;
    }

    /** Adds the income in {@code pool:unassigned} to that which only the wallet has. Runs on the ledger's thread. */
    private static LostIncome of(
            RestoredCoin coin,
            Accounting accounting,
            List<WalletReceipt> unbookedRewards,
            List<WalletReceipt> unbookedReceipts,
            List<LostSend> sends,
            Edits edits) {
        RestoreGap gap = gap(accounting);
        List<Reward> rewards = new ArrayList<>();
        List<Reward> earlier = new ArrayList<>();
        unbookedRewards.forEach(reward -> rewards.add(new Reward(reward.block(), reward.height(), reward.amount())));
        for (RecoveredRewards.Reward recovered : accounting.recoveredRewards().list()) {
            Reward reward = new Reward(recovered.block(), recovered.height(), recovered.amount());
            if (gap.sharedRewards().contains(reward.block())) {
                earlier.add(reward);
            } else if (recovered.isUnassigned() && (!gap.isApproved() || reward.height() <= gap.height())) {
                rewards.add(reward);
            }
        }
        Set<Hash256> ofBackup = gap.unassignedInBackup();
        IntPredicate mayBePaidOut = spendableHeight ->
                !sends.isEmpty() || accounting.restoreOffsets().mayHaveSpent(spendableHeight);
        rewards.removeIf(reward -> ofBackup.contains(reward.block())
                && !mayBePaidOut.test(RecoveredRewards.spendableHeight(reward.height(), coin.chain())));
        rewards.sort(Comparator.comparingInt(Reward::height));

        Earnings earnings = accounting.earnings();
        int endHeight = endHeight(accounting, sends, edits);
        Stream<WalletReceipt> unassigned = earnings.receipts().stream()
                .filter(receipt -> receipt.sharedAt() == 0 && !earnings.isMovedOut(receipt))
                .map(Earnings.Receipt::paid)
                .filter(paid -> paid.height() <= endHeight)
                .filter(paid -> !ofBackup.contains(paid.txid()) || mayBePaidOut.test(earnings.spendableHeight(paid)));
        List<Receipt> receipts = Stream.concat(unassigned, unbookedReceipts.stream())
                .sorted(Comparator.comparingInt(WalletReceipt::height)
                        .thenComparing(WalletReceipt::txid)
                        .thenComparing(WalletReceipt::address))
                .map(paid -> new Receipt(paid, earnings.accountOf(paid).endOfWorkBefore(paid)))
                .toList();
        long fromBackup = lines(rewards, receipts).stream()
                .filter(line -> ofBackup.contains(Hash256.ofDisplay(line.reference())))
                .mapToLong(Income::amount)
                .sum();
        return new LostIncome(rewards, receipts, fromBackup, earlier, gap.sharedReceipts());
    }

    /** Returns the rewards at these heights, including those of the earlier sheets. */
    List<Reward> allRewards(IntPredicate heights) {
        return Stream.concat(earlierRewards.stream(), rewards.stream())
                .filter(reward -> heights.test(reward.height()))
                .toList();
    }

    /** Returns the sum of the upstream payments at these heights, including those of the earlier sheets. */
    long allReceipts(IntPredicate heights) {
        Map<Integer, Long> byHeight = new HashMap<>(earlierReceipts);
        receipts.stream()
                .map(Receipt::paid)
                .forEach(paid -> byHeight.merge(paid.height(), paid.amount(), Math::addExact));
        byHeight.keySet().removeIf(height -> !heights.test(height));
        return byHeight.values().stream().reduce(0L, Math::addExact);
    }

    long total() {
        return lines().stream().mapToLong(Income::amount).reduce(0, Math::addExact);
    }

    List<Income> lines() {
        return lines(rewards, receipts);
    }

    private static List<Income> lines(List<Reward> rewards, List<Receipt> receipts) {
        Stream<Income> ofRewards = rewards.stream()
                .map(reward -> new Income(reward.block().toString(), false, reward.height(), reward.amount()));
        Stream<Income> ofReceipts = receipts.stream()
                .map(Receipt::paid)
                .map(paid -> new Income(paid.txid().toString(), true, paid.height(), paid.amount()));
        return Stream.concat(ofRewards, ofReceipts).toList();
    }
}
