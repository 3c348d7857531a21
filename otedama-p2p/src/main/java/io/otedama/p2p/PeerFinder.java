package io.otedama.p2p;

import io.otedama.internal.Log;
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

/**
 * Looks up unconnected peer pools in the DHT: those without a configured address and those that have moved. A
 * successful lookup contacts the peer, which establishes its link. Runs on the federation's thread.
 */
final class PeerFinder {
    private static final Log LOG = Log.of(PeerFinder.class);
    private static final long TICK_MS = 1_000;
    private static final long SAVE_INTERVAL_MS = 600_000;
    private static final long MAX_RETRY_DELAY_MS = 60_000;

    /** The delay before the first lookup of a peer with a configured address, which may be about to connect anyway. */
    private static final long FIRST_LOOKUP_DELAY_MS = 15_000;

    /** The time of the next DHT lookup for a peer pool, and the current retry delay. */
    private record NextLookup(long atMs, long retryDelayMs) {}

    private final Links links;
    private final WorkQueue workQueue;
    private final ProtocolContext context;
    private final Supplier<List<Member>> members;
    private final Dht dht;
    private final @Nullable AddressBook addressBook;
    private Set<PeerKey> linked = Set.of();
    private final Map<PeerKey, NextLookup> pendingLookups = new HashMap<>();
    private long lastSavedMs;

    private PeerFinder(Links links, WorkQueue workQueue, TlsIdentity identity, Supplier<List<Member>> members) {
        this.links = links;
        this.workQueue = workQueue;
        this.context = links.context(workQueue);
        this.members = members;
        this.addressBook = identity.file()
                .map(file -> new AddressBook(file.resolveSibling(AddressBook.FILE)))
                .orElse(null);
        this.lastSavedMs = context.nowMs();
        var listenAddress = links.address();
        this.dht = new Dht(
                identity,
                context,
                System::currentTimeMillis,
                listenAddress == null ? 0 : listenAddress.getPort(),
                links.keys());
    }

    /**
     * Creates and starts a finder. Thread-safe.
     *
     * @param links the links, which must already be started
     */
    static PeerFinder start(Links links, WorkQueue workQueue, TlsIdentity identity, Supplier<List<Member>> members) {
        PeerFinder finder = new PeerFinder(links, workQueue, identity, members);
        links.dhtLinks()
                .listen((from, message) ->
                        workQueue.offer(finder, message.sizeBytes(), () -> finder.dht.onMessage(from, message)));
        workQueue.execute(() -> {
            finder.dht.start(finder.addressBook == null ? List.of() : finder.addressBook.load());
            finder.tick();
        });
        return finder;
    }

    private void tick() {
        // Scheduled first, so that an exception below does not stop the ticks.
        context.scheduleAfter(TICK_MS, this::tick);
        Set<PeerKey> open = links.openLinks().stream().map(Link::peerKey).collect(Collectors.toSet());
        open.stream().filter(key -> !linked.contains(key)).forEach(key -> dht.onOpen(new Contact(key, "", 0)));
        linked.stream().filter(key -> !open.contains(key)).forEach(dht::onClosed);
        linked = open;
        members.get().stream().filter(member -> !open.contains(member.key())).forEach(this::lookUpIfDue);
        pendingLookups.keySet().removeAll(open);
        if (context.nowMs() - lastSavedMs > SAVE_INTERVAL_MS) {
            save();
        }
    }

    private void lookUpIfDue(Member member) {
        long nowMs = context.nowMs();
        NextLookup nextLookup = pendingLookups.computeIfAbsent(
                member.key(),
                key -> new NextLookup(nowMs + (member.host() == null ? TICK_MS : FIRST_LOOKUP_DELAY_MS), TICK_MS));
        if (nextLookup.atMs() > nowMs) {
            return;
        }
        long retryDelayMs = Math.min(2 * nextLookup.retryDelayMs(), MAX_RETRY_DELAY_MS);
        pendingLookups.put(
                member.key(),
                new NextLookup(nowMs + retryDelayMs + context.random().nextLong(retryDelayMs), retryDelayMs));
        dht.find(member.key(), result -> {
            Contact found = result.contact();
            if (found != null && found.port() != 0) {
                LOG.info("Found peer pool {} at {}:{}", member.key().shortText(), found.host(), found.port());
            }
        });
    }

    private void save() {
        lastSavedMs = context.nowMs();
        if (addressBook != null) {
            addressBook.save(dht.recordsToSave());
        }
    }

    /** Saves the known addresses for the next start. Thread-safe; call before the work queue is closed. */
    void close() {
        workQueue.execute(this::save);
    }
}
