package io.otedama.p2p;

import io.otedama.annotation.Internal;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.internal.Libraries;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.memory.MemoryBudget;
import io.otedama.p2p.link.Greeting;
import io.otedama.p2p.link.Link;
import io.otedama.p2p.link.LinkListener;
import io.otedama.p2p.link.Links;
import io.otedama.p2p.link.Member;
import io.otedama.p2p.link.PeerMemory;
import io.otedama.p2p.link.PeerProbe;
import io.otedama.p2p.link.TlsIdentity;
import io.otedama.p2p.service.OfferBook;
import io.otedama.p2p.service.OwnOffer;
import io.otedama.p2p.wire.LinkMessage;
import io.otedama.p2p.wire.LinkMessage.Merged;
import io.otedama.p2p.wire.LinkMessage.Tip;
import io.otedama.p2p.wire.ServiceOffer;
import io.otedama.spi.BackupPool;
import io.otedama.spi.BlockRelay;
import io.otedama.spi.CoinNode;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.FoundBlock;
import io.otedama.spi.MergedNode;
import io.otedama.spi.MergedWork;
import io.otedama.spi.RelayHost;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Connects this pool to peer pools that authenticate each other by public key. Found blocks reach the network through
 * the daemons of all of them, and each pool is alerted when its daemon is on a different chain from the rest.
 *
 * <pre>{@code
 * Pool.builder().relay(Federation.builder()
 *         .keyFile(Path.of("data/federation.key"))
 *         .listen(new InetSocketAddress(3340))
 *         .member("KEY_OF_B@pool-b.example:3340")
 *         .build());
 * }</pre>
 *
 * <p>Pools that are not listed as members may send and answer discovery queries, and nothing else.
 */
@Internal
public final class Federation implements BlockRelay {
    /** The maximum number of queued messages. A peer that sends more is disconnected. */
    static final int MAX_QUEUED = 1_024;

    private static final String NAME = "federation";
    private static final long TICK_MS = 500;
    private static final Log LOG = Log.of(Federation.class);

    private final TlsIdentity identity;
    private volatile List<Member> members;
    private final Settings settings;

    private final PeerMemory memory;
    private final WorkQueue workQueue;

    private final Map<Hash256, MergedExchange> merged = new ConcurrentHashMap<>();

    private RelayHost host = RelayHost.SILENT;
    private volatile @Nullable Attachment attachment;
    private @Nullable PeerFinder finder;
    private volatile boolean closed;

    /** The federation's settings; {@link FederationBuilder} documents each one. */
    record Settings(
            @Nullable InetSocketAddress listen,
            String name,
            Supplier<List<String>> minerUrls,
            int capacity,
            boolean relay,
            boolean watch,
            boolean lookUp) {}

    Federation(TlsIdentity identity, List<Member> members, Settings settings, MemoryBudget budget) {
        this.memory = new PeerMemory(budget);
        this.workQueue = new WorkQueue(MAX_QUEUED, memory);
        this.identity = identity;
        this.members = members;
        this.settings = settings;
    }

    public static FederationBuilder builder() {
        Libraries.requireNetty(Federation.class);
        return new FederationBuilder();
    }

    /**
     * Returns the public key of a key file, creating the file if it does not exist.
     *
     * @throws IOException if the file cannot be read or created
     */
    public static String keyOf(Path file) throws IOException {
        return TlsIdentity.of(file).key().text();
    }

    /**
     * Tests the connection to each peer pool that has an address. It establishes no link, so a pool may be running with
     * the same key. Takes a few seconds.
     *
     * @param keyFile this pool's key file; if it does not exist yet, no peer can know the key
     * @param members as in {@link FederationBuilder#member}
     * @param name of the federation
     * @return for each peer, its abbreviated key mapped to {@code linked} or the problem
     * @throws IOException if the key cannot be used
     */
    public static Map<String, String> call(Path keyFile, List<String> members, Network network, String name)
            throws IOException {
        Libraries.requireNetty(Federation.class);
        TlsIdentity identity = Files.exists(keyFile) ? TlsIdentity.of(keyFile) : TlsIdentity.create();
        Greeting greeting = new Greeting(network, name, software());
        Map<String, String> results = new ConcurrentSkipListMap<>();
        List<Thread> probes = members.stream()
                .map(Member::parse)
                .filter(member -> member.host() != null)
                .map(member -> new Thread(
                        () -> results.put(member.key().shortText(), PeerProbe.probe(identity, member, greeting)),
                        "otedama-federation-call"))
                .toList();
        probes.forEach(Thread::start);
        probes.forEach(probe -> Threads.join(probe, Long.MAX_VALUE));
        return results;
    }

