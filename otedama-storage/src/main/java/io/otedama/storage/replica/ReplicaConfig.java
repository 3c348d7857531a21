package io.otedama.storage.replica;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.ConfigChecks;
import io.otedama.internal.HostPorts;
import io.otedama.security.TlsFiles;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Who keeps the same journal.
 *
 * @param group the same for all members, made once; members of different groups do not talk to each other
 * @param self name of this member
 * @param members this one, and those that it can ask for the others: when a group begins these are all, later the group knows better
 * @param directory for what the members compare; the journal itself is elsewhere
 * @param tls this member's certificate and key: members talk to each other encrypted, and to nobody else
 * @param authority certificate that has signed those of all members
 */
public record ReplicaConfig(
        UUID group, String self, List<Member> members, Path directory, TlsFiles tls, Path authority) {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]{1,32}");

    /** What a member is to the others. */
    public enum Kind {
        /** Votes, and runs the pool when it leads. */
        MACHINE,
        /** Only votes, and keeps what another member lacks: it has no journal and never runs a pool. */
        WITNESS,
        /** Has the journal and no vote, so that one far away holds up nobody; {@link Membership#promote} gives it one. */
        OBSERVER
    }

    /**
     * @param name letters, digits, {@code _} and {@code -}
     * @param host where the others reach it
     */
    public record Member(String name, String host, int port, Kind kind) {
        /** A machine that can run the pool. */
        public Member(String name, String host, int port) {
            this(name, host, port, Kind.MACHINE);
        }

        String address() {
            return host + ":" + port;
        }

        boolean isWitness() {
            return kind == Kind.WITNESS;
        }

        /** The same machine in another part. */
        public Member as(Kind other) {
            return new Member(name, host, port, other);
        }
    }

    /**
     * @throws ConfigurationException listing everything that is wrong
     */
    public ReplicaConfig {
        members = List.copyOf(members);
        ConfigChecks checks = new ConfigChecks("");
        Set<String> names = new HashSet<>();
        Set<String> addresses = new HashSet<>();
        for (Member member : members) {
            String name = member.name();
            checks.require(
                    NAME.matcher(name).matches(),
                    "replica member",
                    "'" + name + "' is no name",
                    "Use up to 32 letters, digits, _ and -.");
            boolean isPort = HostPorts.isPort(member.port());
            checks.require(isPort, "replica member " + name, "port " + member.port() + " is none", "Use 1 to 65535.");
            boolean isNew = names.add(name);
            isNew &= addresses.add(member.address());
            checks.require(
                    isNew, "replica member " + name, "is there twice", "Give each a name and address of its own.");
        }
        checks.require(
                        names.contains(self),
                        "replica",
                        "this machine, '" + self + "', is not among the members " + names,
                        "Name it there.")
                .throwIfAny();
    }

    Member own() {
        return members.stream()
                .filter(member -> member.name().equals(self))
                .findFirst()
                .orElseThrow();
    }
}
