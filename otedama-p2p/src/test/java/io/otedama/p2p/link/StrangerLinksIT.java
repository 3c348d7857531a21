package io.otedama.p2p.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.p2p.wire.LinkMessage;
import io.otedama.p2p.wire.LookupMessage;
import io.otedama.p2p.wire.LookupMessage.Find;
import io.otedama.p2p.wire.LookupMessage.Found;
import io.otedama.testkit.Tags;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StrangerLinksIT {
    private static final LinkListener NO_PEERS_EXPECTED = new LinkListener() {
        @Override
        public void onOpen(Link link) {
            throw new AssertionError("a stranger has become a member");
        }

        @Override
        public void onMessage(Link link, LinkMessage message) {}

        @Override
        public void onClosed(Link link) {}
    };

    private final List<Links> allLinks = new ArrayList<>();

    /** A pool that responds to every lookup request and records the responses that it receives. */
    private final class Pool {
        private final TlsIdentity identity = TlsIdentity.create();
        private final BlockingQueue<LookupMessage> responses = new LinkedBlockingQueue<>(1_000);
        private final Links links;

        private Pool(Network chain, Member... members) {
            links = new Links(
                    identity,
                    List.of(members),
                    new Greeting(chain, "", "test"),
                    NO_PEERS_EXPECTED,
                    TestMemory.standard());
            allLinks.add(links);
            links.dhtLinks().listen((from, message) -> {
                if (message instanceof Find find) {
                    links.dhtLinks().send(from, new Found(find.id(), from.host(), List.of()));
                } else {
                    responses.add(message);
                }
            });
            links.start(new InetSocketAddress("127.0.0.1", 0));
        }

        private Contact contact() {
            InetSocketAddress address = Objects.requireNonNull(links.address());
            return new Contact(identity.key(), "127.0.0.1", address.getPort());
        }

        private void query(Pool other, long id) {
            links.dhtLinks().send(other.contact(), new Find(id, Hash256.ZERO, null));
        }
    }

    @AfterEach
    void close() {
        allLinks.forEach(Links::close);
    }

    @Test
    void nonPeerLookupsAreServedOnlyOnSameChain() throws InterruptedException {
        // This network shares its genesis block with another chain.
        Network cash = Network.named("bitcoin-cash-regtest").orElseThrow();
        Pool pool = new Pool(cash);
        Pool other = new Pool(Network.BITCOIN);
        other.query(pool, 1);
        Pool requester = new Pool(cash);
        requester.query(pool, 2);
        assertThat(requester.responses.poll(60, TimeUnit.SECONDS)).isEqualTo(new Found(2, "127.0.0.1", List.of()));
        assertThat(requester.links.openLinks()).isEmpty();
        await().atMost(Duration.ofMinutes(5)).until(() -> other.links.dhtLinks().size() == 0);
        assertThat(other.responses).isEmpty();
    }

    /** Only one pool lists the other. It is rejected as a peer, but the other pool can still query it. */
    @Test
    void oneSidedListingAllowsLookupsButNoPeerLink() throws InterruptedException {
        Pool pool = new Pool(Network.BITCOIN_REGTEST);
        Pool listingPool = new Pool(
                Network.BITCOIN_REGTEST,
                new Member(pool.identity.key(), "127.0.0.1", pool.contact().port()));
        pool.query(listingPool, 3);
        assertThat(pool.responses.poll(60, TimeUnit.SECONDS)).isEqualTo(new Found(3, "127.0.0.1", List.of()));
        assertThat(listingPool.links.openLinks()).isEmpty();
    }

    @Test
    void limitsNonPeerConnectionsPerSubnet() {
        Pool pool = new Pool(Network.BITCOIN_REGTEST);
        List<Pool> visitors = new ArrayList<>();
        for (int i = 0; i < DhtLinks.MAX_INBOUND_PER_SUBNET + 3; i++) {
            Pool visitor = new Pool(Network.BITCOIN_REGTEST);
            visitors.add(visitor);
            visitor.query(pool, i);
        }
        await().atMost(Duration.ofMinutes(5))
                .until(() -> visitors.stream()
                                .filter(visitor -> !visitor.responses.isEmpty())
                                .count()
                        >= DhtLinks.MAX_INBOUND_PER_SUBNET);
        assertThat(pool.links.dhtLinks().size()).isLessThanOrEqualTo(DhtLinks.MAX_INBOUND_PER_SUBNET);
    }

    @Test
    @Tag(Tags.SLOW)
    void unsolicitedResponseIsDroppedAndClosesConnection() throws InterruptedException {
        Pool pool = new Pool(Network.BITCOIN_REGTEST);
        Pool stranger = new Pool(Network.BITCOIN_REGTEST);
        stranger.query(pool, 4);
        assertThat(stranger.responses.poll(60, TimeUnit.SECONDS)).isNotNull();
        stranger.links.dhtLinks().send(pool.contact(), new Found(5, "", List.of()));
        await().atMost(Duration.ofMinutes(5)).until(() -> pool.links.dhtLinks().size() == 0);
        assertThat(pool.responses).isEmpty();
    }
}
