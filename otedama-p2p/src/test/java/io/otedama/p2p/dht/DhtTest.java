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

    private static SimulatedDht pools(Simulation simulation, int count) {
        SimulatedDht pools = new SimulatedDht(simulation);
        for (int i = 0; i < count; i++) {
            pools.join();
        }
        simulation.run(MINUTE_MS);
        return pools;
    }

    private static LookupResult find(
            Simulation simulation, SimulatedDht pools, SimulatedPool requester, SimulatedPool target) {
        List<LookupResult> results = new ArrayList<>();
        pools.of(requester).find(target.key(), results::add);
        assertThat(simulation.runUntil(() -> !results.isEmpty(), 10 * MINUTE_MS))
                .isTrue();
        return results.get(0);
    }

    @Test
    void movedPoolIsFoundAtItsNewAddress() {
        Simulation.of(simulation -> {
            SimulatedDht pools = pools(simulation, 20);
            SimulatedPool moving = pools.running().get(7);
            Contact old = moving.contact();
            moving.move();
            pools.of(moving).onOpen(pools.running().get(3).contact());
            simulation.run(MINUTE_MS);
            LookupResult result = find(simulation, pools, pools.running().get(15), moving);
            assertThat(result.contact()).isEqualTo(moving.contact()).isNotEqualTo(old);
        });
    }

    @Test
    void addressObservedByDisconnectedPeersDoesNotPinOldAddress() {
        Simulation.of(simulation -> {
            SimulatedDht pools = pools(simulation, 20);
            SimulatedPool moving = pools.running().get(7);
            Dht table = pools.of(moving);
            List<Contact> members = pools.running().subList(8, 14).stream()
                    .map(SimulatedPool::contact)
                    .toList();
            members.forEach(table::onOpen);
            simulation.run(MINUTE_MS);
            moving.move();
            members.forEach(member -> table.onClosed(member.key()));
            table.onOpen(members.get(0)); // The other pools only dial out, and do not know the new address.
            simulation.run(MINUTE_MS);
            LookupResult result = find(simulation, pools, pools.running().get(15), moving);
            assertThat(result.contact()).isEqualTo(moving.contact());
        });
    }

    @Test
    void stoppedPoolIsNotFound() {
        Simulation.of(simulation -> {
            SimulatedDht pools = pools(simulation, 20);
            SimulatedPool stopped = pools.running().get(7);
            pools.stop(stopped);
            assertThat(find(simulation, pools, pools.randomPool(), stopped).contact())
                    .isNull();
        });
    }

    @Test
    void poolsFindEachOtherAfterPartitionHeals() {
        Simulation.of(simulation -> {
            SimulatedDht pools = pools(simulation, 20);
            SimulatedPool here = pools.running().get(2);
            SimulatedPool there = pools.running().get(3);
            simulation.partition(pool -> pools.running().indexOf(pool) % 2);
            simulation.run(5 * 60 * MINUTE_MS);
            assertThat(find(simulation, pools, here, there).contact()).isNull();
            simulation.partition(pool -> 0);
            assertThat(find(simulation, pools, here, there).contact()).isEqualTo(there.contact());
        });
    }

    /** After two days all records have expired, but they are still worth trying. */
    @Test
    void restartedPoolBootstrapsFromSavedAddresses() {
        Simulation.of(simulation -> {
            SimulatedDht pools = pools(simulation, 6);
            SimulatedPool restarting = pools.running().get(5);
            List<SignedRecord> savedRecords = pools.of(restarting).recordsToSave();
            pools.stop(restarting);
            simulation.run(48 * 60 * MINUTE_MS);
            pools.start(restarting, null, savedRecords);
            simulation.run(MINUTE_MS);
            SimulatedPool other = pools.running().get(1);
            assertThat(find(simulation, pools, restarting, other).contact()).isEqualTo(other.contact());
        });
    }

    /**
     * Returns the records that a pool passes on after another pool has sent it the given record, both in a request and
     * in a response.
     */
    private static List<SignedRecord> recordsPassedOnAfter(
            Simulation simulation, SimulatedPool announcer, SignedRecord announced) {
        SimulatedDht pools = new SimulatedDht(simulation);
        SimulatedPool pool = pools.join();
        announcer.start((from, message) -> {
            if (message instanceof Find find) {
                announcer.send(from, new Found(find.id(), from.host(), List.of(announced)));
            }
        });
        pools.of(pool).onOpen(announcer.contact());
        announcer.send(pool.contact(), new Find(1, Hash256.ZERO, announced));
        simulation.run(MINUTE_MS);
        List<SignedRecord> passedOn = new ArrayList<>();
        SimulatedPool requester = simulation.pool();
        requester.start((from, message) -> {
            if (message instanceof Found found) {
                passedOn.addAll(found.records());
            }
        });
        requester.send(pool.contact(), new Find(3, NodeId.of(announcer.key()).toHash(), null));
        assertThat(simulation.runUntil(() -> !passedOn.isEmpty(), MINUTE_MS)).isTrue();
        return passedOn;
    }

    private static SignedRecord address(SimulatedPool pool, String host, long expiresMs) {
        return AddressRecord.sign(pool, 1, expiresMs, host, SimulatedPool.PORT);
    }

    private interface RecordFactory {
        SignedRecord of(SimulatedPool announcer);
    }

    private static void assertPassedOn(RecordFactory factory, boolean expected) {
        Simulation.of(simulation -> {
            SimulatedPool announcer = simulation.pool();
            SignedRecord announced = factory.of(announcer);
            assertThat(recordsPassedOnAfter(simulation, announcer, announced).contains(announced))
                    .isEqualTo(expected);
        });
    }

    @Test
    void passesOnOnlyValidSelfSignedRecords() {
        long tomorrow = SimulatedDht.EPOCH_MS + AddressRecord.TTL_MS;
        assertPassedOn(announcer -> address(announcer, "20.0.0.1", tomorrow), true);
        assertPassedOn(announcer -> Records.withInvalidSignature(address(announcer, "20.0.0.1", tomorrow)), false);
        assertPassedOn(announcer -> address(announcer, "20.0.0.1", SimulatedDht.EPOCH_MS - 1), false);
        assertPassedOn(announcer -> address(announcer, "20.0.0.1", tomorrow + 2 * AddressRecord.TTL_MS), false);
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
    void doesNotPassOnPrivateAddresses(String host) {
        assertPassedOn(announcer -> address(announcer, host, SimulatedDht.EPOCH_MS + AddressRecord.TTL_MS), false);
    }

    @Test
    void routingTableLimitsEntriesPerSubnet() {
        Simulation.of(simulation -> {
            RoutingTable table = new RoutingTable(NodeId.of(simulation.pool().key()));
            for (int i = 1; i < 200; i++) {
                SimulatedPool pool = simulation.pool("20.0.0." + i);
                AddressRecord record = Objects.requireNonNull(AddressRecord.of(address(pool, "20.0.0." + i, 1)));
                table.onResponse(record, 0);
            }
            assertThat(table.nearest(NodeId.of(Hash256.ZERO), 1_000)).hasSize(RoutingTable.MAX_PER_SUBNET_IN_TABLE);
        });
    }

    @Test
    void nonListeningPoolCanQueryButIsNotAdvertised() {
        Simulation.of(simulation -> {
            SimulatedDht pools = pools(simulation, 5);
            SimulatedPool requester = simulation.pool();
            Dht dht = new Dht(requester, requester, () -> SimulatedDht.EPOCH_MS + simulation.nowMs(), 0, Set.of());
            requester.start((from, message) -> dht.onMessage(from, (LookupMessage) message));
            dht.start(List.of());
            dht.onOpen(pools.running().get(0).contact());
            simulation.run(MINUTE_MS);
            List<LookupResult> results = new ArrayList<>();
            dht.find(pools.running().get(4).key(), results::add);
            simulation.run(MINUTE_MS);
            assertThat(results)
                    .extracting(LookupResult::contact)
                    .containsExactly(pools.running().get(4).contact());
            assertThat(find(simulation, pools, pools.running().get(1), requester)
                            .contact())
                    .isNull();
        });
    }
}
