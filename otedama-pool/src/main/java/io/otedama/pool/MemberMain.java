package io.otedama.pool;

import io.otedama.pool.console.ExitCode;

/** The command line for a process that another one has started, and that ends with it, however that one ends. */
final class MemberMain {
    private MemberMain() {}

    public static void main(String[] args) {
        ProcessHandle.current().parent().ifPresent(parent -> {
            var unused = parent.onExit().thenRun(() -> Runtime.getRuntime().halt(ExitCode.FAILURE));
        });
        PoolMain.main(args);
    }
}
