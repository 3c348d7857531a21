package io.otedama.testkit;

import org.junit.jupiter.api.Assumptions;

/** What becomes of a test that needs a program which this machine lacks. */
public final class MissingTool {
    private MissingTool() {}

    /** Never returns: the calling test is skipped, or fails when the environment says {@code CI=true}. */
    public static <T> T skipOrFail(String remedy) {
        if ("true".equals(System.getenv("CI"))) {
            throw new AssertionError(remedy);
        }
        return Assumptions.abort(remedy);
    }
}
