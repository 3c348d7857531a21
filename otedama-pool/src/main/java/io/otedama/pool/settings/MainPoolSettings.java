package io.otedama.pool.settings;

import static io.otedama.operation.Operation.REGIONS_KEY;

import io.otedama.error.ConfigurationException;
import io.otedama.pool.input.Section;
import io.otedama.region.MainConfig;
import io.otedama.region.SigningKey;
import io.otedama.region.VerifyingKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@code regions} section, which makes this pool book the shares of regional servers.
 *
 * @param kafka null if the application supplies the transport
 */
public record MainPoolSettings(@Nullable KafkaSettings kafka, Path keyFile, List<MainConfig.Server> servers) {
    static final String KEY = "regions";

    private static final String SERVERS = "servers";
    private static final String SERVERS_REMEDY = "List each regional server as {name: NAME, key: PUBLIC_KEY}";
    private static final Pattern STRATUM =
            Pattern.compile("(?i)(?:stratum\\+tcp://)?((?:[\\w.-]+|\\[[0-9a-f:.]+]):([1-9][0-9]{0,4}))/?");

    public MainPoolSettings {
        servers = List.copyOf(servers);
    }

    /** Returns null if the section is absent, or after recording that there is no data directory. */
    static @Nullable MainPoolSettings read(Section root, @Nullable Path data, CustomParts custom) {
        if (!RegionKeys.isSet(root, KEY)) {
            return null;
        }
        Section section = root.section(KEY);
        KafkaSettings kafka = KafkaSettings.read(section, custom);
        Path keyFile = RegionKeys.keyFile(section, data);
        section.require(SERVERS, SERVERS_REMEDY);
        List<MainConfig.Server> servers = section.sections(SERVERS, "name", SERVERS_REMEDY).stream()
                .flatMap(entry -> Stream.ofNullable(readServer(entry)))
                .toList();
        root.problems().addForNewKeys(MainConfig.problemsOf(servers));
        section.end();
        return keyFile == null ? null : new MainPoolSettings(kafka, keyFile, servers);
    }

    private static MainConfig.@Nullable Server readServer(Section entry) {
        String name = RegionKeys.serverName(entry);
        VerifyingKey key = RegionKeys.publicKey(entry, "key", "that regional server");
        String stratum = readStratum(entry);
        entry.end();
        return name == null || key == null ? null : new MainConfig.Server(name, key, stratum);
    }

    private static String readStratum(Section entry) {
        String text = entry.text("stratum");
        if (text == null) {
            return "";
        }
        Matcher parts = STRATUM.matcher(text);
        if (parts.matches() && Integer.parseInt(parts.group(2)) <= 0xffff) {
            return parts.group(1);
        }
        entry.addProblem("stratum", "is not a host and a port", "Write the HOST:PORT that miners connect to");
        return "";
    }

    /**
     * Returns the main pool's key. Only a standalone pool creates a missing one.
     *
     * @throws ConfigurationException if a cluster node has none, because the servers would reject a key of its own
     */
    public SigningKey key(PoolSettings settings) {
        if (settings.replica() != null && Files.notExists(keyFile)) {
            throw new ConfigurationException(
                    "regions.keyFile",
                    keyFile + " does not exist",
                    "Run " + REGIONS_KEY.command() + " on one cluster node, and copy that file to all the others");
        }
        return SigningKey.loadOrCreate(keyFile);
    }

    /** Returns the engine's form of this section. */
    public MainConfig open(PoolSettings settings) {
        return new MainConfig(KafkaSettings.transport(kafka, settings.custom()), key(settings), servers);
    }
}
