package io.otedama.watch;

/** Decides how long a start waits for a node that is syncing. Called by the thread that starts the pool; must not block. */
public interface SyncWait {
    /** Returns whether the start timeout is suspended at this moment. */
    boolean suspendsTimeout();

    /** Called, repeatedly, once the start lacks only a template and the node has kept reporting that it is syncing. */
    default void onWaiting() {}
}
