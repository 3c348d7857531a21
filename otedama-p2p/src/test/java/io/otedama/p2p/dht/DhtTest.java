package io.otedama.p2p.dht;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.p2p.dht.Dht.LookupResult;
import io.otedama.p2p.link.Contact;
import io.otedama.p2p.sim.SimulatedPool;
import io.otedama.p2p.sim.Simulation;
import io.otedama.p2p.wire.LookupMessage;
import io.otedama.p2p.wire.LookupMessage.Find;
import io.otedama.p2p.wire.LookupMessage.Found;
import io.otedama.p2p.wire.SignedRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DhtTest {
    private static final long MINUTE_MS = 60_000;

    private static Neighbours pools(Simulation world, int count) {
        Neighbours pools = new Neighbours(world);
        for (int i = 0; i < count; i++) {
            pools.join();
        }
        world.run(MINUTE_MS);
        return pools;
    }

    private static LookupResult find(Simulation world, Neighbours pools, SimulatedPool asker, SimulatedPool wanted) {
        List<LookupResult> findings = new ArrayList<>();
        pools.of(asker).find(wanted.key(), findings::add);
        assertThat(world.runUntil(() -> !findings.isEmpty(), 10 * MINUTE_MS)).isTrue();
        return findings.get(0);
    }

    @Test
    void aPoolThatHasMovedIsFoundAtItsNewAddress() {
        Simulation.of(world -> {
            Neighbours pools = pools(world, 20);
            SimulatedPool moves = pools.running().get(7);
            Contact old = moves.contact();
            moves.move();
            pools.of(moves).onOpen(pools.running().get(3).contact());
            world.run(MINUTE_MS);
            LookupResult finding = find(world, pools, pools.running().get(15), moves);
            assertThat(finding.contact()).isEqualTo(moves.contact()).isNotEqualTo(old);
        });
    }

    @Test
    void whatLostMembersSawDoesNotHoldAPoolAtItsOldAddress() {
        Simulation.of(world -> {
            Neighbours pools = pools(world, 20);
            SimulatedPool moves = pools.running().get(7);
            Dht table = pools.of(moves);
            List<Contact> members = pools.running().subList(8, 14).stream()
                    .map(SimulatedPool::contact)
                    .toList();
            members.forEach(table::onOpen);
            world.run(MINUTE_MS);
            moves.move();
            members.forEach(member -> table.onClosed(member.key()));
            table.onOpen(members.get(0)); // The other pools only dial out, and do not know the new address.
            world.run(MINUTE_MS);
            LookupResult finding = find(world, pools, pools.running().get(15), moves);
            assertThat(finding.contact()).isEqualTo(moves.contact());
        });
    }

    @Test
    void aPoolThatIsGoneIsNotFound() {
        Simulation.of(world -> {
            Neighbours pools = pools(world, 20);
            SimulatedPool gone = pools.running().get(7);
            pools.stop(gone);
            assertThat(find(world, pools, pools.any(), gone).contact()).isNull();
        });
    }

    @Test
    void theTwoSidesOfAPartitionFindEachOtherAfterwards() {
        Simulation.of(world -> {
            Neighbours pools = pools(world, 20);
            SimulatedPool here = pools.running().get(2);
            SimulatedPool there = pools.running().get(3);
            world.partition(pool -> pools.running().indexOf(pool) % 2);
            world.run(5 * 60 * MINUTE_MS);
            assertThat(find(world, pools, here, there).contact()).isNull();
            world.partition(pool -> 0);
            assertThat(find(world, pools, here, there).contact()).isEqualTo(there.contact());
        });
    }

    /** After two days all records have expired, but they are still worth trying. */
    @Test
    void aRestartFindsTheOthersWithoutItsMembers() {
        Simulation.of(world -> {
            Neighbours pools = pools(world, 6);
            SimulatedPool restarts = pools.running().get(5);
            List<SignedRecord> book = pools.of(restarts).recordsToSave();
            pools.stop(restarts);
            world.run(48 * 60 * MINUTE_MS);
            pools.start(restarts, null, book);
            world.run(MINUTE_MS);
            SimulatedPool other = pools.running().get(1);
            assertThat(find(world, pools, restarts, other).contact()).isEqualTo(other.contact());
        });
    }

    /**
     * Returns the records that a pool passes on after another pool has sent it the given record, both in a request and
     * in a response.
     */
    private static List<SignedRecord> namedAfter(Simulation world, SimulatedPool teller, SignedRecord told) {
        Neighbours pools = new Neighbours(world);
        SimulatedPool pool = pools.join();
        teller.start((from, message) -> {
            if (message instanceof Find find) {
                teller.send(from, new Found(find.id(), from.host(), List.of(told)));
            }
        });
        pools.of(pool).onOpen(teller.contact());
        teller.send(pool.contact(), new Find(1, Hash256.ZERO, told));
        world.run(MINUTE_MS);
        List<SignedRecord> named = new ArrayList<>();
        SimulatedPool asks = world.pool();
        asks.start((from, message) -> {
            if (message instanceof Found found) {
                named.addAll(found.records());
            }
        });
        asks.send(pool.contact(), new Find(3, NodeId.of(teller.key()).toHash(), null));
        assertThat(world.runUntil(() -> !named.isEmpty(), MINUTE_MS)).isTrue();
        return named;
    }

    private static SignedRecord address(SimulatedPool pool, String host, long expiresMs) {
        return AddressRecord.sign(pool, 1, expiresMs, host, SimulatedPool.PORT);
    }

    private interface Word {
        SignedRecord of(SimulatedPool teller);
    }

    private static void isPassedOn(Word word, boolean expected) {
        Simulation.of(world -> {
            SimulatedPool teller = world.pool();
            SignedRecord told = word.of(teller);
            assertThat(namedAfter(world, teller, told).contains(told)).isEqualTo(expected);
        });
    }

    @Test
    void onlyWhatAPoolHasSignedOfItselfIsPassedOn() {
        long tomorrow = Neighbours.EPOCH_MS + AddressRecord.TTL_MS;
        isPassedOn(teller -> address(teller, "20.0.0.1", tomorrow), true);
        isPassedOn(teller -> Records.withOtherSignature(address(teller, "20.0.0.1", tomorrow)), false);
        isPassedOn(teller -> address(teller, "20.0.0.1", Neighbours.EPOCH_MS - 1), false);
        isPassedOn(teller -> address(teller, "20.0.0.1", tomorrow + 2 * AddressRecord.TTL_MS), false);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.0.0.1",
                "192.168.1.1",
                "169.254.1.1",
                "224.0.0.1",
                "0.0.0.0",
                "::1",
                "::ffff:10.0.0.1",
                "fd00::1",
                "64:ff9b::a00:1",
                "pool.example"
            })
    void noPoolIsLedIntoItsOwnNetwork(String host) {
        isPassedOn(teller -> address(teller, host, Neighbours.EPOCH_MS + AddressRecord.TTL_MS), false);
    }

    @Test
    void aSubnetHasAShareOfTheTable() {
        Simulation.of(world -> {
            RoutingTable table = new RoutingTable(NodeId.of(world.pool().key()));
            for (int i = 1; i < 200; i++) {
                SimulatedPool pool = world.pool("20.0.0." + i);
                AddressRecord record = Objects.requireNonNull(AddressRecord.of(address(pool, "20.0.0." + i, 1)));
                table.onResponse(record, 0);
            }
            assertThat(table.nearest(NodeId.of(Hash256.ZERO), 1_000)).hasSize(RoutingTable.MAX_PER_SUBNET_IN_TABLE);
        });
    }

    @Test
    void aPoolThatListensNowhereAsksAndIsNotNamed() {
        Simulation.of(world -> {
            Neighbours pools = pools(world, 5);
            SimulatedPool asks = world.pool();
            Dht dht = new Dht(asks, asks, () -> Neighbours.EPOCH_MS + world.nowMs(), 0, Set.of());
            asks.start((from, message) -> dht.onMessage(from, (LookupMessage) message));
            dht.start(List.of());
            dht.onOpen(pools.running().get(0).contact());
            world.run(MINUTE_MS);
            List<LookupResult> findings = new ArrayList<>();
            dht.find(pools.running().get(4).key(), findings::add);
            world.run(MINUTE_MS);
            assertThat(findings)
                    .extracting(LookupResult::contact)
                    .containsExactly(pools.running().get(4).contact());
            assertThat(find(world, pools, pools.running().get(1), asks).contact())
                    .isNull();
        });
    }
}
