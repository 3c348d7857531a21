package io.otedama.p2p.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.otedama.chain.Hash256;
import io.otedama.chain.SeededRandom;
import io.otedama.p2p.link.Contact;
import io.otedama.p2p.link.PeerKey;
import io.otedama.p2p.link.TestMemory;
import io.otedama.p2p.sim.SimulatedPool;
import io.otedama.p2p.sim.Simulation;
import io.otedama.p2p.wire.GossipMessage;
import io.otedama.p2p.wire.GossipMessage.GossipRecord;
import io.otedama.p2p.wire.GossipMessage.Have;
import io.otedama.p2p.wire.LinkMessage;
import io.otedama.p2p.wire.SignedRecord;
import io.otedama.testkit.Tags;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Measures how far a message spreads among many pools that each have only a few links, with message loss and some
 * hostile pools.
 */
class GossipSpreadTest {
    private static final int POOLS = Integer.getInteger("sim.pools", 1_000);

    /** The number of peers that each pool dials. With incoming links, it has twice as many. */
    private static final int DIALLED = 20;

    private static final int MESSAGES = 5;
    private static final long PROPAGATION_MS = 20_000;
    private static final double MIN_REACH = 0.999;

    private enum Behaviour {
        HONEST,
        SILENT,
        /** Announces every ID that it sees, and made-up ones, but never delivers the content. */
        LIAR,
        /** Responds to every message with records that have invalid signatures. */
        RUBBISH
    }

    private static final class Site {
        private final SimulatedPool pool;
        private final Behaviour behaviour;
        private final Gossip gossip;
        private final List<Contact> links = new ArrayList<>();
        private final Map<Hash256, Long> arrivals = new HashMap<>();
        private final Set<Hash256> seenIds = new HashSet<>();

        private Site(SimulatedPool pool, Behaviour behaviour) {
            this.pool = pool;
            this.behaviour = behaviour;
            this.gossip = new Gossip(pool, TestMemory.standard());
            pool.start(this::receive);
        }

        private void link(Site other) {
            links.add(new Contact(other.pool.key(), "", 0));
            gossip.join(new Contact(other.pool.key(), "", 0));
        }

        private void receive(Contact from, LinkMessage message) {
            if (behaviour != Behaviour.HONEST) {
                misbehave(message);
            } else if (message instanceof GossipRecord news) {
                accept(from.key(), news);
            } else if (message instanceof GossipMessage other) {
                gossip.onMessage(from.key(), other);
            }
        }

        private void accept(PeerKey from, GossipRecord news) {
            Hash256 id = news.id();
            if (!gossip.receive(from, id)) {
                return;
            }
            if (news.record().hasValidSignature()) {
                arrivals.put(id, pool.nowMs());
                gossip.spread(id, news, from);
            } else {
                gossip.drop(id);
                gossip.leave(from); // A real pool would close the link.
            }
        }

        private void misbehave(LinkMessage message) {
            Hash256 id = message instanceof GossipRecord news
                    ? news.id()
                    : message instanceof Have have && !have.ids().isEmpty()
                            ? have.ids().get(0)
                            : null;
            if (behaviour == Behaviour.SILENT || id == null || !seenIds.add(id) || seenIds.size() > MESSAGES) {
                return;
            }
            LinkMessage response =
                    behaviour == Behaviour.LIAR ? new Have(List.of(id, randomHash(pool.random()))) : forged();
            links.forEach(link -> pool.send(link, response));
        }

        private GossipRecord forged() {
            ByteBuf bytes = Unpooled.copiedBuffer(
                    pool.sign(SignedRecord.SERVICE, randomHash(pool.random()).toBytes())
                            .toBytes());
            int last = bytes.writerIndex() - 1;
            bytes.setByte(last, bytes.getByte(last) ^ 1);
            return new GossipRecord(SignedRecord.read(bytes));
        }
    }

    private static Hash256 randomHash(RandomGenerator random) {
        byte[] bytes = new byte[Hash256.BYTES];
        random.nextBytes(bytes);
        return Hash256.ofInternal(bytes);
    }

    private static List<Site> sites(Simulation simulation, int hostilePercent) {
        List<Site> sites = new ArrayList<>();
        Behaviour[] hostile = {Behaviour.SILENT, Behaviour.LIAR, Behaviour.RUBBISH};
        for (int i = 0; i < POOLS; i++) {
            boolean honest = i * 100L >= (long) POOLS * hostilePercent;
            sites.add(new Site(simulation.pool(), honest ? Behaviour.HONEST : hostile[i % hostile.length]));
        }
        for (Site site : sites) {
            for (int i = 0; i < DIALLED; i++) {
                Site other = sites.get(simulation.random().nextInt(POOLS));
                if (other != site) {
                    site.link(other);
                    other.link(site);
                }
            }
        }
        return sites;
    }

    static Stream<Arguments> worlds() {
        Stream<Arguments> all = Stream.of(arguments(20, 30), arguments(20, 10), arguments(20, 0));
        return all.limit(SeededRandom.rounds(1, 3));
    }

    @ParameterizedTest(name = "{0} % lost, {1} % hostile")
    @Tag(Tags.SLOW)
    @MethodSource("worlds")
    void gossipReachesNearlyAllHonestPools(int lostPercent, int hostilePercent) {
        Simulation.of(simulation -> {
            simulation.loss(lostPercent / 100.0);
            List<Site> sites = sites(simulation, hostilePercent);
            List<Site> honest = sites.stream()
                    .filter(site -> site.behaviour == Behaviour.HONEST)
                    .toList();
            List<Long> delays = new ArrayList<>();
            for (int i = 0; i < MESSAGES; i++) {
                Site source = honest.get(simulation.random().nextInt(honest.size()));
                GossipRecord news = new GossipRecord(source.pool.sign(
                        SignedRecord.SERVICE, randomHash(simulation.random()).toBytes()));
                long startMs = simulation.nowMs();
                source.arrivals.put(news.id(), startMs);
                source.gossip.spread(news.id(), news, null);
                simulation.run(PROPAGATION_MS);
                honest.forEach(site -> {
                    Long at = site.arrivals.get(news.id());
                    if (at != null) {
                        delays.add(at - startMs);
                    }
                });
            }
            delays.sort(Long::compare);
            double reached = (double) delays.size() / honest.size() / MESSAGES;
            System.out.printf(
                    Locale.ROOT,
                    "gossip: %d pools, %d %% lost, %d %% hostile: %.3f %% reached, half in %d ms, 99 %% in %d ms, %d"
                            + " messages a pool%n",
                    POOLS,
                    lostPercent,
                    hostilePercent,
                    100 * reached,
                    delays.get(delays.size() / 2),
                    delays.get(delays.size() * 99 / 100),
                    simulation.messages() / POOLS / MESSAGES);
            assertThat(reached).isGreaterThanOrEqualTo(MIN_REACH);
            assertThat(honest).allMatch(site -> site.gossip.stateSize() < 4 * DIALLED + 2 * POOLS);
        });
    }
}
