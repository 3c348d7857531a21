package io.otedama.operator;

import io.otedama.Correction;
import io.otedama.CorrectionReport;
import io.otedama.accounting.Accounting;
import io.otedama.activity.Details;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.internal.FutureResults;
import io.otedama.internal.LittleEndian;
import io.otedama.internal.Log;
import io.otedama.ledger.AccountTable;
import io.otedama.operation.Operation;
import io.otedama.spi.CorrectionRecord;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Transfers an unpaid balance from one account to another, as far as the {@link CorrectionRules} allow. */
public record CorrectionAction(Correction correction) implements OperatorAction<CorrectionReport> {
    private static final Log LOG = Log.of(CorrectionAction.class);

    @Override
    public Operation operation() {
        return Operation.LEDGER_CORRECT;
    }

    @Override
    public boolean countsEachTime() {
        return correction.reference() == null;
    }

    @Override
    public String describeArguments(Network chain) {
        return new Details()
                .add("from", correction.from())
                .add("to", correction.to())
                .amount("amount", correction.amount(), chain)
                .flag("whole balance", correction.amount() == null)
                .add("reason", correction.reason())
                .flag("additional", correction.additional())
                .add("reference", correction.reference())
                .toString();
    }

    @Override
    public CorrectionReport preview(CoinLedger ledger) {
        CorrectionReport plan = plan(ledger);
        long credited = plan.to().after() - plan.to().before();
        if (credited > 0 && isOperators(plan.from()) && !isOperators(plan.to())) {
            new WalletCover(ledger).requireSpare(credited);
            return plan(ledger); // Balances may have changed while the wallet was read.
        }
        return plan;
    }

    private static boolean isOperators(CorrectionReport.Side side) {
        return AccountTable.isOwn(side.account()) && !side.account().equals(AccountTable.UNASSIGNED);
    }

    private CorrectionReport plan(CoinLedger ledger) {
        return FutureResults.await(
                ledger.gate().query(accounting -> rules(accounting, ledger).check(correction)),
                "the ledger did not respond; nothing was moved");
    }

    private static CorrectionRules rules(Accounting accounting, CoinLedger ledger) {
        return new CorrectionRules(accounting, ledger.chain(), ledger.clock().epochMillis());
    }

    @Override
    public CorrectionReport apply(CoinLedger ledger) {
        CorrectionReport plan = preview(ledger);
        if (plan.repeated()) {
            return plan;
        }
        CorrectionRecord record = record(plan, ledger);
        String reference = correction.reference();
        long sequence = ledger.write(reference == null ? record : record.withReference(reference));
        if (plan.alreadyPaid() > 0) {
            LOG.warn(
                    "{} of the correction in favour of {} went to pool:fee, because payments booked after a restore"
                            + " had already paid it. If it is owed on top of them, repeat that amount as additional",
                    CoinUnit.of(ledger.chain()).format(plan.alreadyPaid()),
                    plan.to().account());
        }
        return new CorrectionReport(plan.from(), plan.to(), plan.amount(), sequence, plan.alreadyPaid());
    }

    private CorrectionRecord record(CorrectionReport plan, CoinLedger ledger) {
        long epochMillis = ledger.clock().epochMillis();
        String reason = correction.reason();
        String from = plan.from().account();
        String to = plan.to().account();
        ByteBuffer bytes =
                LittleEndian.bytes(64 + from.length() + to.length() + reason.getBytes(StandardCharsets.UTF_8).length);
        CorrectionRecord record = new CorrectionRecord().encode(bytes, epochMillis, plan.amount(), from, to, reason);
        if (ledger.gate().ask(accounting -> rules(accounting, ledger).isReturn(from, to))) {
            return record.asReturn();
        }
        return correction.additional() ? record.asAdditional() : record;
    }
}
