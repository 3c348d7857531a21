package io.otedama.pool.settings;

import static io.otedama.operation.Operation.REGIONS_KEY;

import io.otedama.pool.input.Section;
import io.otedama.region.ServerConfig;
import io.otedama.region.VerifyingKey;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the settings keys that the {@code region} and {@code regions} sections have in common. */
final class RegionKeys {
    private RegionKeys() {}

    /**
     * Returns whether the section is set. Not every variable with its prefix counts: for a service named {@code
     * otedama-region}, Kubernetes puts {@code OTEDAMA_REGION_PORT} into the main pool's container too.
     */
    static boolean isSet(Section root, String name) {
        Section section = root.section(name);
        return root.isSection(name)
                && (!root.elements(name).isEmpty()
                        || Stream.of("name", "kafka", "mainKey", "servers").anyMatch(section::has));
    }

    /** Returns null after recording that the name is missing or invalid. */
    static @Nullable String serverName(Section section) {
        String remedy = "Name the regional server with " + ServerConfig.NAME_RULE + ", such as eu1";
        section.require("name", remedy);
        String name = section.word("name");
        if (name != null && !ServerConfig.isName(name)) {
            section.addProblem("name", "'" + name + "' is not a server name", remedy);
            return null;
        }
        return name;
    }

    /** Returns null after recording that the key is missing or invalid. The value may be a misplaced private key. */
    static @Nullable VerifyingKey publicKey(Section section, String name, String owner) {
        String remedy =
                "Copy the 64 hexadecimal digits that " + REGIONS_KEY.command().elsewhere() + " prints on " + owner;
        section.require(name, remedy);
        String text = section.text(name);
        try {
            return text == null ? null : new VerifyingKey(text);
        } catch (IllegalArgumentException e) {
            section.addProblem(name, "is not a public key", remedy);
            return null;
        }
    }

    /** Returns this side's key file; null after recording that there is no data directory. */
    static @Nullable Path keyFile(Section section, @Nullable Path data) {
        Path file = section.path("keyFile");
        if (data == null) {
            section.problems().add(section.key(), "needs a journal on disk", "Set data to a directory");
            return null;
        }
        return file == null ? DataDirectory.REGION_KEY.in(data) : file;
    }
}
