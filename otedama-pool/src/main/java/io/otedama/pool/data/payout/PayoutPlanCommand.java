package io.otedama.pool.data.payout;

import static io.otedama.operation.Operation.LEDGER_RECONCILE;
import static io.otedama.operation.Operation.PAYOUT_STATUS;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.otedama.OfflineCoin;
import io.otedama.OfflineLedger;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.error.PoolException;
import io.otedama.operator.BackUpAction;
import io.otedama.operator.PayoutWaitQuery;
import io.otedama.payment.PaymentPlanner;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.PayoutPlan;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.TextTable;
import io.otedama.pool.data.LedgerDataCommand;
import io.otedama.pool.data.amounts.PlanStates;
import io.otedama.pool.request.RequestSender;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.PoolClock;
import io.otedama.storage.journal.JournalReader;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The {@code payout plan} command: shows who the next payout run would pay. */
@Command(
        name = "plan",
        description =
                "Lists who would be paid now, in how many transactions, and who is left out and why. Sends nothing.")
public final class PayoutPlanCommand extends LedgerDataCommand {
    static final String UNCHECKED_COINBASES = "the data directory was restored from a backup, and later coinbases may"
            + " already have paid these balances. Run the pool until it has checked the chain, then try again";

    @Mixin
    private final PayoutOptions options = new PayoutOptions();

    @Override
    protected int execute(JournalReader journal) {
        OfflineLedger ledger = loadLedger(journal);
        if (ledger.awaitsCoinbaseCheck()) {
            return fail(ExitCode.FAILURE, UNCHECKED_COINBASES);
        }
        if (ledger.awaitsBackupCheck()) {
            requirePrimaryBackupCheck(journal);
        }
        awaitBackup(journal, ledger.sequence());
        if (ledger.hasOpenRestore()) {
            output().printMessage("the ledger is an old copy, so this plan may list balances"
                    + " that you have already paid. Finish the restore with " + suggest(LEDGER_RECONCILE.command())
                    + " before you pay from it");
        }
        Network chain = coin().network(ledger).orElse(null);
        if (chain != null && ledger.listensForSecondPool() && isInUse()) {
            requireStartupChecks(chain);
        }
        PaymentPolicy policy = chain == null ? options.policy() : options.policy(location(), coin(), chain);
        long now = PoolClock.system().epochMillis();
        long rejectedSinceMillis = now - PaymentPlanner.REFUSED_REST.toMillis();
        PayoutPlan plan = chain == null
                ? new PayoutPlan(List.of(), List.of())
                : new PaymentPlanner(policy, chain).plan(ledger.payables(rejectedSinceMillis, chain), now);
        List<Row> rows = rows(plan);
        if (isJson()) {
            output().json(new Report(
                    unitName(ledger),
                    ledger.sequence(),
                    policy.threshold(),
                    plan.batches().size(),
                    plan.total(),
                    rows,
                    plan.transfers().stream().map(TransferRow::of).toList()));
            return ExitCode.OK;
        }
        CoinUnit coinUnit = coinUnit(ledger);
        TextTable table = new TextTable("account", ">payable", "now");
        plan.transfers()
                .forEach(transfer ->
                        table.row(transfer.account(), coinUnit.format(transfer.total()), PlanStates.TRANSFERRED));
        rows.forEach(row -> table.row(row.address, coinUnit.format(row.payable), row.paid ? "to be paid" : row.reason));
        output().table(table);
        plan.transfers()
                .forEach(transfer -> transfer.amounts()
                        .forEach((address, amount) -> output().note(transfer.account() + " transfers "
                                + coinUnit.format(amount) + " to " + address)));
        long pending = ledger.payments().stream()
                .mapToLong(PayoutStatusCommand::debited)
                .sum();
        if (pending > 0) {
            output().note("not listed: " + coinUnit.format(pending) + " in pending payments, see "
                    + suggest(PAYOUT_STATUS.command()));
        }
        return ExitCode.OK;
    }

    /** The check may show that the backup is an old copy. It never runs for a coin that is no longer merge-mined. */
    private void requirePrimaryBackupCheck(JournalReader journal) {
        if (coin().isOwn()
                || OfflineLedger.latest(journal, snapshots(), progress(journal), output()::note)
                        .awaitsBackupCheck()) {
            throw new PoolException("the data directory was restored from a backup, which may lack later payments."
                    + " Run the pool until it has checked that with its node and wallet, then try again");
        }
        output().printMessage("the pool has not checked this coin for what its restored backup lacks. If it still"
                + " merge-mines the coin, run it until this message ends before you pay from this plan");
    }

    /** A copy of a main pool lists the same balances as the original, and takes some seconds to learn that it is one. */
    private void requireStartupChecks(Network chain) {
        PayoutWaitQuery.Report report;
        try {
            report = new RequestSender(data())
                    .preview(chain, new PayoutWaitQuery(), PayoutWaitQuery.Report.class)
                    .orElseThrow(() -> new PoolException(RequestSender.NOT_TAKEN));
        } catch (PoolException e) { // Any user who can read the journal may see a plan, on any cluster node.
            output().printMessage("the running pool could not be asked whether it is a second main pool. Before you"
                    + " pay from this plan, repeat the command as the pool's user, in a cluster on the leader's host");
            return;
        }
        String reason = report.reason();
        if (reason != null) {
            throw new PoolException(reason);
        }
    }

    /** Operators pay from the plan, so a restore must not be able to take back what it shows. */
    private void awaitBackup(JournalReader journal, long sequence) {
        long backedUp = journal.backup().backedUpSequence();
        if (backedUp == Long.MAX_VALUE) {
            return;
        }
        Network primary;
        try (LedgerStore snapshots = snapshots()) {
            primary = OfflineCoin.OWN.requireNetwork(journal, snapshots);
        }
        boolean isConfirmed = isInUse()
                && new RequestSender(data())
                        .send(primary, new BackUpAction(), Long.class)
                        .isPresent();
        if (!isConfirmed && backedUp < sequence) {
            throw new PoolException(
                    "the balances are not backed up yet, and no pool is running here that could upload them."
                            + " Start the pool, then try again. In a cluster, run this on the leader's host");
        }
    }

    private record Report(
            String unit,
            long sequence,
            long threshold,
            int transactions,
            long total,
            List<Row> accounts,
            List<TransferRow> transfers) {}

    private record TransferRow(String account, long amount, List<Part> to) {
        private record Part(String address, long amount) {}

        static TransferRow of(PayoutPlan.Transfer transfer) {
            return new TransferRow(
                    transfer.account(),
                    transfer.total(),
                    transfer.amounts().entrySet().stream()
                            .map(part -> new Part(part.getKey(), part.getValue()))
                            .toList());
        }
    }

    @JsonPropertyOrder({"address", "payable", "paid-now"})
    private record Row(
            String address,
            long payable,
            @JsonProperty("paid-now") boolean paid,
            String reason) {}

    private static List<Row> rows(PayoutPlan plan) {
        List<Row> all = new ArrayList<>();
        plan.batches().stream()
                .flatMap(batch -> batch.payees().stream())
                .forEach(p -> all.add(new Row(p.address(), p.output().amount(), true, "")));
        plan.skipped().forEach(s -> all.add(new Row(s.account(), s.payable(), false, PlanStates.of(s.reason()))));
        return all;
    }
}
