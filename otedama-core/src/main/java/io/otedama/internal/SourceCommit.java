package io.otedama.internal;

import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.Properties;

/**
 * The Git commit from which Otedama was built. It is read from a resource, because an application that shades Otedama
 * replaces the manifest.
 *
 * @param id the first 12 digits of its hash, followed by {@code -dirty} if the sources had uncommitted changes
 * @param date when it was committed
 */
public record SourceCommit(String id, Instant date) {
    /** What the build records, and {@code --version} prints, in place of both values if there is no commit. */
    public static final String UNKNOWN = "unknown";

    private static final String RESOURCE = "/META-INF/otedama/otedama-core.properties";
    private static final Optional<SourceCommit> OF_THIS_BUILD = read();

    /** Returns the commit; empty if the build could not determine it. */
    public static Optional<SourceCommit> ofThisBuild() {
        return OF_THIS_BUILD;
    }

    private static Optional<SourceCommit> read() {
        try (InputStream in = SourceCommit.class.getResourceAsStream(RESOURCE)) {
            Properties values = new Properties();
            if (in != null) {
                values.load(in);
            }
            return Optional.ofNullable(values.getProperty("commit"))
                    .filter(id -> !id.equals(UNKNOWN))
                    .map(id -> new SourceCommit(id, Instant.parse(values.getProperty("date", UNKNOWN))));
        } catch (IOException | DateTimeParseException e) {
            // No logger is kept, because --version would have to wait for the logging system to start.
            Log.of(SourceCommit.class)
                    .warn("The commit of this build is unknown, because {} cannot be read", RESOURCE, e);
            return Optional.empty();
        }
    }
}
