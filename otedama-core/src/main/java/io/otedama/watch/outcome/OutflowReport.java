package io.otedama.watch.outcome;

import static io.otedama.operation.Operation.LEDGER_WITHDRAW;
import static io.otedama.operation.Operation.PAYOUT_IGNORE;

import io.otedama.accounting.OutsideSend;
import io.otedama.funds.Outflows;
import io.otedama.operation.PrintedCommand;
import java.util.List;
import java.util.Map;

/** Describes the outflows that no booking explains, with the command for the oldest one. */
final class OutflowReport {
    private OutflowReport() {}

    /** Names the transactions that wait for the operator, as an addition to the check's summary. */
    static String summary(CheckedCoin coin, Outflows outflows) {
        return (outflows.unexplained().isEmpty() ? "" : "; " + describe(coin, outflows.unexplained()))
                + outflows.suspectedPayment()
                        .map(txid -> "; the wallet has sent transaction " + txid + ", which the journal lacks")
                        .orElse("");
    }

    static Finding finding(CheckedCoin coin, Outflows outflows) {
        OutsideSend oldest = outflows.unexplained().get(0);
        String booking = outflows.bookable() == 0
                ? ". To end this report: "
                : ". To book " + (outflows.bookable() < oldest.unbooked() ? "their part as withdrawn" : "it") + ": "
                        + booking(coin, outflows)
                        + ". If it is booked already, or the coins belonged to no account: ";
        // The remedy of a shortfall may take the place of this finding's.
        String excess = outflows.bookable() < oldest.unbooked()
                ? ". If it went to cold storage or to the pool's next wallet, change only the settings. It exceeds the pool's own accounts"
                : "";
        // The fee is not in cold storage.
        long arrived = Math.min(oldest.sent(), oldest.unbooked());
        String cold =
                arrived == 0 ? "" : ". For cold storage, add " + coin.format(arrived) + " to payments.coldStorage";
        String detail = describe(coin, outflows.unexplained())
                + cold
                + excess
                + booking
                + PAYOUT_IGNORE
                        .command(oldest.txid())
                        .with("--reason", "outflow-reviewed")
                        .coin(coin.chain());
        long total =
                outflows.unexplained().stream().mapToLong(OutsideSend::unbooked).sum();
        return new Finding(Problem.OUTFLOW_UNEXPLAINED, detail, total, Map.of(), true);
    }

    private static PrintedCommand booking(CheckedCoin coin, Outflows outflows) {
        return LEDGER_WITHDRAW
                .command()
                .with("--amount", outflows.bookable())
                .with("--reason", "outflow")
                .with("--from", outflows.account())
                .with("--reference", outflows.reference())
                .coin(coin.chain());
    }

    private static String describe(CheckedCoin coin, List<OutsideSend> sends) {
        OutsideSend oldest = sends.get(0);
        long later = sends.stream().skip(1).mapToLong(OutsideSend::unbooked).sum();
        return (later == 0
                        ? ""
                        : sends.size() + " outflows of " + coin.format(later + oldest.unbooked())
                                + " are not booked. First, ")
                + coin.format(oldest.total()) + " left the wallet "
                + (oldest.sent() == 0 ? "as an unusually high or frequent transfer fee in" : "in")
                + " transaction " + oldest.txid() + ", which the pool did not make"
                + (oldest.booked() == 0 ? "" : ", and " + coin.format(oldest.unbooked()) + " of that is not booked");
    }
}
