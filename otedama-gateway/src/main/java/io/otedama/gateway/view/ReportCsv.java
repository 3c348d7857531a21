package io.otedama.gateway.view;

import de.siegmar.fastcsv.writer.CsvWriter;
import io.otedama.gateway.csv.SpreadsheetText;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a report as CSV (RFC 4180) for spreadsheets. Amounts are in coins and times in UTC. */
public final class ReportCsv {
    private ReportCsv() {}

    /** Returns the customers, their total, and then the rest of the ledger. The total's row has the period and the notes. */
    public static String of(ReportView report) {
        StringWriter out = new StringWriter();
        try (CsvWriter csv = CsvWriter.builder().build(out)) {
            csv.writeRecord(row(List.of("kind", "account", "coin"), ReportView.FIGURES, "note"));
            report.items().forEach(line -> csv.writeRecord(row(report, "CUSTOMER", line, "")));
            String period = "From " + Instant.ofEpochMilli(report.from()) + " to " + Instant.ofEpochMilli(report.to());
            String notes =
                    Stream.concat(Stream.of(period), report.notes().stream()).collect(Collectors.joining(". "));
            csv.writeRecord(row(report, "TOTAL", report.total(), notes));
            csv.writeRecord(row(report, "PAYOUT_ADDRESSES", report.payoutAddresses(), ""));
            report.pool().forEach(line -> csv.writeRecord(row(report, "POOL", line, "")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toString();
    }

    private static List<String> row(ReportView report, String kind, ReportView.Line line, String note) {
        return row(
                List.of(kind, SpreadsheetText.escape(line.account()), SpreadsheetText.escape(report.ticker())),
                line.cells(report.ticker()),
                note);
    }

    private static List<String> row(List<String> subject, List<String> figures, String note) {
        List<String> cells = new ArrayList<>(subject);
        cells.addAll(figures);
        cells.add(note);
        return cells;
    }
}
