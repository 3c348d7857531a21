package io.otedama.pool;

import io.otedama.pool.console.ExitCode;

/**
 * The entry point of the child processes that {@code demo --members} and {@code drill} start. It runs the normal
 * command line, and exits when the parent process does.
 */
final class ClusterNodeMain {
    private ClusterNodeMain() {}

    public static void main(String[] args) {
        ProcessHandle.current().parent().ifPresent(parent -> {
            var unused = parent.onExit().thenRun(() -> Runtime.getRuntime().halt(ExitCode.FAILURE));
        });
        PoolMain.main(args);
    }
}
