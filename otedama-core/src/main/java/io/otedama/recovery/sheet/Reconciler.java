package io.otedama.recovery.sheet;

import static io.otedama.operation.Operation.LEDGER_CLOSE_RESTORE;
import static io.otedama.operation.Operation.PAYOUT_BOOK;
import static io.otedama.operation.Operation.REGIONS_ACCEPT_LOSS;

import io.otedama.Reconciliation;
import io.otedama.Reconciliation.Edits;
import io.otedama.Reconciliation.WalletBalance;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.RegionBook;
import io.otedama.accounting.RestoreState.Stage;
import io.otedama.accounting.SheetApproval;
import io.otedama.block.ChainCoinbase;
import io.otedama.chain.Hash256;
import io.otedama.error.PoolException;
import io.otedama.funds.FundsAudit;
import io.otedama.internal.FutureResults;
import io.otedama.internal.Plurals;
import io.otedama.operation.Operation;
import io.otedama.payment.PayoutRun;
import io.otedama.payment.WalletAccess;
import io.otedama.payment.repair.ApprovedBookings;
import io.otedama.recovery.sheet.Sheet.LostPeriod;
import io.otedama.spi.ReconciliationRecord;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shows and approves the reconciliation sheet of one coin. It keeps nothing between calls: an approval computes the sheet
 * again, and books it only if it has the id that the operator saw. With a wallet it runs on the payment thread, so that no
 * payout comes in between. Methods block, and the caller must not approve concurrently.
 */
public final class Reconciler {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private final RestoredCoin coin;

    /**
     * An approval.
     *
     * @param sheet null if an earlier call had approved it
     * @param record the sequence of the journal record that completed it
     */
    public record Approved(@Nullable Reconciliation sheet, long record) {}

    public Reconciler(RestoredCoin coin) {
        this.coin = coin;
    }

    /**
     * Returns the open sheet, if there is one.
     *
     * @throws PoolException if an edit does not fit it, or the deprecated procedure has this restore
     */
    public Optional<Reconciliation> sheet(Edits edits) {
        return betweenRounds(access -> draft(access, edits).map(Sheet::report));
    }

    /** @throws PoolException unless the open sheet with these edits has this id, or was the last one to be approved */
    public Approved approve(String id, Edits edits) {
        Approved approved = betweenRounds(access -> {
            Approved result = coin.ledger()
                    .ask(accounting -> accounting.reconciliations().approvalOf(id))
                    .map(record -> new Approved(null, record))
                    .orElseGet(
                            () -> journal(id, draft(access, edits).orElseThrow(Reconciler::nothingToApprove), access));
            new ApprovedBookings(coin.ledger(), coin.chain(), coin.clock())
                    .book()
                    .forEach(txid -> access.ifPresent(wallet -> wallet.onBooked(txid)));
            return result;
        });
        PayoutRun payouts = coin.payouts();
        if (payouts != null) {
            var unused = payouts.refresh();
        }
        return approved;
    }

    private static PoolException nothingToApprove() {
        return new PoolException("nothing was booked: no reconciliation sheet is open");
    }

    private Approved journal(String id, Sheet sheet, Optional<WalletAccess> access) {
        Reconciliation report = sheet.report();
        if (!sheet.canBeApproved()) {
            throw new PoolException("nothing was booked: the sheet is not complete. "
                    + Stream.concat(report.waitsFor().stream(), report.problems().stream())
                            .findFirst()
                            .orElseThrow());
        }
        if (!report.id().equals(id)) {
            throw new PoolException("nothing was booked: '" + id + "' is not the id of the open sheet. Either its"
                    + " amounts have changed since it was shown, or the edits differ. Look at the sheet again");
        }
        report.transactions().stream()
                .filter(line -> line.kind() == Reconciliation.Kind.LATER)
                .forEach(line -> access.orElseThrow().markLater(Hash256.ofDisplay(line.txid())));
        SheetApproval approval = sheet.approval();
        long now = coin.clock().epochMillis();
        Stream<Integer> heights = Stream.concat(
                approval.rewards().stream().map(SheetApproval.Reward::height),
                coin.schemes().lostBlocksWithoutWallet().stream().map(ChainCoinbase::height));
        // These come first, so that no crash leaves an approved sheet with outdated schemes.
        coin.ledger()
                .ask(accounting -> accounting.reconciliations().schemeUpdates(heights, coin.isMerged(), now))
                .forEach(this::write);
        long record = 0;
        for (ReconciliationRecord part : ReconciliationRecord.partsOf(now, approval.toBytes())) {
            record = write(part);
        }
        return new Approved(report, record);
    }

