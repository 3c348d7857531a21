package io.otedama.pool.backup;

import java.io.IOException;

/** An object that is missing or cannot be used, in a target that responds. Trying again does not help. */
public final class DamagedObjectException extends IOException {
    private static final long serialVersionUID = 1L;

    DamagedObjectException(String name, String problem) {
        super("object " + name + " " + problem);
    }
}
