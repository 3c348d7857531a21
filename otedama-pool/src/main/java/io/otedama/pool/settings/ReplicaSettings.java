package io.otedama.pool.settings;

import io.otedama.error.ConfigurationException;
import io.otedama.pool.input.Section;
import io.otedama.security.TlsFiles;
import io.otedama.storage.replica.ReplicaConfig;
import io.otedama.storage.replica.ReplicaConfig.Kind;
import io.otedama.storage.replica.ReplicaConfig.Member;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The {@code replica} section: this host's place in a high-availability cluster.
 *
 * @param name this node's name
 * @param members this node, and the nodes that it may contact to join, as {@code NAME@HOST:PORT}
 * @param votes whether it joins as a voting node, which can become the leader
 */
public record ReplicaSettings(String name, List<String> members, boolean votes) {
    private static final String NAME = "replica";

    private static final Pattern MEMBER = Pattern.compile("([^@]+)@(\\[[0-9A-Fa-f:.]+]|[^:/@]+):([0-9]{1,5})");

    public ReplicaSettings {
        members = List.copyOf(members);
    }

    /**
     * Returns the configured nodes as cluster members.
     *
     * @throws ConfigurationException if one is not of the form {@code NAME@HOST:PORT}
     */
    public List<Member> roster() {
        return members.stream()
                .map(ReplicaSettings::parseMember)
                .map(member -> votes || !member.name().equals(name) ? member : member.as(Kind.OBSERVER))
                .toList();
    }

    /**
     * Returns the settings for a founding node that no other has joined yet. The founder always votes, even if it was a
     * non-voting node before.
     */
    public ReplicaSettings asFounder() {
        return new ReplicaSettings(
                name,
                members.stream()
                        .filter(member -> parseMember(member).name().equals(name))
                        .toList(),
                true);
    }

    /**
     * Parses one node.
     *
     * @throws ConfigurationException if the text is not of the form {@code NAME@HOST:PORT}
     */
    public static Member parseMember(String text) {
        Matcher parts = MEMBER.matcher(text);
        if (!parts.matches()) {
            throw new ConfigurationException("members", "has '" + text + "'", "Write NAME@HOST:PORT");
        }
        return new Member(parts.group(1), parts.group(2), Integer.parseInt(parts.group(3)));
    }

    /**
     * Reads the {@code replica} section.
     *
     * @param data the data directory, which holds the replicated journal
     * @return null for a standalone pool, or if there is no data directory
     */
    static @Nullable ReplicaSettings read(Section root, @Nullable Path data) {
        Section section = root.section(NAME);
        if (!root.isSection(NAME)) {
            return null;
        }
        ReplicaSettings read = section.record(new ReplicaSettings("", List.of(), true));
        if (data == null) {
            root.addProblem(NAME, "needs a journal on disk", "Set data to a directory");
        }
        section.require("name", "Give this node's name in the members list");
        section.require("members", "List this node and the others, each as NAME@HOST:PORT");
        if (section.has("name") && section.has("members")) {
            Path placeholder = Path.of("");
            TlsFiles tls = new TlsFiles(placeholder, placeholder);
            section.attempt(
                    "members",
                    () -> new ReplicaConfig(new UUID(0, 0), read.name, read.roster(), placeholder, tls, placeholder));
        }
        return data == null ? null : read;
    }
}