    private long write(ReconciliationRecord part) {
        try {
            return coin.ledger().write(part);
        } catch (PoolException e) {
            throw new PoolException(
                    "the approval was not confirmed: a balance has changed meanwhile, or the journal failed. Repeat the"
                            + " command, which never books a sheet twice",
                    e);
        }
    }

    private <T> T betweenRounds(Function<Optional<WalletAccess>, T> task) {
        PayoutRun payouts = coin.payouts();
        if (payouts == null) {
            return task.apply(Optional.empty());
        }
        return FutureResults.await(
                payouts.inspect(access -> task.apply(Optional.of(access))),
                TIMEOUT.toMillis(),
                "could not finish the reconciliation. Check the health of the wallet and the journal, and repeat the command");
    }

    private Optional<Sheet> draft(Optional<WalletAccess> access, Edits edits) {
        if (!coin.ledger().ask(this::hasSheet)) {
            return Optional.empty();
        }
        Findings findings = new Findings();
        LostPeriod period = readPeriod(access, edits, findings);
        if (locateBackupEnd(period, findings)) {
            return draft(access, edits);
        }
        RestoredLedger ledger = coin.ledger()
                .ask(accounting -> new RestoredLedger(
                        accounting, accounting.reconciliations().gap().orElseThrow()));
        if (ledger.approvals > 0 && !ledger.isReopened && period.isEmpty() && !findings.isWaiting()) {
            return Optional.empty();
        }
        boolean mayHaveBeenPaid = ledger.approvals > 0
                || !period.sends().isEmpty()
                || !edits.payments().isEmpty();
        if (ledger.immatureBlocks > 0 && mayHaveBeenPaid) {
            findings.waitFor(ledger.describeImmatureBlocks());
        }
        addWaits(ledger, findings);
        if (!period.income().rewards().isEmpty()) {
            noteRoundPaidTwice(findings);
        }
        PaidEarnings earnings = access.map(wallet -> PaidEarnings.read(coin, wallet, ledger, period.sends()))
                .orElse(PaidEarnings.AS_RESTORED);
        try {
            return Optional.of(new Sheet(coin, ledger, period, earnings, edits, findings));
        } catch (ArithmeticException e) {
            throw new PoolException("the amounts on the sheet are too large to add up. Check their unit", e);
        }
    }

    /** Returns whether the lost period has changed. That happens at most once for the same last block. */
    private boolean locateBackupEnd(LostPeriod period, Findings findings) {
        Set<Hash256> ofBackup = coin.ledger()
                .ask(accounting -> Set.copyOf(
                        accounting.reconciliations().gap().orElseThrow().unassignedInBackup()));
        Map<Integer, Hash256> lost = new HashMap<>();
        period.income().rewards().stream()
                .filter(reward -> !ofBackup.contains(reward.block()))
                .forEach(reward -> lost.put(reward.height(), reward.block()));
        try {
            List<ChainCoinbase> unlisted = coin.schemes().lostBlocksWithoutWallet();
            unlisted.forEach(coinbase -> lost.put(coinbase.height(), coinbase.block()));
            if (!unlisted.isEmpty()) {
                noteUnlistedRewards(unlisted, findings);
                coin.schemes().whyRoundWaits(unlisted.get(0)).ifPresent(findings::waitFor);
            }
            return !findings.isWaiting() && coin.schemes().locateBackupEnd(lost);
        } catch (PoolException e) {
            findings.waitFor("The search for the lost blocks has not finished: " + e.getMessage() + ".");
            return false;
        }
    }

