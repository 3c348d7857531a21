package io.otedama.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Network;
import io.otedama.chain.SeededRandom;
import io.otedama.p2p.link.Greeting;
import io.otedama.p2p.link.Link;
import io.otedama.p2p.link.LinkListener;
import io.otedama.p2p.link.Links;
import io.otedama.p2p.link.Member;
import io.otedama.p2p.link.PeerKey;
import io.otedama.p2p.link.TestMemory;
import io.otedama.p2p.link.TlsIdentity;
import io.otedama.p2p.wire.LinkMessage;
import io.otedama.testkit.Tags;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests peer discovery over real links on loopback. */
@Tag(Tags.SLOW)
class PeerFinderIT {
    private static final int POOLS = SeededRandom.rounds(8, 20);
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Greeting REGTEST = new Greeting(Network.BITCOIN_REGTEST, "", "test");

    private final List<Pool> pools = new ArrayList<>();
    private volatile ToIntFunction<PeerKey> side = key -> 0;

    /** The peer discovery parts of a federation, without block relay. */
    private final class Pool implements LinkListener {
        private final TlsIdentity identity;
        private final WorkQueue work = new WorkQueue(Federation.MAX_QUEUED, TestMemory.standard());
        private final Links links;

        private Pool(TlsIdentity identity, List<Member> members) {
            this.identity = identity;
            this.links = new Links(identity, members, REGTEST, this, TestMemory.standard());
            links.start(new InetSocketAddress("127.0.0.1", 0));
            PeerFinder.start(links, work, identity, () -> members);
            pools.add(this);
        }

        private Member withAddress() {
            return new Member(
                    identity.key(),
                    "127.0.0.1",
                    Objects.requireNonNull(links.address()).getPort());
        }

        /** Simulates a partition by closing the link before any message is sent. */
        @Override
        public void onOpen(Link link) {
            if (side.applyAsInt(link.peerKey()) != side.applyAsInt(identity.key())) {
                link.close("a partition");
            }
        }

        @Override
        public void onMessage(Link link, LinkMessage message) {}

        @Override
        public void onClosed(Link link) {}

        private void close() {
            links.close();
            work.close();
            pools.remove(this);
        }
    }

    @AfterEach
    void close() {
        List.copyOf(pools).forEach(Pool::close);
    }

    private static Member withoutAddress(TlsIdentity identity) {
        return new Member(identity.key(), null, 0);
    }

    private Pool join(TlsIdentity identity, List<TlsIdentity> all, Member seedPeer) {
        List<Member> members = new ArrayList<>(List.of(seedPeer));
        for (TlsIdentity other : all) {
            if (!other.key().equals(seedPeer.key()) && other != identity) {
                members.add(withoutAddress(other));
            }
        }
        return new Pool(identity, members);
    }

    private void awaitFullMesh() {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(pools)
                        .extracting(pool -> pool.links.openLinks().size())
                        .containsOnly(pools.size() - 1));
    }

    @Test
    void poolsFormFullMeshFromOneSeedAndRecoverFromLossesAndPartition() {
        List<TlsIdentity> all =
                Stream.generate(TlsIdentity::create).limit(POOLS).toList();
        Pool first = new Pool(
                all.get(0),
                all.stream().skip(1).map(PeerFinderIT::withoutAddress).toList());
        all.stream().skip(1).forEach(identity -> join(identity, all, first.withAddress()));
        awaitFullMesh();

        List<TlsIdentity> lost = new ArrayList<>();
        for (int i = 0; i < POOLS / 4; i++) {
            // This includes the first pool, whose address was the only one that the others knew.
            Pool pool = pools.get(3 * i);
            lost.add(pool.identity);
            pool.close();
        }
        awaitFullMesh();
        Member seedPeer = pools.get(pools.size() / 2).withAddress();
        lost.forEach(identity -> join(identity, all, seedPeer)); // They return on different ports.
        awaitFullMesh();

        side = key -> all.stream().map(TlsIdentity::key).toList().indexOf(key) % 2;
        pools.forEach(pool -> pool.links.openLinks().forEach(pool::onOpen));
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(pools)
                        .extracting(pool -> pool.links.openLinks().size())
                        .containsOnly(POOLS / 2 - 1));
        side = key -> 0;
        awaitFullMesh();
    }

    /**
     * A and D list each other as peers, but without addresses. A queries B, which is not a peer of D and refers it to
     * C; C knows D's address.
     */
    @Test
    void findsPeerThroughPoolsThatAreNotPeers() {
        List<TlsIdentity> all = Stream.generate(TlsIdentity::create).limit(4).toList();
        Pool c = new Pool(all.get(2), List.of(withoutAddress(all.get(1)), withoutAddress(all.get(3))));
        Pool b = new Pool(all.get(1), List.of(withoutAddress(all.get(0)), c.withAddress()));
        Pool d = new Pool(all.get(3), List.of(withoutAddress(all.get(0)), c.withAddress()));
        Pool a = new Pool(all.get(0), List.of(b.withAddress(), withoutAddress(all.get(3))));
        await().atMost(TIMEOUT).until(() -> a.links.linkTo(d.identity.key()) != null);
        assertThat(a.links.linkTo(c.identity.key())).isNull();
        assertThat(c.links.openLinks()).extracting(Link::peerKey).doesNotContain(a.identity.key());
    }
}
