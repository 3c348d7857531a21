package io.otedama.stratum.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.share.ShareVerdict;
import io.otedama.stratum.transport.StratumLimits;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Measures how many requests of a flood are read in ten seconds, when the limit allows 110. */
class RequestPaceTest {
    private static final int LIMIT = 110;

    /**
     * Cycles through the verdicts and returns the number of requests read. Null stands for a request that is not a
     * share.
     */
    private static int requestsRead(@Nullable ShareVerdict... verdicts) {
        RequestRateLimiter pace = new RequestRateLimiter(
                StratumLimits.builder()
                        .requestBurst(10)
                        .maxRequestsPerSecond(10)
                        .build(),
                0);
        int count = 0;
        for (long nowNs = 0; nowNs <= 10_000_000_000L; nowNs += 1_000_000) {
            while (pace.isReady(nowNs)) {
                pace.onRequest(nowNs);
                ShareVerdict verdict = verdicts[count++ % verdicts.length];
                if (verdict != null) {
                    pace.onShare(verdict, false, nowNs);
                }
            }
        }
        return count;
    }

    @ParameterizedTest
    @EnumSource(names = {"LOW_DIFFICULTY", "BAD_EXTRANONCE2", "UNAUTHORIZED", "TIME_TOO_NEW", "PENDING"})
    void invalidOrExpensiveSharesStayWithinRequestLimit(ShareVerdict verdict) {
        assertThat(requestsRead(verdict)).isBetween(LIMIT, LIMIT + 1);
    }

    @Test
    void interleavedHonestSharesDoNotRaiseLimitForOtherRequests() {
        assertThat(requestsRead(new ShareVerdict[] {null})).isEqualTo(LIMIT);
        assertThat(requestsRead(ShareVerdict.STALE, null) / 2).isLessThanOrEqualTo(LIMIT);
        ShareVerdict[] many = new ShareVerdict[10];
        Arrays.fill(many, 0, 9, ShareVerdict.OVERLOADED);
        assertThat(requestsRead(many) / 10).isLessThanOrEqualTo(LIMIT);
    }

    @ParameterizedTest
    @EnumSource(names = {"OVERLOADED", "STALE", "JOB_NOT_FOUND"})
    void honestSharesHaveHigherButFiniteLimit(ShareVerdict verdict) {
        int max = LIMIT * (1 + RequestRateLimiter.SHARE_FACTOR) + 1;
        assertThat(requestsRead(verdict)).isBetween(max - LIMIT, max);
    }
}
