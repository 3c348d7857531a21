package io.otedama.p2p;

import io.otedama.p2p.dht.AddressBook;
import io.otedama.p2p.dht.Dht;
import io.otedama.p2p.link.Contact;
import io.otedama.p2p.link.Link;
import io.otedama.p2p.link.Links;
import io.otedama.p2p.link.Member;
import io.otedama.p2p.link.PeerKey;
import io.otedama.p2p.link.ProtocolContext;
import io.otedama.p2p.link.TlsIdentity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks up unconnected peer pools in the DHT: those without a configured address and those that have moved. A
 * successful lookup contacts the peer, which establishes its link. Runs on the federation's thread.
 */
final class PeerFinder {
    private static final Logger LOG = LoggerFactory.getLogger(PeerFinder.class);
    private static final long TICK_MS = 1_000;
    private static final long SAVE_MS = 600_000;
    private static final long LONGEST_PAUSE_MS = 60_000;

    /** The delay before the first lookup of a peer with a configured address, which may be about to connect anyway. */
    private static final long PATIENCE_MS = 15_000;

    /** The time of the next DHT lookup for a peer pool, and the current retry delay. */
    private record Turn(long atMs, long pauseMs) {}

    private final Links links;
    private final WorkQueue work;
    private final ProtocolContext world;
    private final Supplier<List<Member>> members;
    private final Dht dht;
    private final @Nullable AddressBook book;
    private Set<PeerKey> linked = Set.of();
    private final Map<PeerKey, Turn> missing = new HashMap<>();
    private long savedMs;

    private PeerFinder(Links links, WorkQueue work, TlsIdentity identity, Supplier<List<Member>> members) {
        this.links = links;
        this.work = work;
        this.world = links.context(work);
        this.members = members;
        this.book = identity.file()
                .map(file -> new AddressBook(file.resolveSibling(AddressBook.FILE)))
                .orElse(null);
        this.savedMs = world.nowMs();
        var listens = links.address();
        this.dht = new Dht(
                identity, world, System::currentTimeMillis, listens == null ? 0 : listens.getPort(), links.keys());
    }

    /**
     * Creates and starts a finder. Thread-safe.
     *
     * @param links the links, which must already be started
     */
    static PeerFinder start(Links links, WorkQueue work, TlsIdentity identity, Supplier<List<Member>> members) {
        PeerFinder finder = new PeerFinder(links, work, identity, members);
        links.strangers()
                .listen((from, message) ->
                        work.offer(finder, message.sizeBytes(), () -> finder.dht.onMessage(from, message)));
        work.execute(() -> {
            finder.dht.start(finder.book == null ? List.of() : finder.book.load());
            finder.tick();
        });
        return finder;
    }

    private void tick() {
        world.after(TICK_MS, this::tick); // Scheduled first, so that an exception below does not stop the ticks.
        Set<PeerKey> open = links.open().stream().map(Link::member).collect(Collectors.toSet());
        open.stream().filter(key -> !linked.contains(key)).forEach(key -> dht.onOpen(new Contact(key, "", 0)));
        linked.stream().filter(key -> !open.contains(key)).forEach(dht::onClosed);
        linked = open;
        members.get().stream().filter(member -> !open.contains(member.key())).forEach(this::look);
        missing.keySet().removeAll(open);
        if (world.nowMs() - savedMs > SAVE_MS) {
            save();
        }
    }

    private void look(Member member) {
        long nowMs = world.nowMs();
        Turn turn = missing.computeIfAbsent(
                member.key(), key -> new Turn(nowMs + (member.host() == null ? TICK_MS : PATIENCE_MS), TICK_MS));
        if (turn.atMs() > nowMs) {
            return;
        }
        long pauseMs = Math.min(2 * turn.pauseMs(), LONGEST_PAUSE_MS);
        missing.put(member.key(), new Turn(nowMs + pauseMs + world.random().nextLong(pauseMs), pauseMs));
        dht.find(member.key(), finding -> {
            Contact found = finding.contact();
            if (found != null && found.port() != 0) {
                LOG.info("Found peer pool {} at {}:{}", member.key().shortText(), found.host(), found.port());
            }
        });
    }

    private void save() {
        savedMs = world.nowMs();
        if (book != null) {
            book.save(dht.known());
        }
    }

    /** Saves the known addresses for the next start. Thread-safe; call before the work queue is closed. */
    void close() {
        work.execute(this::save);
    }
}
