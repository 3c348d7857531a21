package io.otedama.examples;

/**
 * The former main class, kept for scripts that refer to it.
 *
 * @deprecated use {@link io.otedama.pool.PoolMain}
 */
@Deprecated
public final class PoolMain {
    private PoolMain() {}

    public static void main(String[] args) {
        io.otedama.pool.PoolMain.main(args);
    }
}
