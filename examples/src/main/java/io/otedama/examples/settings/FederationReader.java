package io.otedama.examples.settings;

import io.otedama.examples.input.Section;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads {@code federation}. */
final class FederationReader {
    private static final String NAME = "federation";
    private static final Pattern PUBLIC_HOST = Pattern.compile("[A-Za-z0-9.-]+|[0-9A-Fa-f:.]{2,45}");

    /** Characters of a host that fit into what other pools are told: {@code stratum+tcp://HOST:PORT}. */
    private static final int MAX_HOST = 120;

    /** The same where the authority key of Stratum V2 stands behind it. */
    private static final int MAX_SV2_HOST = 64;

    private FederationReader() {}

    /**
     * @param data where the pool's key is kept
     * @return null when the pool has no federation, or one with mistakes
     */
    static @Nullable FederationSettings read(Section root, @Nullable Path data) {
        Section section = root.section(NAME);
        if (!root.isSection(NAME)) {
            return null;
        }
        Path keyFile = data == null ? Path.of("") : DataDirectory.federationKey(data);
        FederationSettings read =
                section.record(new FederationSettings(keyFile, null, "", List.of()), Map.of("keyFile", ""));
        if (data == null) {
            root.wrong(NAME, "needs a place for the pool's key", "Name a directory with data");
        }
        if (section.elements("members").isEmpty()) {
            section.wrong(
                    "members",
                    "names no pool",
                    "Write the others as KEY@HOST:PORT; `federation key` shows the key of each");
        }
        read.builder().problems().forEach(p -> root.wrong(p.key(), p.problem(), p.remedy()));
        if (read.publicHost() != null) {
            checkPublicHost(root, section, read.publicHost());
        }
        return data == null ? null : read;
    }

    private static void checkPublicHost(Section root, Section section, String host) {
        int most = root.has("sv2") ? MAX_SV2_HOST : MAX_HOST;
        if (!PUBLIC_HOST.matcher(host).matches()) {
            section.wrong(
                    "publicHost",
                    "'" + host + "' is no host name",
                    "Write the name alone, such as pool.example: the ports are those of listen, ports and sv2");
        } else if (host.length() > most) {
            section.wrong(
                    "publicHost",
                    "has " + host.length() + " characters",
                    "Use a name of at most " + most + ", such as an alias (CNAME) of this one");
        } else if (!root.has("payout")) {
            section.wrong("publicHost", "offers a pool that pays no miners", "Set payout, or leave it out");
        }
    }
}
