package io.otedama.gateway.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.spi.PeriodReport;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A figure that cannot be known is never shown as 0. */
class ReportViewTest {
    private static final List<PeriodReport.Row> ROWS = List.of(
            new PeriodReport.Row("address", true, 0, 0, 0L, 0, -40, null),
            new PeriodReport.Row("known", false, 0, 98, 2L, 0, 40, 9_999L),
            new PeriodReport.Row("older", false, 0, 50, null, 0, 0, null));

    private static ReportView view(boolean isComplete) {
        return ReportView.of(new PeriodReport(0, 1, isComplete, ROWS), List.of(), "BTC");
    }

    @Test
    void oneUnknownCommissionMakesTheTotalUnknown() {
        assertThat(ReportCsv.of(view(true)))
                .contains("TOTAL,,BTC,0.00000000,unknown,unknown,0.00000148", "store rebuild", "99.99%");
    }

    @Test
    void periodBeforeTheHistoryHasNoFigures() {
        assertThat(ReportCsv.of(view(false))).contains("Choose a later start").doesNotContain(",0.0");
    }

    @Test
    void theCoinColumnIsTheTickerByWhichScriptsSelectRows() {
        assertThat(ReportCsv.of(ReportView.of(new PeriodReport(0, 1, true, ROWS), List.of(), "XEC")))
                .contains("TOTAL,,XEC,");
    }

    @Test
    void payoutAddressIsNoCustomer() {
        assertThat(view(true).customers()).isEqualTo(2);
        assertThat(view(true).payoutAddresses().closing()).isEqualTo(40);
    }
}
