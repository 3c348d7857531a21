package io.otedama.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.internal.Quota;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class BanTableTest {
    private static final long MINUTE = 60_000;
    private static final long DAY = 24 * 60 * MINUTE;
    private static final Source SOURCE = new Source(false, 0xcb007107L);

    private static BanTable banTable(int max) {
        return new BanTable(GuardConfig.builder().maxBans(max).build(), Quota.unlimited());
    }

    @Test
    void banDurationDoublesUpToMaximum() {
        BanTable table = banTable(16);
        long now = 0;
        long[] minutes = new long[11];
        for (int i = 0; i < minutes.length; i++) {
            BanRecord ban = table.banAutomatically(SOURCE, null, "test", now);
            minutes[i] = (ban.untilMillis() - now) / MINUTE;
            assertThat(ban.times()).isEqualTo(i + 1);
            now = ban.untilMillis();
        }
        assertThat(minutes).containsExactly(5, 10, 20, 40, 80, 160, 320, 640, 1_280, 1_440, 1_440);
    }

    @Test
    void banIsActiveUntilItsLastMillisecond() {
        BanTable table = banTable(16);
        BanRecord ban = table.banAutomatically(SOURCE, null, "test", 1_000);
        byte[] bytes = ban.subject().network().firstAddress();
        assertThat(table.findActive(bytes, SOURCE, ban.untilMillis() - 1)).isEqualTo(ban);
        assertThat(table.findActive(bytes, SOURCE, ban.untilMillis())).isNull();
        assertThat(table.findActive(SOURCE, "alice", 1_000)).isNull();
    }

    @Test
    void banCountDecaysByOnePerDay() {
        BanTable table = banTable(16);
        BanRecord first = table.banAutomatically(SOURCE, null, "test", 0);
        BanRecord second = table.banAutomatically(SOURCE, null, "test", first.untilMillis());
        BanRecord afterADay = table.banAutomatically(SOURCE, null, "test", second.untilMillis() + DAY);
        assertThat(afterADay.times()).isEqualTo(2);
        BanRecord afterAWeek = table.banAutomatically(SOURCE, null, "test", afterADay.untilMillis() + 7 * DAY);
        assertThat(afterAWeek.times()).isEqualTo(1);
    }

    @Test
    void noSecondBanWhileOneIsActive() {
        BanTable table = banTable(16);
        BanRecord first = table.banAutomatically(SOURCE, null, "one", 0);
        assertThat(table.banAutomatically(SOURCE, null, "two", 1)).isSameAs(first);
    }

    @Test
    void fullTableEvictsBansThatExpireFirst() {
        BanTable table = banTable(32);
        for (int i = 0; i < 32; i++) {
            table.banAutomatically(new Source(false, i), null, "test", i);
        }
        assertThat(table.all()).hasSize(32);
        table.banAutomatically(new Source(false, 99), null, "test", 40);
        assertThat(table.all()).hasSize(32);
        assertThat(table.find(Subject.parse("0.0.0.0"))).isNull();
        assertThat(table.find(Subject.parse("0.0.0.1"))).isNotNull();
        assertThat(table.find(Subject.parse("0.0.0.99"))).isNotNull();
    }

    @Test
    void numberOfBannedNetworksIsLimited() {
        BanTable table = banTable(16);
        for (int i = 0; i < GuardConfig.MAX_NETWORKS; i++) {
            table.banManually(new Subject(network(i), null), Duration.ofHours(1), "test", 0);
        }
        assertThatThrownBy(() -> table.banManually(new Subject(network(2_000), null), Duration.ofHours(1), "test", 0))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("1000 networks");
        table.banManually(new Subject(network(5), null), Duration.ofHours(2), "again", 0);
        table.banManually(new Subject(network(2_000), null), Duration.ofHours(1), "room", 3_600_001);
        assertThat(table.all()).hasSize(2);
    }

    private static AddressRange network(int i) {
        return AddressRange.parse("10." + (i >> 8) + "." + (i & 255) + ".0/24");
    }
}
