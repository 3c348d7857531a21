package io.otedama.pool.testkit;

import org.junit.jupiter.api.Assumptions;

/** What becomes of a test that needs a program which this machine lacks. */
final class MissingTool {
    private MissingTool() {}

    /** Never returns: the calling test is skipped, or fails when the environment says {@code CI=true}. */
    static <T> T skipOrFail(String remedy) {
        if ("true".equals(System.getenv("CI"))) {
            throw new AssertionError(remedy);
        }
        return Assumptions.abort(remedy);
    }
}
