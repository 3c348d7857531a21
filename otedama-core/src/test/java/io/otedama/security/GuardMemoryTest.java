package io.otedama.security;

import static io.otedama.security.GuardedNetwork.ip;
import static io.otedama.security.GuardedNetwork.numberedAddress;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.internal.Quota;
import io.otedama.memory.Lease;
import io.otedama.memory.MemoryBudget;
import io.otedama.memory.Table;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.testkit.VirtualClock;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The guard's tables stay within their part of the memory budget, and keep what protects the pool and its miners. */
class GuardMemoryTest {
    private static final int FLOOD = 3_000;
    private static final InetAddress FARM = ip("192.0.2.1");
    private static final InetAddress OFFENDER = ip("198.51.100.1");

    private final VirtualClock clock = new VirtualClock(1_700_000_000);
    private final MemoryBudget budget = new MemoryBudget(16L << 20, clock);
    private final Guard guard = newGuard();

    private Guard newGuard() {
        Lease lease = budget.lease(Table.GUARD);
        Quota quota = new Quota(budget.limitBytes(Table.GUARD), lease::resize, lease::force);
        GuardConfig config =
                GuardConfig.builder().points(Misbehaviour.OVERSIZED, 100).build();
        return new Guard(config, clock, new InMemoryMetrics(), event -> {}, quota);
    }

    /** Logs in from many subnets, and gets a ban for every address. */
    private void flood() {
        for (int i = 0; i < FLOOD; i++) {
            InetAddress from = numberedAddress(i << 8);
            GuardedConnection connection = guard.open(from);
            connection.worker("name" + i + "x".repeat(100));
            connection.close(clock.nanoTime());
            guard.onMisbehaviour(from, null, Misbehaviour.OVERSIZED);
            clock.advance(Duration.ofMillis(1));
        }
    }

    @Test
    void floodStaysWithinTheBudgetAndLocksNobodyOut() {
        flood();

        assertThat(budget.usedBytes(Table.GUARD))
                .isBetween(budget.limitBytes(Table.GUARD) * 3 / 4, budget.limitBytes(Table.GUARD));
        assertThat(guard.remembered()).isLessThan(FLOOD);
        assertThat(guard.isBanned(numberedAddress((FLOOD - 1) << 8))).isTrue();
        assertThat(guard.admit(FARM)).isEqualTo(GuardVerdict.ADMITTED);
        assertThat(guard.open(FARM).worker("alice.rig")).isNotNull();
    }

    @Test
    void openConnectionsAreNeitherChargedNorEvicted() {
        List<GuardedConnection> open = new ArrayList<>();
        for (int i = 0; i < FLOOD; i++) {
            open.add(guard.open(numberedAddress(i << 8)));
            open.get(i).worker("alice.rig");
        }
        assertThat(guard.remembered()).isEqualTo(3 * FLOOD);
        assertThat(budget.usedBytes(Table.GUARD)).isZero();

        open.forEach(connection -> connection.close(clock.nanoTime()));

        assertThat(guard.remembered()).isLessThan(FLOOD);
        assertThat(budget.usedBytes(Table.GUARD)).isBetween(1L, budget.limitBytes(Table.GUARD));
    }

    @Test
    void operatorsBanOutlastsAFloodAlsoAfterARestart() {
        Guard before = Guard.withDefaults(clock, new InMemoryMetrics());
        before.ban(OFFENDER.getHostAddress(), Duration.ofMinutes(1), "flood");
        guard.restore(before.records(10));
        guard.ban("198.51.100.2", Duration.ofMinutes(1), "flood");

        flood();

        assertThat(guard.isBanned(OFFENDER)).isTrue();
        assertThat(guard.isBanned(ip("198.51.100.2"))).isTrue();
    }

    @Test
    void addressThatHasJustMinedKeepsItsProtectionFromABan() {
        GuardedConnection miner = guard.open(FARM);
        miner.worker("alice.rig").onAccepted();
        miner.close(clock.nanoTime());

        flood();

        assertThat(guard.onMisbehaviour(FARM, null, Misbehaviour.OVERSIZED)).isEqualTo(GuardStep.DROP);
    }

    @Test
    void guardStillBansWhenOtherTablesHaveFilledTheBudget() {
        budget.lease(Table.NAMES).force(budget.limitBytes());

        flood();

        assertThat(budget.usedBytes(Table.GUARD)).isLessThan(budget.limitBytes(Table.GUARD) / 3);
        assertThat(guard.bans(FLOOD)).hasSizeGreaterThan(100);
    }
}
