package io.otedama.memory;

import static io.otedama.testkit.Issues.raised;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Work;
import io.otedama.health.HealthCode;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.spi.ComponentHealth;
import io.otedama.testkit.VirtualClock;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {
    private static final long MIB = 1 << 20;
    private static final long LIMIT = 16 * MIB;
    private static final long MINER = 8 * 1_024;
    private static final int CAPACITY = (int) (LIMIT / MINER);

    private final VirtualClock clock = new VirtualClock(1_700_000_000);
    private final MemoryBudget budget = new MemoryBudget(LIMIT, clock);
    private final InMemoryMetrics metrics = new InMemoryMetrics();
    private final BudgetStatus status = new BudgetStatus(budget, metrics);
    private boolean closesAtOnce = true;

    private final class Peer {
        private final @Nullable Client client;
        private boolean isTold;

        Peer(int address, long bytes) {
            clock.advance(Duration.ofMillis(1));
            client = budget.admit(address(address), bytes, this::onTold);
        }

        private void onTold() {
            isTold = true;
            if (closesAtOnce && client != null) {
                client.leave();
            }
        }

        Peer working(long hashes) {
            if (client != null) {
                client.onWork(new Work(0, hashes));
            }
            return this;
        }

        Lease lease() {
            return Objects.requireNonNull(client).lease();
        }

        boolean isOpen() {
            return client != null && !isTold;
        }
    }

    private static InetAddress address(int number) {
        try {
            return InetAddress.getByAddress(new byte[] {10, 0, (byte) (number >> 8), (byte) number});
        } catch (UnknownHostException e) {
            throw new AssertionError(e);
        }
    }

    private List<Peer> farm(int address, int miners, long hashes) {
        return IntStream.range(0, miners)
                .mapToObj(i -> new Peer(address, MINER).working(hashes))
                .toList();
    }

    private String healthCode() {
        ComponentHealth health = status.health();
        return health == null ? "" : health.code();
    }

    @Test
    void theDefaultFollowsFromTheHeap() {
        assertThat(MemoryBudget.defaultBytes(128 * MIB)).isEqualTo(32 * MIB);
        assertThat(MemoryBudget.defaultBytes(512 * MIB)).isEqualTo(192 * MIB);
        assertThat(MemoryBudget.defaultBytes(2_048 * MIB)).isEqualTo(1_344 * MIB);
    }

    @Test
    void aFloodFromOneAddressDisplacesOnlyItself() {
        Peer worker = new Peer(1, MINER).working(1);
        List<Peer> newcomers = farm(2, 50, 0);

        List<Peer> flood = farm(1, 10 * CAPACITY, 0);

        assertThat(budget.usedBytes()).isLessThanOrEqualTo(LIMIT);
        assertThat(worker.isOpen()).isTrue();
        assertThat(newcomers).allMatch(Peer::isOpen);
        assertThat(flood.get(0).isOpen()).isFalse();
        assertThat(new Peer(3, MINER).isOpen()).isTrue();
    }

    @Test
    void theLargestIdleClientIsClosedFirst() {
        Peer small = new Peer(1, MINER);
        Peer large = new Peer(1, 8 * MIB);

        List<Peer> others = farm(1, CAPACITY / 2, 0);

        assertThat(large.isOpen()).isFalse();
        assertThat(small.isOpen()).isTrue();
        assertThat(others).allMatch(Peer::isOpen);
    }

    @Test
    void aFloodFromManyAddressesClosesNoWorkingMiner() {
        List<Peer> miners = farm(1, CAPACITY * 3 / 4, 1);

        IntStream.range(0, 10 * CAPACITY).forEach(address -> new Peer(2 + address, MINER));

        assertThat(miners).allMatch(Peer::isOpen);
        assertThat(budget.usedBytes()).isLessThanOrEqualTo(LIMIT);
    }

    @Test
    void oneShareForEachConnectionNeitherDisplacesMinersNorLocksNewOnesOut() {
        List<Peer> asics = farm(1, 200, 1_000_000_000);
        Peer tiny = new Peer(2, MINER).working(1);

        farm(3, 10 * CAPACITY, 1_000);

        assertThat(asics).allMatch(Peer::isOpen);
        assertThat(tiny.isOpen()).isTrue();
        assertThat(farm(4, 20, 0)).allMatch(Peer::isOpen);
        assertThat(budget.usedBytes()).isLessThanOrEqualTo(LIMIT);
    }

    @Test
    void oneShareFromEachOfManyAddressesNeitherDisplacesBetterMinersNorLocksNewOnesOut() {
        List<Peer> farm = farm(1, 200, 10_000);
        Peer single = new Peer(2, MINER).working(10_000);

        IntStream.range(0, 3 * CAPACITY).forEach(address -> new Peer(10 + address, MINER).working(1_000));

        assertThat(single.lease().resize(MINER)).isTrue();
        assertThat(single.isOpen()).isTrue();
        assertThat(farm).allMatch(Peer::isOpen);
        assertThat(farm(3, 20, 0)).allMatch(Peer::isOpen);
    }

    @Test
    void oneAddressWithMostOfTheWorkNeitherDisplacesASmallMinerNorLocksNewOnesOut() {
        Peer tiny = new Peer(1, MINER).working(1);

        farm(2, 3 * CAPACITY, 1_000_000);

        assertThat(tiny.isOpen()).isTrue();
        assertThat(farm(3, 20, 0)).allMatch(Peer::isOpen);
    }

    @Test
    void aWorkingClientThatHoardsIsClosed() {
        List<Peer> miners = farm(1, 100, 1);
        Peer hoarder = new Peer(2, MINER).working(10);

        assertThat(hoarder.lease().resize(LIMIT - MIB)).isFalse();

        assertThat(hoarder.isOpen()).isFalse();
        assertThat(miners).allMatch(Peer::isOpen);
    }

    @Test
    void aLargeRequestIsRejectedWithoutClosingItsClientUnlessThatHasWorked() {
        farm(1, CAPACITY / 2, 0);
        Peer idle = new Peer(2, MINER);
        Peer worker = new Peer(3, MINER).working(1);

        assertThat(idle.lease().request(LIMIT / 2 - MIB)).isFalse();
        assertThat(worker.lease().request(LIMIT / 2 - MIB)).isTrue();

        assertThat(List.of(idle, worker)).allMatch(Peer::isOpen);
    }

    @Test
    void oldWorkProtectsNobody() {
        Peer former = new Peer(1, 2 * MINER).working(1_000_000_000);
        clock.advance(Duration.ofNanos(Client.RECENT_NS));

        farm(1, CAPACITY, 0);

        assertThat(former.isOpen()).isFalse();
    }

    @Test
    void workCountsHoweverLongAgoTheLastClientConnected() {
        Peer miner = new Peer(1, 2 * MINER);
        clock.advance(Duration.ofNanos(2 * Client.RECENT_NS));
        miner.working(1_000_000_000);

        farm(1, CAPACITY, 0);

        assertThat(miner.isOpen()).isTrue();
    }

    @Test
    void theLimitHoldsWhileChosenClientsAreSlowToCloseAndWorkingOnesStillGrow() {
        closesAtOnce = false;
        Lease workers = new Peer(1, MINER).working(1).lease();

        List<Peer> flood = farm(2, 2 * CAPACITY, 0);

        assertThat(flood.get(flood.size() - 1).isOpen()).isFalse();
        assertThat(workers.resize(MINER)).isTrue();
        assertThat(budget.usedBytes()).isLessThanOrEqualTo(LIMIT);
    }

    @Test
    void aTableGrowsToItsPartAtTheExpenseOfIdleClients() {
        farm(1, CAPACITY, 0);
        Lease names = budget.lease(Table.NAMES);

        assertThat(names.resize(8 * MIB)).isTrue();

        assertThat(budget.lease(Table.NAMES).resize(1)).isFalse();
        assertThat(budget.usedBytes()).isLessThanOrEqualTo(LIMIT);
    }

    @Test
    void tablesLeaveAQuarterToConnections() {
        assertThat(budget.lease(Table.NAMES).resize(8 * MIB)).isTrue();
        assertThat(budget.lease(Table.PEERS).resize(2 * MIB)).isTrue();
        assertThat(budget.lease(Table.IDLE_WORKERS).resize(2 * MIB)).isTrue();

        assertThat(budget.lease(Table.GUARD).resize(1)).isFalse();
    }

    @Test
    void storedNamesBeyondTheBudgetStillLetMinersIn() {
        budget.lease(Table.NAMES).force(2 * LIMIT);

        assertThat(farm(1, 100, 0)).allMatch(Peer::isOpen);
    }

    @Test
    void aTrustedLeaseIsGrantedAndDisplacesOnlyIdleClients() {
        List<Peer> miners = farm(1, CAPACITY / 2, 1);
        List<Peer> idle = farm(2, CAPACITY / 4, 0);

        assertThat(budget.trustedLease().resize(LIMIT)).isTrue();

        assertThat(miners).allMatch(Peer::isOpen);
        assertThat(idle.get(0).isOpen()).isFalse();
        assertThat(new Peer(3, MINER).isOpen()).isTrue();
    }

    @Test
    void bytesCountUntilTheirOwnerAndItsTasksAreDone() {
        Client client = Objects.requireNonNull(budget.admit(address(1), MINER, () -> {}));
        Lease lease = client.lease();
        List<Runnable> queue = new ArrayList<>();
        assertThat(lease.resize(10)).isTrue();
        assertThat(lease.offer(queue::add, () -> () -> {})).isTrue();
        assertThat(lease.offer(task -> false, () -> () -> {})).isFalse();

        client.leave();
        client.leave();
        lease.release();
        assertThat(budget.usedBytes()).isEqualTo(10);
        queue.get(0).run();

        assertThat(lease.resize(1)).isFalse();
        assertThat(budget.usedBytes()).isZero();
    }

    @Test
    void theReceiverOfATasksResultCanReleaseItsMemory() {
        Lease lease = budget.trustedLease();
        List<Runnable> queue = new ArrayList<>();
        List<Long> usedAfterRelease = new ArrayList<>();
        assertThat(lease.resize(10)).isTrue();
        Runnable receiveResult = () -> {
            lease.release();
            usedAfterRelease.add(budget.usedBytes());
        };

        assertThat(lease.offer(queue::add, () -> receiveResult)).isTrue();
        queue.get(0).run();

        assertThat(usedAfterRelease).containsExactly(0L);
    }

    @Test
    void healthWarnsBeforeAnyoneIsClosedAndNamesTheAddressAfterwards() {
        List<Peer> peers = new ArrayList<>(farm(7, CAPACITY * 3 / 4, 0));
        assertThat(healthCode()).isEmpty();

        peers.addAll(farm(7, CAPACITY / 8, 0));
        var nearlyFull = raised(HealthCode.MEMORY_NEARLY_FULL, status::health);
        assertThat(peers).allMatch(Peer::isOpen);

        peers.addAll(farm(7, CAPACITY / 8, 0));
        var full = raised(HealthCode.MEMORY_FULL, status::health);
        assertThat(Objects.requireNonNull(status.health()).detail()).contains("10.0.0.7");
        assertThat(metrics.snapshot().counters())
                .containsEntry(
                        "memory.closed",
                        peers.stream().filter(peer -> peer.isTold).count());

        peers.forEach(Peer::onTold);
        clock.advance(Duration.ofNanos(BudgetStatus.REPORT_NS + 1));
        full.assertEnded();
        nearlyFull.assertEnded();
        assertThat(healthCode()).isEmpty();
    }
}