    private void noteUnlistedRewards(List<ChainCoinbase> lost, Findings findings) {
        long total = lost.stream().mapToLong(ChainCoinbase::value).sum();
        findings.note("The chain has " + Plurals.count(lost.size(), "lost block") + " of this pool, worth "
                + coin.format(total)
                + ". The last is "
                + lost.get(lost.size() - 1).block()
                + ". The approval counts the backup's shares as paid by them, but without a wallet"
                + " their rewards are not on this sheet. Unless you have done so, book them when they are mature with "
                + Operation.LEDGER_DEPOSIT
                        .command()
                        .with("--amount", total)
                        .with("--reason", "lost-blocks")
                        .coin(coin.chain())
                + ", and enter what each miner earned of them as its correction.");
        noteRoundPaidTwice(findings);
    }

    private void noteRoundPaidTwice(Findings findings) {
        coin.ledger()
                .ask(accounting -> accounting.reconciliations().schemes().paidOutOfRedivision())
                .forEach((account, amount) -> findings.note(account + " has received " + coin.format(amount)
                        + " from the first block after the restore, for a round that a lost block had ended. The approval"
                        + " cannot take that back, so move it from that account's part to the block's other miners."));
    }

    private boolean hasSheet(Accounting accounting) {
        if (accounting.reconciliations().nextBooking().isPresent()) {
            throw new PoolException("payouts are "
                    + accounting
                            .reconciliations()
                            .whyBalancesWait()
                            .orElseThrow()
                            .apply(coin.chain()));
        }
        Stage stage = accounting.restore().stage();
        if (stage == Stage.WITHOUT_SHEET) {
            throw new PoolException("this restore has no sheet, because " + PAYOUT_BOOK.mention()
                    + " or an older version has begun it. Finish it as docs/appendix/old-copies.md#the-deprecated-procedure describes, and run "
                    + LEDGER_CLOSE_RESTORE.command().coin(coin.chain()));
        }
        return stage.hasSheet();
    }

    private LostPeriod readPeriod(Optional<WalletAccess> wallet, Edits edits, Findings findings) {
        FundsAudit funds = coin.funds();
        boolean lacksHeight =
                coin.ledger().ask(accounting -> accounting.reconciliations().lacksHeight());
        if (lacksHeight) {
            findings.waitFor("The pool has had no block template from a synchronized node since the restore.");
        }
        if (wallet.isEmpty() || funds == null || lacksHeight) {
            return new LostPeriod(LostIncome.inLedger(coin), List.of(), null);
        }
        WalletAccess access = wallet.get();
        Optional<String> obstacle = access.whyNotComparable();
        if (obstacle.isPresent()) {
            findings.waitFor("The wallet cannot be compared with the ledger: " + obstacle.get() + ".");
            return new LostPeriod(LostIncome.inLedger(coin), List.of(), null);
        }
        List<LostSend> sends = LostSend.read(funds.coin(), access, findings);
        LostIncome income = LostIncome.read(coin, funds, access, sends, edits, findings);
        WalletBalance balance = funds.surplusUnlessConflicted(access)
                .map(surplus ->
                        new WalletBalance(access.funds() + funds.coin().policy().coldStorage(), surplus.unexplained()))
                .orElse(null);
        return new LostPeriod(income, sends, balance);
    }

    private void addWaits(RestoredLedger ledger, Findings findings) {
        if (coin.ledger().ask(Accounting::awaitsCoinbaseCheck)) {
            findings.waitFor("The pool is checking the chain for coinbases that paid miners since the backup.");
        }
        List<String> servers =
                coin.primaryLedger().ask(accounting -> laggingServers(accounting.regions(), ledger.boundaryMillis));
        if (!servers.isEmpty()) {
            findings.waitFor(
                    Operation.REGIONS_ACCEPT_LOSS,
                    "Work from before the restore has yet to arrive from "
                            + (servers.size() == 1 ? "the regional server " : "the regional servers ")
                            + String.join(", ", servers)
                            + ". For one that is gone for good, run "
                            + REGIONS_ACCEPT_LOSS.command() + ".");
        }
    }

    private static List<String> laggingServers(RegionBook regions, long boundaryMillis) {
        return regions.unreviewedServers().stream()
                .filter(server -> regions.server(server).untilMillis() < boundaryMillis)
                .toList();
    }
}
