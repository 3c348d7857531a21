package io.otedama.spring;

import io.otedama.error.PoolException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Shows why a pool does not start, in place of a stack trace. */
final class PoolFailureAnalyzer extends AbstractFailureAnalyzer<PoolException> {
    @Override
    protected FailureAnalysis analyze(Throwable failure, PoolException reason) {
        return new FailureAnalysis(
                "The mining pool does not start: " + reason.getMessage(),
                "Mend that, or leave the pool out with otedama.enabled=false.",
                reason);
    }
}
