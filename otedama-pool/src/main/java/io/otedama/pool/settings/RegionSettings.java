package io.otedama.pool.settings;

import io.otedama.pool.input.Section;
import io.otedama.region.ServerConfig;
import io.otedama.region.SigningKey;
import io.otedama.region.VerifyingKey;
import io.otedama.spi.RegionTransport;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The {@code region} section, which makes this pool a regional server.
 *
 * @param kafka null if the application supplies the transport
 * @param maxLag how long it mines without contact to the main pool; null for the default of the payout scheme
 */
public record RegionSettings(
        String name,
        @Nullable KafkaSettings kafka,
        VerifyingKey mainKey,
        @Nullable Duration maxLag,
        Path keyFile) {
    static final String KEY = "region";

    /** Several message intervals; a shorter limit would close the ports between two replies. */
    private static final Duration MIN_LAG = Duration.ofSeconds(5);

    private static final Duration MAX_LAG = Duration.ofDays(365);

    static boolean isSet(Section root) {
        return RegionKeys.isSet(root, KEY);
    }

    /** Returns null if the section is absent, or after recording a problem with it. */
    static @Nullable RegionSettings read(Section root, @Nullable Path data, CustomParts custom) {
        if (!isSet(root)) {
            return null;
        }
        Section section = root.section(KEY);
        String name = RegionKeys.serverName(section);
        KafkaSettings kafka = KafkaSettings.read(section, custom);
        VerifyingKey mainKey = RegionKeys.publicKey(section, "mainKey", "the main pool");
        Duration maxLag = section.has("maxLag") ? readMaxLag(section) : null;
        Path keyFile = RegionKeys.keyFile(section, data);
        section.end();
        return name == null || mainKey == null || keyFile == null
                ? null
                : new RegionSettings(name, kafka, mainKey, maxLag, keyFile);
    }

    private static Duration readMaxLag(Section section) {
        Duration maxLag = section.seconds("maxLag", Duration.ofDays(1));
        if (maxLag.compareTo(MIN_LAG) < 0 || maxLag.compareTo(MAX_LAG) > 0) {
            section.addProblem(
                    "maxLag",
                    "is " + maxLag.toSeconds() + " seconds",
                    "Use " + MIN_LAG.toSeconds() + " seconds to " + MAX_LAG.toDays() + " days, such as 30m");
        }
        return maxLag;
    }

    /**
     * Returns the engine's form of this section.
     *
     * @param copyFile holds the last copy of the main pool's settings; null to neither read nor write one
     */
    public ServerConfig config(PoolSettings settings, SigningKey key, @Nullable Path copyFile) {
        RegionTransport transport = KafkaSettings.transport(kafka, settings.custom());
        Duration keepBooked = Duration.ofDays(settings.journal().days());
        return new ServerConfig(name, transport, key, mainKey, maxLag, keepBooked, copyFile);
    }
}
