package io.otedama.p2p;

import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.ConfigChecks;
import io.otedama.p2p.link.Member;
import io.otedama.p2p.link.MemberKey;
import io.otedama.p2p.link.TlsIdentity;
import io.otedama.p2p.wire.MessageCodec;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Settings of a {@link Federation}. */
public final class FederationBuilder {
    /** Members of one federation: each is told of each block directly. */
    public static final int MAX_MEMBERS = 64;

    /** Longest name of a federation, in UTF-8. */
    public static final int MAX_NAME_BYTES = MessageCodec.MAX_TEXT_BYTES;

    private final List<String> members = new ArrayList<>();
    private @Nullable Path keyFile;
    private @Nullable InetSocketAddress listen;
    private String name = "";
    private Supplier<List<String>> doors = List::of;
    private int capacity = 1;
    private boolean relay = true;
    private boolean watch = true;
    private boolean lookUp = true;

    FederationBuilder() {}

    /** File of the pool's key, made when it does not exist. Default: a new key at each start, which no list of members can name. */
    public FederationBuilder keyFile(Path file) {
        keyFile = file;
        return this;
    }

    /** Where members connect to; port 0 takes a free one. Default: nowhere, this pool only dials. */
    public FederationBuilder listen(InetSocketAddress address) {
        listen = address;
        return this;
    }

    /** A pool that may link with this one, as {@code KEY@HOST:PORT}; {@code KEY} alone when it has to be looked up. */
    public FederationBuilder member(String member) {
        members.add(member);
        return this;
    }

    /** Pools of different names do not talk to each other. Default: the empty name. */
    public FederationBuilder name(String federation) {
        name = federation;
        return this;
    }

    /** Whether members and this pool bring each other's blocks to their nodes, and give each other blocks that these lack. Default: yes. */
    public FederationBuilder relay(boolean blocks) {
        relay = blocks;
        return this;
    }

    /** Whether this pool says, and raises an alarm, when a member builds on another chain for long. Default: yes. */
    public FederationBuilder watch(boolean tips) {
        watch = tips;
        return this;
    }

    /**
     * Whether addresses of members are asked for among other pools, which answer strangers, too; this pool then does the same for
     * them. Without it only members are spoken to. Default: yes.
     */
    public FederationBuilder lookUp(boolean addresses) {
        lookUp = addresses;
        return this;
    }

    /**
     * What members show to their miners, for the time in which their own pool is away. Nothing is shown of a pool without {@link
     * io.otedama.PoolBuilder#payout}. Default: nothing.
     *
     * @param addresses where miners connect, as {@code stratum+tcp://HOST:PORT} ({@code +ssl}, {@code stratum2+tcp} with the authority
     *     key as path); asked now and then, may be empty, and does not block
     * @param capacity connections that the pool can take
     */
    public FederationBuilder miners(Supplier<List<String>> addresses, int capacity) {
        doors = addresses;
        this.capacity = capacity;
        return this;
    }

    /** Every mistake but those of the key's file, which is not touched. */
    public List<ConfigProblem> problems() {
        ConfigChecks checks = new ConfigChecks("federation.");
        parse(members, checks);
        int nameBytes = name.getBytes(StandardCharsets.UTF_8).length;
        String remedy = "Use at most " + MAX_NAME_BYTES + ", the same in all pools";
        checks.require(nameBytes <= MAX_NAME_BYTES, "name", "has " + nameBytes + " bytes", remedy);
        return checks.problems();
    }

    /**
     * @throws ConfigurationException with every mistake
     */
    public Federation build() {
        List<ConfigProblem> problems = problems();
        TlsIdentity identity = null;
        try {
            identity = keyFile == null ? TlsIdentity.create() : TlsIdentity.of(keyFile);
        } catch (IOException e) {
            problems.add(new ConfigProblem(
                    "federation.key",
                    "cannot be used: " + e.getMessage(),
                    "Make the file readable for this user alone"));
        }
        if (identity == null || !problems.isEmpty()) {
            throw new ConfigurationException(problems);
        }
        Federation.Settings settings = new Federation.Settings(listen, name, doors, capacity, relay, watch, lookUp);
        return new Federation(identity, membersBeside(identity.key(), members), settings);
    }

    /** Without this pool itself, which may stand in a list that all share. */
    static List<Member> membersBeside(MemberKey own, List<String> members) {
        ConfigChecks checks = new ConfigChecks("federation.");
        List<Member> parsed = parse(members, checks);
        checks.throwIfAny();
        return parsed.stream().filter(member -> !member.key().equals(own)).toList();
    }

    private static List<Member> parse(List<String> members, ConfigChecks checks) {
        List<Member> parsed = new ArrayList<>();
        Set<MemberKey> keys = new HashSet<>();
        for (String member : members) {
            try {
                Member next = Member.parse(member);
                String twice = "names the key of '" + member + "' twice";
                checks.require(keys.add(next.key()), "members", twice, "Write each pool once, with one address");
                parsed.add(next);
            } catch (IllegalArgumentException e) {
                checks.add("members", "has '" + member + "'", String.valueOf(e.getMessage()));
            }
        }

        int count = members.size();
        checks.require(count <= MAX_MEMBERS, "members", "has " + count + " pools", "Use at most " + MAX_MEMBERS);
        return parsed;
    }
}
