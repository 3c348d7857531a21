package io.otedama.pool.embed;

/** Closes a pool when the JVM shuts down, and unregisters itself if the pool ends first. */
final class ShutdownHook {
    private ShutdownHook() {}

    static void register(Otedama pool) {
        Thread hook = new Thread(pool::close, "otedama-shutdown");
        Runtime.getRuntime().addShutdownHook(hook);
        var unused = pool.termination().thenRun(() -> remove(hook));
    }

    private static void remove(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException shuttingDown) {
            // The hook itself is closing the pool.
        }
    }
}
