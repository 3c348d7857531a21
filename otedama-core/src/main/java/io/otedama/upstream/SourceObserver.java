package io.otedama.upstream;

import io.otedama.annotation.Internal;
import io.otedama.job.Solution;
import io.otedama.security.detect.AlarmKind;
import io.otedama.spi.UpstreamVerdict;

/** Receives what a {@link SourceSwitch} has to report. Called on any thread; implementations do not block. */
@Internal
public interface SourceObserver {

    /**
     * Called when the miners have switched to this source, because the previous one failed or a preferred one has
     * recovered.
     */
    void onFailover(String source);

    /** Called when a share has solved a block on an upstream's job and was forwarded. */
    void onBlock(String source, Solution solution);

    void onVerdict(UpstreamVerdict verdict);

    void onAlarm(AlarmKind kind, String subject, String detail);
}
