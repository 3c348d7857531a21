package io.otedama.pool.settings;

import io.otedama.error.ConfigurationException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The user that the systemd units run as. */
public final class ServiceUser {
    public static final String NAME = "otedama";

    private static final Path PACKAGED_COMMAND = Path.of("/usr/bin/otedama");

    private ServiceUser() {}

    /** Returns whether this process runs as the Debian package's user, which an operator becomes only with sudo. */
    public static boolean isCurrent() {
        return NAME.equals(System.getProperty("user.name")) && Files.exists(PACKAGED_COMMAND);
    }

    /**
     * Call before writing to a data directory or its backup.
     *
     * @param data need not exist yet
     * @throws ConfigurationException if root would leave files there that the service cannot open
     */
    public static void rejectRoot(Path data) {
        if ("root".equals(System.getProperty("user.name")) && owns(data)) {
            throw new ConfigurationException(
                    "data",
                    data + " belongs to the user " + NAME + ", who could not open the files that root creates",
                    "Run this command with sudo -u " + NAME);
        }
    }

    private static boolean owns(Path data) {
        for (Path path = data.toAbsolutePath(); path != null; path = path.getParent()) {
            try {
                return Files.getOwner(path).getName().equals(NAME);
            } catch (IOException e) {
                // It would be created in its parent.
            }
        }
        return false;
    }
}
