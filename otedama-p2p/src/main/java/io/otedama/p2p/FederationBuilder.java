package io.otedama.p2p;

import io.otedama.annotation.Internal;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.ConfigChecks;
import io.otedama.memory.MemoryBudget;
import io.otedama.p2p.link.Member;
import io.otedama.p2p.link.PeerKey;
import io.otedama.p2p.link.TlsIdentity;
import io.otedama.p2p.wire.MessageCodec;
import io.otedama.spi.PoolClock;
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

/** Builds a {@link Federation}. A <em>member</em> is a peer pool. */
@Internal
public final class FederationBuilder {
    /** The maximum number of peer pools; every block is sent to each of them directly. */
    public static final int MAX_MEMBERS = 64;

    /** The maximum length of a federation's name, in UTF-8 bytes. */
    public static final int MAX_NAME_BYTES = MessageCodec.MAX_TEXT_BYTES;

    private final List<String> members = new ArrayList<>();
    private @Nullable Path keyFile;
    private @Nullable InetSocketAddress listen;
    private String name = "";
    private Supplier<List<String>> minerUrls = List::of;
    private int capacity = 1;
    private boolean relay = true;
    private boolean watch = true;
    private boolean lookUp = true;
    private MemoryBudget memory = MemoryBudget.ofHeap(PoolClock.system());

    FederationBuilder() {}

    /**
     * Sets the pool's key file, which is created if it does not exist. Default: a new key at each start, which peers
     * cannot list.
     */
    public FederationBuilder keyFile(Path file) {
        keyFile = file;
        return this;
    }

    /** Sets the address that peer pools connect to; port 0 picks a free one. Default: outbound connections only. */
    public FederationBuilder listen(InetSocketAddress address) {
        listen = address;
        return this;
    }

    /** Adds a peer pool, as {@code KEY@HOST:PORT}, or as {@code KEY} alone if its address is to be discovered. */
    public FederationBuilder member(String member) {
        members.add(member);
        return this;
    }

    /** Sets the federation's name; pools with different names do not connect. Default: the empty name. */
    public FederationBuilder name(String name) {
        this.name = name;
        return this;
    }

    /**
     * Sets whether this pool and its peers submit each other's blocks to their daemons, and serve blocks that the
     * daemons lack. Default: true.
     */
    public FederationBuilder relay(boolean enabled) {
        relay = enabled;
        return this;
    }

    /**
     * Sets whether this pool reports and raises an alarm when a peer builds on a different chain for a prolonged time.
     * Default: true.
     */
    public FederationBuilder watch(boolean enabled) {
        watch = enabled;
        return this;
    }

    /**
     * Sets whether peer addresses are discovered through the Kademlia DHT. This pool then also queries and responds to
     * pools outside its member list; otherwise it communicates only with members. Default: true.
     */
    public FederationBuilder lookUp(boolean enabled) {
        lookUp = enabled;
        return this;
    }

    /**
     * Sets the addresses that peer pools show to their miners as a fallback for when their own pool is down. Nothing is
     * shown for a pool without {@link io.otedama.PoolBuilder#payout}. Default: none.
     *
     * @param addresses supplies the Stratum URLs, as {@code stratum+tcp://HOST:PORT} ({@code +ssl}, or {@code
     *     stratum2+tcp} with the authority key as path); it is called periodically, may return an empty list, and must
     *     not block
     * @param capacity the number of connections that the pool can accept
     */
    public FederationBuilder miners(Supplier<List<String>> addresses, int capacity) {
        minerUrls = addresses;
        this.capacity = capacity;
        return this;
    }

    /** Sets the pool's budget, to which links and the peers' blocks are charged. Default: one that is derived from the heap. */
    @Internal
    @SuppressWarnings("exports") // for Otedama's own modules, to which that package is exported
    public FederationBuilder memoryBudget(MemoryBudget budget) {
        memory = budget;
        return this;
    }

    /** Returns all configuration errors except those of the key file, which is not read. */
    public List<ConfigProblem> problems() {
        ConfigChecks checks = new ConfigChecks("federation.");
        parse(members, checks);
        int nameBytes = name.getBytes(StandardCharsets.UTF_8).length;
        String remedy = "Use at most " + MAX_NAME_BYTES + " bytes, and the same name in all pools";
        checks.require(nameBytes <= MAX_NAME_BYTES, "name", "has " + nameBytes + " bytes", remedy);
        return checks.problems();
    }

    /**
     * Builds the federation.
     *
     * @throws ConfigurationException listing every error
     */
    public Federation build() {
        List<ConfigProblem> problems = problems();
        TlsIdentity identity = null;
        try {
            identity = keyFile == null ? TlsIdentity.create() : TlsIdentity.of(keyFile);
        } catch (IOException e) {
            problems.add(new ConfigProblem(
                    "federation.key", "cannot be used: " + e.getMessage(), "Make the file readable by this user only"));
        }
        if (identity == null || !problems.isEmpty()) {
            throw new ConfigurationException(problems);
        }
        Federation.Settings settings = new Federation.Settings(listen, name, minerUrls, capacity, relay, watch, lookUp);
        return new Federation(identity, parseExcludingSelf(identity.key(), members), settings, memory);
    }

    /** Parses a member list and removes this pool's own entry, so that all pools can share the same list. */
    static List<Member> parseExcludingSelf(PeerKey ownKey, List<String> members) {
        ConfigChecks checks = new ConfigChecks("federation.");
        List<Member> parsed = parse(members, checks);
        checks.throwIfAny();
        return parsed.stream().filter(member -> !member.key().equals(ownKey)).toList();
    }

    private static List<Member> parse(List<String> members, ConfigChecks checks) {
        List<Member> parsed = new ArrayList<>();
        Set<PeerKey> keys = new HashSet<>();
        for (String member : members) {
            try {
                Member next = Member.parse(member);
                String duplicateMessage = "names the key of '" + member + "' twice";
                checks.require(
                        keys.add(next.key()), "members", duplicateMessage, "List each pool once, with one address");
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
