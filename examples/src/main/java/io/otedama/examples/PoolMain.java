package io.otedama.examples;

/**
 * For scripts that name the main class.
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
