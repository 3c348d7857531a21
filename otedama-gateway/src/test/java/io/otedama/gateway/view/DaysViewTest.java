package io.otedama.gateway.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.spi.EntryEvent;
import io.otedama.spi.EntryKind;
import io.otedama.spi.PaidDays;
import io.otedama.spi.StatementLine;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DaysViewTest {
    private static final long EARLIER = Long.MIN_VALUE;

    private static StatementLine line(EntryKind kind, long day, String reason, long amount) {
        return new StatementLine(new EntryEvent(TimeUnit.DAYS.toMillis(day), day, kind, "", 0, reason), amount);
    }

    private static StatementLine receipt(long first, long last, long amount) {
        return line(EntryKind.RECEIPT, last + 1, new PaidDays(first, last).appendTo("a bonus"), amount);
    }

    /** The period is days 100 to 129, of which the last is today. */
    private static long average(long firstDay, StatementLine... lines) {
        return Objects.requireNonNull(DaysView.average(List.of(lines), 100, firstDay, 128))
                .net();
    }

    @Test
    void theAverageDoesNotDependOnHowOftenTheUpstreamPays() {
        assertThat(average(EARLIER, receipt(110, 116, 70), receipt(117, 123, 70)))
                .isEqualTo(10);
        assertThat(average(EARLIER, receipt(73, 102, 300))).isEqualTo(10);
        assertThat(average(EARLIER, receipt(99, 99, 10), receipt(100, 100, 10))).isEqualTo(10);
        assertThat(average(122, receipt(117, 123, 20))).as("a new customer").isEqualTo(10);
    }

    @Test
    void daysWithoutABlockCountButTodayDoesOnlyAtFirst() {
        assertThat(average(EARLIER, line(EntryKind.BLOCK, 124, "", 70), line(EntryKind.BLOCK, 129, "", 5)))
                .isEqualTo(10);
        assertThat(average(129, line(EntryKind.SHARES, 129, "", 5))).isEqualTo(5);
    }

    @Test
    void theOperatorsReasonIsKeptApartFromTheDays() {
        assertThat(PaidDays.operatorsReason(receipt(1, 2, 5).event())).isEqualTo("a bonus");
        String lookalike = "[2026-01-30/2026-01-31]";
        EntryEvent withBoth = line(EntryKind.RECEIPT, 3, new PaidDays(1, 2).appendTo(lookalike), 5)
                .event();
        assertThat(PaidDays.of(withBoth)).contains(new PaidDays(1, 2));
        assertThat(PaidDays.operatorsReason(withBoth)).isEqualTo(lookalike);
        for (String older : List.of("", "a bonus", "[2026-02-30/2026-02-31]")) {
            EntryEvent event = line(EntryKind.RECEIPT, 1, older, 5).event();
            assertThat(PaidDays.of(event)).isEmpty();
            assertThat(PaidDays.operatorsReason(event)).isEqualTo(older);
        }
    }
}
