package io.otedama.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.metrics.RejectReason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the rejection reason of each verdict, on which statistics, alarms and the guard rely. */
class ShareVerdictTest {
    @Test
    void unknownJobIsClassifiedAsStale() {
        assertThat(ShareVerdict.JOB_NOT_FOUND.reason())
                .isEqualTo(ShareVerdict.STALE.reason())
                .isEqualTo(RejectReason.STALE);
        assertThat(ShareVerdict.JOB_NOT_FOUND.code()).isEqualTo(ShareVerdict.STALE.code());
    }

    @ParameterizedTest
    @CsvSource({"DUPLICATE, DUPLICATE", "BAD_EXTRANONCE2, MALFORMED", "JOURNAL_UNAVAILABLE, OTHER", "OVERLOADED, OTHER"
    })
    void otherVerdictsMapToTheirRejectReason(ShareVerdict verdict, RejectReason reason) {
        assertThat(verdict.reason()).isEqualTo(reason);
    }
}
