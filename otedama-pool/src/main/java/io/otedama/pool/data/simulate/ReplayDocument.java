package io.otedama.pool.data.simulate;

import io.otedama.offline.ReplayReport;
import io.otedama.offline.ReplayReport.Account;
import io.otedama.pool.data.simulate.Document.Cell;
import io.otedama.pool.data.simulate.Document.Figure;
import io.otedama.pool.data.simulate.Document.Section;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Arranges the report of a replayed journal. */
final class ReplayDocument {
    private final ReplayReport report;
    private final NumberText numbers;
    private final List<String> labels;

    private ReplayDocument(ReplayReport report) {
        this.report = report;
        this.numbers = NumberText.of(report.chain());
        this.labels = SchemeLabels.of(
                report.schemes().stream().map(ReplayReport.Scheme::payout).toList());
    }

    static Document of(ReplayReport report) {
        ReplayDocument document = new ReplayDocument(report);
        String summary = report.shares() + " shares and " + report.blocks() + " blocks were recorded from "
                + time(report.from()) + " to " + time(report.to()) + ".";
        return new Document(
                "Payout replay", List.of(summary), List.of(document.credits(), document.reserves()), report.notes());
    }

    private static Instant time(long epochMillis) {
        return Instant.ofEpochMilli(epochMillis).truncatedTo(ChronoUnit.SECONDS);
    }

    private Section credits() {
        List<String> headings = new ArrayList<>(List.of("account", ">expected value", ">recorded"));
        labels.forEach(label -> headings.add(">" + label));
        return new Section(
                "What blocks and shares credit in this period, in " + numbers.symbol(),
                "Payments and corrections are left out, and blocks that are not mature yet are included. The plots show how"
                        + " the credits of the largest miners differ from the recorded ones.",
                headings,
                report.accounts().stream().map(this::row).toList(),
                IntStream.range(0, labels.size()).mapToObj(this::differences).toList());
    }

    private List<Cell> row(Account account) {
        Stream<Long> amounts =
                Stream.concat(Stream.of(account.expectedValue(), account.recorded()), account.simulated().stream());
        return Stream.concat(Stream.of(account.account()), amounts.map(numbers.unit()::format))
                .map(Cell::of)
                .toList();
    }

    private Figure differences(int scheme) {
        SvgPlot plot = SvgPlot.ofRows("difference in " + numbers.symbol()).withReference(0);
        report.accounts().stream().filter(Account::miner).forEach(account -> {
            double difference = numbers.toCoins((double) account.simulated().get(scheme) - account.recorded());
            plot.addRow(account.account(), Math.min(0, difference), difference, Math.max(0, difference));
        });
        return new Figure(report.schemes().get(scheme).payout(), scheme, plot);
    }

    private Section reserves() {
        return new Section(
                "The reserve that would have lasted through this period, in " + numbers.symbol(),
                "This is what one history needed. A simulation with --hashrate shows what others would need.",
                List.of("scheme", ">reserve"),
                IntStream.range(0, labels.size())
                        .mapToObj(scheme -> List.of(
                                Cell.of(labels.get(scheme)),
                                Cell.of(numbers.unit()
                                        .format(report.schemes().get(scheme).reserveNeeded()))))
                        .toList(),
                List.of());
    }
}
