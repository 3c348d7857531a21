package io.otedama.region;

import io.otedama.error.ConfigurationException;
import io.otedama.spi.RegionTransport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a regional server.
 *
 * @param maxLag how long it mines without contact to the main pool; null for the default of the payout scheme
 * @param keepBooked how long journal records are kept after the main pool has booked them
 * @param copyFile holds the last copy of the main pool's settings and account names; null to keep none
 */
public record ServerConfig(
        String name,
        RegionTransport transport,
        SigningKey key,
        VerifyingKey mainKey,
        @Nullable Duration maxLag,
        Duration keepBooked,
        @Nullable Path copyFile) {
    /** Describes the names that {@link #isName} accepts. */
    public static final String NAME_RULE = "1 to 24 lower-case letters, digits and hyphens";

    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,23}");

    /** @throws ConfigurationException if the name is invalid */
    public ServerConfig {
        requireName("region.name", name);
    }

    public static boolean isName(String text) {
        return NAME.matcher(text).matches();
    }

    static void requireName(String key, String name) {
        if (!isName(name)) {
            throw new ConfigurationException(key, "'" + name + "' is not a server name", "Use " + NAME_RULE);
        }
    }

    /** Shares that are paid from a reserve are a debt that the main pool cannot see, so they stop much sooner. */
    Duration maxLagUnder(SharedSettings settings) {
        return Objects.requireNonNullElse(
                maxLag, settings.payout().usesReserve() ? Duration.ofMinutes(10) : Duration.ofDays(1));
    }
}
