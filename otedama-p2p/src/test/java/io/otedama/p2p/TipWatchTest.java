package io.otedama.p2p;

import static io.otedama.testkit.Issues.raised;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.health.HealthCode;
import io.otedama.p2p.link.LinkFailures;
import io.otedama.p2p.link.Member;
import io.otedama.p2p.link.PeerKey;
import io.otedama.p2p.wire.LinkMessage.Tip;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TipWatchTest {
    private static final PeerKey OTHER = new PeerKey("0a".repeat(32));

    private long nowNs;
    private final TipWatch watch = new TipWatch(() -> nowNs, true, true);

    private static Tip tip(int height, int branch) {
        byte[] hash = new byte[32];
        hash[0] = (byte) height;
        hash[1] = (byte) branch;
        return new Tip(height, Hash256.ofInternal(hash));
    }

    private void advanceMinutes(long minutes) {
        nowNs += TimeUnit.MINUTES.toNanos(minutes);
    }

    @Test
    void stalledNodeIsReportedAfterDelay() {
        watch.onOwnTip(tip(100, 0));
        watch.onTip(OTHER, tip(102, 0));
        advanceMinutes(60);
        assertThat(watch.lastingDifference(OTHER)).isEmpty(); // Two blocks in quick succession are common.
        watch.onTip(OTHER, tip(103, 0));
        assertThat(watch.lastingDifference(OTHER)).isEmpty();
        advanceMinutes(TipWatch.ALERT_AFTER_MINUTES);
        assertThat(watch.lastingDifference(OTHER).orElseThrow())
                .contains("builds on block 103, this pool on 100")
                .contains("has peers");
        raised(
                        HealthCode.PEER_ON_OTHER_CHAIN,
                        () -> MemberReport.of(new Member(OTHER, null, 0), true, new LinkFailures(), watch)
                                .health())
                .endsAfter(() -> watch.onOwnTip(tip(103, 0)));
        assertThat(watch.lastingDifference(OTHER)).isEmpty();
    }

    @Test
    void disabledWatchReportsNothing() {
        TipWatch disabled = new TipWatch(() -> nowNs, false, true);
        disabled.onOwnTip(tip(100, 0));
        disabled.onTip(OTHER, tip(110, 0));
        advanceMinutes(TipWatch.ALERT_AFTER_MINUTES);
        assertThat(disabled.lastingDifference(OTHER)).isEmpty();
    }

    @Test
    void poolWithoutTemplateIsReportedAsHavingNoTip() {
        watch.onTip(OTHER, tip(103, 0));
        advanceMinutes(TipWatch.ALERT_AFTER_MINUTES);
        assertThat(watch.lastingDifference(OTHER).orElseThrow())
                .contains("on block 103, this pool on none yet; check that");
    }

    @Test
    void resolvedForkIsNotReportedAsSplit() {
        watch.onOwnTip(tip(5, 1));
        watch.onTip(OTHER, tip(5, 0));
        // These build on the peer's block 5, which our node never reported as its tip.
        for (int height = 6; height <= 8; height++) {
            watch.onOwnTip(tip(height, 0));
            watch.onTip(OTHER, tip(height, 0));
            advanceMinutes(60);
            assertThat(watch.lastingDifference(OTHER)).isEmpty();
        }
    }

    @Test
    void reportsLastingSplitWithItsHeightButNotBriefFork() {
        for (int height = 1; height <= 5; height++) {
            watch.onOwnTip(tip(height, 0));
            watch.onTip(OTHER, tip(height, height < 5 ? 0 : 1));
        }
        advanceMinutes(60);
        assertThat(watch.lastingDifference(OTHER)).isEmpty();
        for (int height = 6; height <= 7; height++) {
            watch.onOwnTip(tip(height, 0));
            watch.onTip(OTHER, tip(height, 1));
        }
        advanceMinutes(TipWatch.ALERT_AFTER_MINUTES);
        assertThat(watch.lastingDifference(OTHER).orElseThrow()).contains("split at or before block 5");
        watch.onOwnTip(tip(5, 1)); // Our node has switched to the peer's branch.
        watch.onOwnTip(tip(6, 1));
        watch.onOwnTip(tip(7, 1));
        assertThat(watch.lastingDifference(OTHER)).isEmpty();
    }
}
