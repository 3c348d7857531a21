package io.otedama.security;

import static io.otedama.security.GuardedNetwork.numberedAddress;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.SeededRandom;
import io.otedama.internal.Quota;
import io.otedama.spi.PoolClock;
import io.otedama.testkit.Tags;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * RULE 21, memory bounds: a flood of addresses stays within the configured table sizes and does not evict known
 * offenders.
 */
class BoundedTableIT {
    private record WeightedEntry(int key, long weight) implements BoundedTable.Ranked {
        @Override
        public long priority(long nowNs, long nowMillis) {
            return weight;
        }

        @Override
        public int bytes() {
            return 0;
        }
    }

    @Test
    void evictsOneEntryOnlyWhenLimitIsExceeded() {
        List<WeightedEntry> evicted = new ArrayList<>();
        BoundedTable<Integer, WeightedEntry> table =
                new BoundedTable<>(100, Quota.unlimited(), PoolClock.system(), evicted::add);
        for (int i = 0; i < 100; i++) {
            table.getOrCreate(i, key -> new WeightedEntry(key, 7));
        }
        assertThat(table.size()).isEqualTo(100);
        assertThat(evicted).isEmpty();
        table.getOrCreate(100, key -> new WeightedEntry(key, 7));
        assertThat(table.size()).isEqualTo(100);
        assertThat(evicted).hasSize(1);
        assertThat(table.find(evicted.get(0).key())).isNull();
        assertThat(table.find(100)).isNotNull();
    }

    @Test
    void evictsLowestRankedEntry() {
        List<WeightedEntry> evicted = new ArrayList<>();
        BoundedTable<Integer, WeightedEntry> table =
                new BoundedTable<>(BoundedTable.SAMPLE, Quota.unlimited(), PoolClock.system(), evicted::add);
        for (int i = 0; i < BoundedTable.SAMPLE; i++) {
            table.getOrCreate(i, key -> new WeightedEntry(key, 1 + (key + 5) % BoundedTable.SAMPLE));
        }
        table.getOrCreate(50, key -> new WeightedEntry(key, 100));
        assertThat(evicted).containsExactly(new WeightedEntry(11, 1));
    }

    @Test
    void addressFloodStaysWithinLimitAndKeepsOffenders() {
        int max = 4_096;
        GuardedNetwork net = new GuardedNetwork(
                config -> config.maxAddresses(max).maxSubnets(max).maxBans(64));
        int bad = 100;
        for (int i = 0; i < bad; i++) {
            for (int j = 0; j < 15; j++) {
                net.guard.onMisbehaviour(numberedAddress(i), null, Misbehaviour.MALFORMED);
            }
        }
        for (int i = bad; i < SeededRandom.rounds(30_000, 1_000_000); i++) {
            net.guard.admit(numberedAddress(i));
        }
        assertThat(net.guard.remembered()).isLessThanOrEqualTo(2 * max);
        int remembered = 0;
        for (int i = 0; i < bad; i++) {
            remembered += net.guard
                            .standing(numberedAddress(i).getHostAddress())
                            .filter(standing -> standing.score() == -75)
                            .isPresent()
                    ? 1
                    : 0;
        }
        assertThat(remembered).isEqualTo(bad);
    }

    @Test
    @Tag(Tags.SLOW)
    void floodOfBannedAddressesStaysWithinLimit() {
        GuardedNetwork net = new GuardedNetwork(
                config -> config.maxAddresses(512).maxSubnets(512).maxBans(512).points(Misbehaviour.OVERSIZED, 100));
        for (int i = 0; i < 20_000; i++) {
            net.guard.onMisbehaviour(numberedAddress(i), null, Misbehaviour.OVERSIZED);
        }
        assertThat(net.guard.remembered()).isLessThanOrEqualTo(3 * 512);
        assertThat(net.guard.isBanned(numberedAddress(19_999))).isTrue();
    }

    @Test
    void automaticBansDoNotEvictTheOperators() {
        GuardedNetwork net = new GuardedNetwork(config -> config.maxBans(16).points(Misbehaviour.OVERSIZED, 100));
        net.guard.ban(numberedAddress(0).getHostAddress(), Duration.ofMinutes(1), "flood");
        for (int i = 1; i < 100; i++) {
            net.guard.onMisbehaviour(numberedAddress(i), null, Misbehaviour.OVERSIZED);
        }
        assertThat(net.guard.isBanned(numberedAddress(0))).isTrue();
    }

    @Test
    void evictedWorkersNoLongerCountForTheirAddress() {
        GuardedNetwork net = new GuardedNetwork(config -> config.maxWorkers(8));
        for (int i = 0; i < 1_000; i++) {
            GuardedConnection connection = net.guard.open(numberedAddress(1));
            connection.worker("name" + i);
            connection.close(0);
        }
        assertThat(net.guard.remembered()).isEqualTo(1 + 1 + 8);
    }
}