    /** Returns this pool's public key, which peer pools add to their member lists. */
    public String key() {
        return identity.key().text();
    }

    /**
     * Returns the address that peer pools connect to, once started; empty if this pool only makes outbound connections.
     */
    public Optional<InetSocketAddress> address() {
        return Optional.ofNullable(attachment).map(pool -> pool.links.address());
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void host(RelayHost pool) {
        host = pool;
    }

    @Override
    public void attach(CoinNode node, Network network) {
        attachment = new Attachment(node, network);
    }

    @Override
    public void attachMerged(MergedNode node, Network network) {
        if (settings.relay) {
            merged.put(network.id(), new MergedExchange(node, network, workQueue, memory));
        }
    }

    private static String software() {
        String version = Federation.class.getPackage().getImplementationVersion();
        return version == null ? "Otedama" : "Otedama " + version;
    }

    @Override
    public void start() {
        Attachment pool = attachment;
        if (pool == null) {
            throw new IllegalStateException(
                    "a federation must be attached to a pool: use Pool.builder().relay(federation)");
        }
        pool.links.start(settings.listen);
        finder = settings.lookUp ? PeerFinder.start(pool.links, workQueue, identity, () -> members) : null;
        workQueue.execute(pool::tick);
        LOG.info("Federation started: this pool has the key {}, {} peer pools", key(), members.size());
        if (members.isEmpty()) {
            LOG.warn("federation.members lists no peer pool: add the keys of the other pools, not this pool's own");
        }
    }

    private void ifAttached(Consumer<Attachment> action) {
        Optional.ofNullable(attachment).ifPresent(action);
    }

    /** Runs an action on the exchange of every merge-mined chain. Call on the federation's thread. */
    private void withMergedExchange(Consumer<MergedExchange> action) {
        merged.values().forEach(chain -> WorkQueue.runLogged(() -> action.accept(chain)));
    }

    private void withMergedExchange(Network network, Consumer<MergedExchange> action) {
        MergedExchange chain = merged.get(network.id());
        if (chain != null) {
            workQueue.execute(() -> action.accept(chain));
        }
    }

    @Override
    public void onDraining() {
        ifAttached(pool -> workQueue.execute(pool.peerMessages::drain));
    }

    @Override
    public List<BackupPool> backupPools() {
        Attachment pool = attachment;
        return pool == null ? List.of() : pool.offers.pools();
    }

    @Override
    public void onFound(FoundBlock block) {
        ifAttached(pool -> workQueue.executeFirst(() -> pool.blocks.onFound(block)));
    }

    @Override
    public void onMergedWork(Network network, MergedWork next) {
        withMergedExchange(network, chain -> chain.onWork(next));
    }

    @Override
    public void onMergedFound(Network network, Hash256 block, int height) {
        withMergedExchange(network, chain -> chain.onFound(block, height));
    }

    @Override
    public void onTemplate(BlockTemplate template) {
        ifAttached(pool -> {
            Tip tip = new Tip(template.height() - 1, template.previousBlock());
            pool.tips.onOwnTip(tip);
            workQueue.execute(() -> pool.blocks.onTemplate(template));
            workQueue.execute(() -> pool.proofs.onOwnTip(tip));
        });
    }

    /**
     * Replaces the list of peer pools, disconnecting removed ones and connecting to new ones.
     *
     * @param peers as in {@link FederationBuilder#member}
     * @throws io.otedama.error.ConfigurationException listing every error; the list is then unchanged
     */
    public void members(List<String> peers) {
        members = FederationBuilder.parseExcludingSelf(identity.key(), peers);
        ifAttached(pool -> pool.links.setMembers(members));
        LOG.info("Federation member list changed: {} peer pools", members.size());
    }

    /** Returns the current state of each peer pool; empty before the pool is built. */
    public List<MemberState> members() {
        return reports().stream().map(MemberReport::state).toList();
    }

    private List<MemberReport> reports() {
        Attachment pool = attachment;
        return pool == null
                ? List.of()
                : members.stream()
                        .map(member -> MemberReport.of(member, pool.links, pool.tips))
                        .toList();
    }

    @Override
    public ComponentHealth health() {
        ComponentHealth peers = MemberReport.health(NAME, reports());
        return Stream.concat(
                        Stream.ofNullable(attachment).map(pool -> pool.blocks.problem()),
                        merged.values().stream().map(MergedExchange::problem))
                .flatMap(Optional::stream)
                .findFirst()
                .map(problem -> peers.saying(problem.status(), problem.detail()).with(problem))
                .orElse(peers);
    }

    @Override
    public void close() {
        closed = true;
        if (finder != null) {
            finder.close();
        }
        ifAttached(pool -> pool.links.close());
        workQueue.close();
        ifAttached(pool -> pool.daemons.close());
        merged.values().forEach(MergedExchange::close);
        memory.close();
    }

    /**
     * The components that exist once the federation is attached to a pool. It hands link events from the event loop to
     * the federation's thread.
     */
    private final class Attachment implements LinkListener {
        private final OwnDaemons daemons;
        private final TipWatch tips;
        private final BlockExchange blocks;
        private final Links links;
        private final TipProofs proofs;
        private final OfferBook offers;
        private final PeerMessages peerMessages;

        Attachment(CoinNode node, Network network) {
            daemons = OwnDaemons.of(node, memory);
            FetchContext context =
                    new FetchContext(daemons, workQueue, new ProofCheck(network), settings.watch, memory);
            tips = context.tips();
            blocks = new BlockExchange(context, settings.relay);
            links = new Links(identity, members, new Greeting(network, settings.name, software()), this, memory);
            Hash256 scope = ServiceOffer.scope(network.genesis(), settings.name);
            offers = new OfferBook(links.keys(), scope, System::currentTimeMillis);
            OwnOffer ownOffer = new OwnOffer(
                    identity, scope, host, settings.minerUrls, settings.capacity, System::currentTimeMillis);
            proofs = new TipProofs(context);
            peerMessages = new PeerMessages(links.context(workQueue), offers, ownOffer, proofs, memory);
            blocks.setForwarder(peerMessages);
        }

        /** Runs the periodic tasks and schedules the next run. Queued messages are processed in between. */
        private void tick() {
            if (closed) {
                return;
            }
            WorkQueue.runLogged(blocks::tick);
            withMergedExchange(MergedExchange::tick);
            WorkQueue.runLogged(peerMessages::tick);
            WorkQueue.runLogged(() -> tips.raiseAlarms(host));
            links.schedule(() -> workQueue.execute(this::tick), TICK_MS);
        }

        @Override
        public void onOpen(Link link) {
            enqueueOrDisconnect(link, 0, () -> blocks.onOpen(link));
            workQueue.execute(() -> peerMessages.onOpen(link));
            workQueue.execute(() -> withMergedExchange(chain -> chain.onOpen(link)));
        }

        @Override
        public void onMessage(Link link, LinkMessage message) {
            if (message instanceof Tip tip) {
                tips.onTip(link.peerKey(), tip);
            }
            enqueueOrDisconnect(link, message.sizeBytes(), () -> dispatch(link, message));
        }

        @Override
        public void onClosed(Link link) {
            boolean wasLastLink = links.linkTo(link.peerKey()) == null;
            if (wasLastLink) {
                tips.onClosed(link.peerKey());
            }
            workQueue.execute(() -> peerMessages.onClosed(link, wasLastLink));
            workQueue.execute(() -> blocks.onClosed(link));
            workQueue.execute(() -> withMergedExchange(chain -> chain.onClosed(link)));
        }

        private void enqueueOrDisconnect(Link link, int bytes, Runnable action) {
            if (!workQueue.offer(link.peerKey(), bytes, action)) {
                link.close("it sends messages faster than they can be processed");
            }
        }

        private void dispatch(Link link, LinkMessage message) {
            WorkQueue.runLogged(() -> peerMessages.onMessage(link, message));
            if (message instanceof Merged merged) {
                withMergedExchange(chain -> chain.onMessage(link, merged));
            } else {
                blocks.onMessage(link, message);
            }
        }
    }
}
