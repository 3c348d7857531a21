package io.otedama.pool.backup;

import java.io.IOException;

/** An object that is missing or cannot be used, in a target that responds. Trying again does not help. */
public final class DamagedObjectException extends IOException {
    private static final long serialVersionUID = 1L;

    private final String objectName;

    DamagedObjectException(String name, String problem) {
        super("object " + name + " " + problem);
        this.objectName = name;
    }

    static DamagedObjectException missing(String name) {
        return new DamagedObjectException(name, "is missing");
    }

    String objectName() {
        return objectName;
    }
}
