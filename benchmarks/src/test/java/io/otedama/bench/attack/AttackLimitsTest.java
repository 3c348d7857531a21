package io.otedama.bench.attack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.bench.attack.AttackRun.AttackBudget;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The limits that keep the harness from being used as a weapon. */
class AttackLimitsTest {
    @Test
    void rejectsValuesBeyondLimits() {
        assertThat(new AttackLimits(
                                AttackLimits.MAX_CONNECTIONS,
                                AttackLimits.MAX_CONNECTS_PER_SECOND,
                                AttackLimits.MAX_MESSAGES_PER_SECOND,
                                AttackLimits.MAX_BYTES_PER_SECOND)
                        .connections())
                .isEqualTo(AttackLimits.MAX_CONNECTIONS);
        assertThatThrownBy(() -> new AttackLimits(AttackLimits.MAX_CONNECTIONS + 1, 1, 1, 1))
                .hasMessageContaining("connections is 1 to 4096");
        assertThatThrownBy(() -> new AttackLimits(1, AttackLimits.MAX_CONNECTS_PER_SECOND + 1, 1, 1))
                .hasMessageContaining("connectsPerSecond");
        assertThatThrownBy(() -> new AttackLimits(1, 1, AttackLimits.MAX_MESSAGES_PER_SECOND + 1, 1))
                .hasMessageContaining("messagesPerSecond");
        assertThatThrownBy(() -> new AttackLimits(1, 1, 1, AttackLimits.MAX_BYTES_PER_SECOND + 1))
                .hasMessageContaining("bytesPerSecond");
        assertThatThrownBy(() -> new AttackLimits(0, 1, 1, 1)).hasMessageContaining("found 0");
    }

    @Test
    void onlyLoopbackCanBeAttacked() {
        InetSocketAddress local = new InetSocketAddress("127.0.0.1", 1);
        InetSocketAddress remote = new InetSocketAddress("192.0.2.1", 1);
        assertThat(new Victim(local, local, local, null).stratum()).isEqualTo(local);
        assertThatThrownBy(() -> new Victim(remote, null, null, null)).hasMessageContaining("not a loopback");
        assertThatThrownBy(() -> new Victim(local, remote, null, null)).hasMessageContaining("not a loopback");
        assertThatThrownBy(() -> new Victim(local, null, remote, null)).hasMessageContaining("not a loopback");
        assertThatThrownBy(() -> new Victim(InetSocketAddress.createUnresolved("pool.invalid", 1), null, null, null))
                .hasMessageContaining("not a loopback");
    }

    @Test
    void budgetCannotBeExceeded() {
        AttackBudget budget = new AttackBudget(new AttackLimits(1, 50, 50, 16_384), System.nanoTime());
        assertThat(budget.tryAcquireMessage(AttackConnection.MAX_MESSAGE_BYTES + 1))
                .isFalse();
        assertThat(budget.tryAcquireMessage(AttackConnection.MAX_MESSAGE_BYTES)).isTrue();
        assertThat(budget.tryAcquireMessage(AttackConnection.MAX_MESSAGE_BYTES))
                .as("a second later")
                .isFalse();
        assertThat(budget.tryAcquireConnect()).isTrue();
    }

    @Test
    void everyClientHasDistinctAddress() {
        Set<Object> all = new HashSet<>();
        for (int i = 0; i < 1_000; i++) {
            all.add(AttackAddresses.honest(i));
            all.add(AttackAddresses.attacker(0, i));
            all.add(AttackAddresses.attacker(1, i));
        }
        assertThat(all).hasSize(3_000);
        assertThat(AttackAddresses.attacker(190, 62_499).toString()).isEqualTo("/127.254.249.250:0");
    }
}
