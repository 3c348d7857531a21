package io.otedama.p2p;

import static io.otedama.testkit.Issues.raised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.Sha256d;
import io.otedama.health.HealthCode;
import io.otedama.memory.MemoryBudget;
import io.otedama.memory.Table;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.FoundBlock;
import io.otedama.spi.PoolClock;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.Issues;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three pools on loopback, one of which has relay disabled: it neither accepts the others' blocks nor sends its own.
 */
class FederationRelayIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final List<Site> sites = new ArrayList<>();

    @TempDir
    private Path keys;

    /** A pool's federation and its node. */
    private static final class Site {
        private final FakeNode node = new FakeNode(FakeNode.EASY_BITS);
        private final Federation federation;

        private Site(FederationBuilder builder) {
            federation = builder.build();
            federation.attach(node, Network.BITCOIN_REGTEST);
            federation.start();
            buildOn(0, Network.BITCOIN_REGTEST.genesis());
        }

        private void buildOn(int height, Hash256 tip) {
            federation.onTemplate(node.template(height + 1, tip));
        }

        private void awaitPeer(Site other, Predicate<MemberState> state) {
            String key = other.federation.key();
            await().atMost(TIMEOUT)
                    .until(() -> federation.members().stream()
                            .anyMatch(member -> member.key().equals(key) && state.test(member)));
        }
    }

    @AfterEach
    void close() {
        sites.forEach(site -> site.federation.close());
    }

    private Path key(String name) {
        return keys.resolve(name);
    }

    private Site open(FederationBuilder builder) {
        Site site = new Site(builder);
        sites.add(site);
        return site;
    }

    private Site connectToHub(Site hub, String name, boolean relay) {
        String at = "@127.0.0.1:" + hub.federation.address().orElseThrow().getPort();
        Site site = open(Federation.builder()
                .keyFile(key(name))
                .member(hub.federation.key() + at)
                .relay(relay));
        hub.awaitPeer(site, MemberState::linked);
        site.awaitPeer(hub, MemberState::linked);
        return site;
    }

    /** Returns a block at height 1; {@code salt} makes it unique. */
    private static FoundBlock block(int salt) {
        byte[] coinbase = new byte[120];
        coinbase[60] = (byte) salt;
        BlockHeader header;
        int nonce = 0;
        do {
            header = new BlockHeader(
                    4, Network.BITCOIN_REGTEST.genesis(), Sha256d.of(coinbase), 5, FakeNode.EASY_BITS, nonce++);
        } while (!header.target().isMetBy(header.hash()));
        return new FoundBlock(1, header.hash(), header.toBytes(), coinbase, false, List.of(), new byte[0]);
    }

    private static boolean isAhead(MemberState member) {
        return member.detail().matches("1 block ahead|it claims to be at block \\d, without proof");
    }

    @Test
    void poolWithRelayDisabledNeitherSendsNorAcceptsBlocks() throws IOException {
        Site hub = open(Federation.builder()
                .keyFile(key("hub"))
                .listen(new InetSocketAddress("127.0.0.1", 0))
                .member(Federation.keyOf(key("closed")))
                .member(Federation.keyOf(key("open"))));
        Site closed = connectToHub(hub, "closed", false);
        Site open = connectToHub(hub, "open", true);

        FoundBlock unrelayed = block(1);
        closed.federation.onFound(unrelayed);
        closed.buildOn(1, unrelayed.hash());
        hub.awaitPeer(closed, FederationRelayIT::isAhead); // Any earlier message from that pool has arrived too.

        FoundBlock relayed = block(2);
        open.federation.onFound(relayed);
        await().atMost(TIMEOUT).until(() -> !hub.node.submitted.isEmpty());
        assertThat(hub.node.submittedHashes()).containsExactly(relayed.hash());

        hub.buildOn(2, relayed.hash());
        closed.awaitPeer(hub, FederationRelayIT::isAhead);
        assertThat(closed.node.submitted).isEmpty();
    }

    @Test
    void aKeyThatTwoPoolsUseIsNoChainDifference() throws IOException {
        Site hub = open(Federation.builder()
                .keyFile(key("hub"))
                .listen(new InetSocketAddress("127.0.0.1", 0))
                .member(Federation.keyOf(key("twin"))));
        connectToHub(hub, "twin", true);

        open(Federation.builder()
                .keyFile(key("twin"))
                .member(hub.federation.key() + "@127.0.0.1:"
                        + hub.federation.address().orElseThrow().getPort()));

        ComponentHealth health = await().atMost(TIMEOUT)
                .until(hub.federation::health, peers -> peers.detail().startsWith("two pools use the key"));
        assertThat(health.parts()).singleElement().satisfies(twin -> {
            assertThat(twin.code()).isEqualTo(HealthCode.PEER_DISCONNECTED.name());
            assertThat(twin.remedy()).contains("federation.key");
        });
    }

    @Test
    void blockThatNoNodeReceivesIsReportedUntilTheTipChangesOrASubmissionWorks() throws IOException {
        Site hub = open(Federation.builder()
                .keyFile(key("hub"))
                .listen(new InetSocketAddress("127.0.0.1", 0))
                .member(Federation.keyOf(key("finder"))));
        Site finder = connectToHub(hub, "finder", true);
        hub.node.setPosition(Network.BITCOIN_REGTEST.genesis(), BlockPosition.STALE); // It has the blocks' parent.
        hub.node.unreachable = true;

        finder.federation.onFound(block(1));
        raised(HealthCode.PEER_BLOCK_UNSUBMITTED, hub.federation::health)
                .endsAfter(() -> hub.buildOn(1, block(1).hash()));

        finder.federation.onFound(block(2));
        Issues.Raised unsubmitted = raised(HealthCode.PEER_BLOCK_UNSUBMITTED, hub.federation::health);
        ComponentHealth health = hub.federation.health();
        assertThat(health.status()).isEqualTo(ComponentHealth.Status.DEGRADED);
        assertThat(health.detail()).contains(block(2).hash().toString());
        hub.node.unreachable = false;
        unsubmitted.endsAfter(() -> finder.federation.onFound(block(3)));
    }

    @Test
    void aFullBlockIsRelayedWhileOtherTablesFillASmallBudget() throws IOException {
        MemoryBudget budget = new MemoryBudget(MemoryBudget.defaultBytes(128L << 20), PoolClock.system());
        budget.lease(Table.NAMES).force(budget.limitBytes());
        Site hub = open(Federation.builder()
                .memoryBudget(budget)
                .keyFile(key("hub"))
                .listen(new InetSocketAddress("127.0.0.1", 0))
                .member(Federation.keyOf(key("finder"))));
        Site finder = connectToHub(hub, "finder", true);
        FoundBlock empty = block(4);
        FoundBlock full = new FoundBlock(
                1, empty.hash(), empty.header(), empty.coinbase(), false, List.of(), new byte[4_000_000]);

        finder.federation.onFound(full);

        await().atMost(TIMEOUT).until(() -> budget.usedBytes(Table.PEERS) > 4_000_000 && !hub.node.submitted.isEmpty());
        assertThat(hub.node.submittedHashes()).containsExactly(full.hash());
        hub.federation.close();
        assertThat(budget.usedBytes(Table.PEERS)).isZero();
    }

    @Test
    void blockFoundBeforeFirstLinkReachesPeerOnConnect() throws IOException {
        Site hub = open(Federation.builder()
                .keyFile(key("hub"))
                .listen(new InetSocketAddress("127.0.0.1", 0))
                .member(Federation.keyOf(key("late"))));
        FoundBlock earlyBlock = block(3);
        hub.federation.onFound(earlyBlock);
        Site late = connectToHub(hub, "late", true);
        await().atMost(TIMEOUT).until(() -> !late.node.submitted.isEmpty());
        assertThat(late.node.submittedHashes()).containsExactly(earlyBlock.hash());
    }
}
