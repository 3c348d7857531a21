package io.otedama.spring;

import io.otedama.error.PoolException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.util.ClassUtils;

/** Reports why the pool failed to start, in place of a stack trace. */
final class PoolFailureAnalyzer extends AbstractFailureAnalyzer<PoolException> {
    private static final String ACTION = "Correct the cause above, or disable the pool with otedama.enabled=false.";
    private static final String IN_TESTS = " Spring keeps the context of each test configuration running, so each needs"
            + " its own data directory and ports: set otedama.data=target/pools/${random.uuid},"
            + " otedama.listen=127.0.0.1:0 and otedama.http=off.";

    @Override
    protected FailureAnalysis analyze(Throwable failure, PoolException reason) {
        boolean inTests = ClassUtils.isPresent("org.springframework.test.context.TestContext", null);
        return new FailureAnalysis(
                "The mining pool failed to start: " + reason.getMessage(), ACTION + (inTests ? IN_TESTS : ""), reason);
    }
}
