package io.otedama.testkit;

import java.nio.file.Path;
import java.util.Map;

/** Keeps a program's files out of the user's home directory. Chromium writes some there even if it is given a profile. */
public final class TemporaryHome {
    private TemporaryHome() {}

    /** Returns the environment variables that make this directory the program's home. */
    public static Map<String, String> in(Path directory) {
        return Map.of(
                "HOME", directory.toString(),
                "XDG_CACHE_HOME", directory.resolve(".cache").toString(),
                "XDG_CONFIG_HOME", directory.resolve(".config").toString(),
                "XDG_DATA_HOME", directory.resolve(".local/share").toString());
    }
}
