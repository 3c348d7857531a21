package io.otedama.testkit;

import org.junit.jupiter.api.Assumptions;

/** Handles a test that needs a program which is not installed on this host. */
public final class MissingTool {
    private MissingTool() {}

    /** Never returns: skips the calling test, or fails it if the environment has {@code CI=true}. */
    public static <T> T skipOrFail(String remedy) {
        if ("true".equals(System.getenv("CI"))) {
            throw new AssertionError(remedy);
        }
        return skip(remedy);
    }

    /** Never returns: skips the calling test, even in CI. For programs that {@code .ci/run} cannot always obtain. */
    public static <T> T skip(String remedy) {
        return Assumptions.abort(remedy);
    }
}
