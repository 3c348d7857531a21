package io.otedama.p2p.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.memory.MemoryBudget;
import io.otedama.memory.Table;
import io.otedama.p2p.link.Contact;
import io.otedama.p2p.link.PeerKey;
import io.otedama.p2p.link.PeerMemory;
import io.otedama.p2p.sim.SimulatedPool;
import io.otedama.p2p.sim.Simulation;
import io.otedama.p2p.wire.GossipMessage.Have;
import io.otedama.p2p.wire.GossipMessage.Want;
import io.otedama.p2p.wire.LinkMessage;
import io.otedama.p2p.wire.LinkMessage.Ping;
import io.otedama.spi.PoolClock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests the gossip protocol of one pool; its peers only listen. */
class GossipTest {
    private static final long MINUTE_MS = 60_000;

    /** One pool with peers that record what it sends. */
    private static final class Rig {
        private final Simulation simulation;
        private final MemoryBudget budget = new MemoryBudget(192L << 20, PoolClock.system());
        private final Gossip gossip;
        private final List<PeerKey> others = new ArrayList<>();
        private final List<LinkMessage> sent = new ArrayList<>();

        private Rig(Simulation simulation, int others) {
            this.simulation = simulation;
            SimulatedPool own = simulation.pool();
            own.start((from, message) -> {});
            gossip = new Gossip(own, new PeerMemory(budget));
            for (int i = 0; i < others; i++) {
                SimulatedPool other = simulation.pool();
                other.start((from, message) -> sent.add(message));
                this.others.add(other.key());
                gossip.join(new Contact(other.key(), "", 0));
            }
        }

        private <T> List<T> sent(Class<T> type) {
            return sent.stream().filter(type::isInstance).map(type::cast).toList();
        }
    }

    private static void withPeers(int others, Consumer<Rig> test) {
        Simulation.of(simulation -> test.accept(new Rig(simulation, others)));
    }

    private static Hash256 id(int number) {
        byte[] bytes = new byte[Hash256.BYTES];
        bytes[0] = (byte) number;
        bytes[1] = (byte) (number >> 8);
        return Hash256.ofInternal(bytes);
    }

    @Test
    void pushesToAllOfFewPeersButOnlySomeOfMany() {
        withPeers(Gossip.PUSHED_TO_ALL, rig -> {
            rig.gossip.spread(id(1), new Ping(1), null);
            rig.gossip.spread(id(1), new Ping(1), null);
            rig.simulation.run(500);
            assertThat(rig.sent(Ping.class)).hasSize(Gossip.PUSHED_TO_ALL);
        });
        withPeers(Gossip.PUSHED_TO_ALL + 2, rig -> {
            rig.gossip.spread(id(1), new Ping(1), rig.others.get(0));
            rig.simulation.run(500);
            assertThat(rig.sent(Ping.class)).hasSize(Gossip.PUSHES);
            assertThat(rig.sent(Have.class)).hasSize(Gossip.PUSHED_TO_ALL + 1 - Gossip.PUSHES);
        });
    }

    @Test
    void requestsAnnouncedMessageUntilOnePeerDeliversIt() {
        withPeers(3, rig -> {
            rig.others.forEach(other -> rig.gossip.onMessage(other, new Have(List.of(id(1)))));
            rig.simulation.run(1_000);
            assertThat(rig.sent(Want.class)).hasSize(1);
            rig.simulation.run(2_000);
            assertThat(rig.sent(Want.class)).hasSize(2);
            assertThat(rig.gossip.receive(rig.others.get(1), id(1))).isTrue();
            rig.simulation.run(MINUTE_MS);
            assertThat(rig.sent(Want.class)).hasSize(2);
            rig.gossip.drop(id(1));
            assertThat(rig.gossip.receive(rig.others.get(2), id(1))).isFalse();
            rig.gossip.spread(id(1), new Ping(1), null);
            rig.simulation.run(MINUTE_MS);
            assertThat(rig.sent(Ping.class)).isEmpty();
        });
    }

    @Test
    void newPeerIsNotifiedOfRecentMessages() {
        withPeers(1, rig -> {
            rig.gossip.markSent(id(1), new Ping(1));
            rig.gossip.join(new Contact(rig.others.get(0), "", 0));
            rig.simulation.run(500);
            assertThat(rig.sent(Have.class)).containsExactly(new Have(List.of(id(1))));
            // Messages can be lost, so a peer may repeat its request, but only a limited number of times.
            for (int i = 0; i < 10; i++) {
                rig.gossip.onMessage(rig.others.get(0), new Want(List.of(id(1), id(2))));
            }
            rig.simulation.run(500);
            assertThat(rig.sent(Ping.class)).hasSize(3);
        });
    }

    @Test
    void gossipStateIsBounded() {
        withPeers(2, rig -> {
            for (int i = 0; i < 10_000; i++) {
                rig.gossip.onMessage(rig.others.get(0), new Have(List.of(id(i))));
            }
            assertThat(rig.gossip.stateSize()).isEqualTo(2 + Gossip.MAX_FETCHES_PER_NEIGHBOUR);
            rig.simulation.run(MINUTE_MS);
            assertThat(rig.gossip.stateSize()).isEqualTo(2);
            LinkMessage content = new LinkMessage.WholeBlock(id(0), new byte[100_000]);
            for (int i = 0; i < 10_000; i++) {
                rig.gossip.spread(id(i), content, null);
            }
            long kept = (8L << 20) / 100_000; // A sixth of the peers' quarter of the budget.
            assertThat(rig.budget.usedBytes(Table.PEERS)).isEqualTo(kept * content.sizeBytes());
            assertThat(rig.gossip.stateSize()).isEqualTo((int) (2 + Gossip.MAX_SEEN + kept));
            rig.simulation.run(2 * Gossip.ITEM_TTL_MS);
            assertThat(rig.gossip.stateSize()).isEqualTo(2 + Gossip.MAX_SEEN);
            assertThat(rig.budget.usedBytes(Table.PEERS)).isZero();
        });
    }
}
