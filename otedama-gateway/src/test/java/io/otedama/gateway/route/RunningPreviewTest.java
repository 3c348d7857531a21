package io.otedama.gateway.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.VirtualClock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RunningPreviewTest {
    private final VirtualClock clock = new VirtualClock(1_700_000_000);
    private final RunningPreview previews = new RunningPreview(clock);
    private final CompletableFuture<String> slow = new CompletableFuture<>();

    private boolean resumes(String request) {
        return previews.resumeOrStart(request, CompletableFuture::new).equals(slow);
    }

    @Test
    void onlyTheNextEqualRequestGetsTheResult() {
        previews.keep("book", slow);
        slow.complete("balances");

        assertThat(resumes("cancel")).isFalse();
        assertThat(resumes("book")).isTrue();
        assertThat(resumes("book")).isFalse();
    }

    @Test
    void uncollectedResultIsDiscarded() {
        previews.keep("book", slow);
        slow.complete("balances");
        clock.advance(Duration.ofNanos(RunningPreview.MAX_PAUSE_NS + 1));

        assertThat(resumes("book")).isFalse();
    }
}
