package io.otedama.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class BanBookTest {
    private static final long MINUTE = 60_000;
    private static final long DAY = 24 * 60 * MINUTE;
    private static final Source SOURCE = new Source(false, 0xcb007107L);

    private static BanTable book(int max) {
        return new BanTable(GuardConfig.builder().maxBans(max).build());
    }

    @Test
    void eachBanLastsTwiceAsLongUpToTheLongest() {
        BanTable book = book(16);
        long now = 0;
        long[] minutes = new long[11];
        for (int i = 0; i < minutes.length; i++) {
            BanRecord ban = book.banAutomatically(SOURCE, null, "test", now);
            minutes[i] = (ban.untilMillis() - now) / MINUTE;
            assertThat(ban.times()).isEqualTo(i + 1);
            now = ban.untilMillis();
        }
        assertThat(minutes).containsExactly(5, 10, 20, 40, 80, 160, 320, 640, 1_280, 1_440, 1_440);
    }

    @Test
    void aBanIsInForceUntilItsLastMillisecond() {
        BanTable book = book(16);
        BanRecord ban = book.banAutomatically(SOURCE, null, "test", 1_000);
        byte[] bytes = ban.subject().network().firstAddress();
        assertThat(book.findActive(bytes, SOURCE, ban.untilMillis() - 1)).isEqualTo(ban);
        assertThat(book.findActive(bytes, SOURCE, ban.untilMillis())).isNull();
        assertThat(book.findActive(SOURCE, "alice", 1_000)).isNull();
    }

    @Test
    void bansAreForgottenOneADay() {
        BanTable book = book(16);
        BanRecord first = book.banAutomatically(SOURCE, null, "test", 0);
        BanRecord second = book.banAutomatically(SOURCE, null, "test", first.untilMillis());
        BanRecord afterADay = book.banAutomatically(SOURCE, null, "test", second.untilMillis() + DAY);
        assertThat(afterADay.times()).isEqualTo(2);
        BanRecord afterAWeek = book.banAutomatically(SOURCE, null, "test", afterADay.untilMillis() + 7 * DAY);
        assertThat(afterAWeek.times()).isEqualTo(1);
    }

    @Test
    void asLongAsOneIsInForceThereIsNoSecond() {
        BanTable book = book(16);
        BanRecord first = book.banAutomatically(SOURCE, null, "one", 0);
        assertThat(book.banAutomatically(SOURCE, null, "two", 1)).isSameAs(first);
    }

    @Test
    void aFullBookForgetsWhatEndsFirst() {
        BanTable book = book(32);
        for (int i = 0; i < 32; i++) {
            book.banAutomatically(new Source(false, i), null, "test", i);
        }
        assertThat(book.all()).hasSize(32);
        book.banAutomatically(new Source(false, 99), null, "test", 40);
        assertThat(book.all()).hasSize(31);
        assertThat(book.find(Subject.parse("0.0.0.0"))).isNull();
        assertThat(book.find(Subject.parse("0.0.0.2"))).isNotNull();
        assertThat(book.find(Subject.parse("0.0.0.99"))).isNotNull();
    }

    @Test
    void networksAreBounded() {
        BanTable book = book(16);
        for (int i = 0; i < GuardConfig.MAX_NETWORKS; i++) {
            book.banManually(network(i), Duration.ofHours(1), "test", 0);
        }
        assertThatThrownBy(() -> book.banManually(network(2_000), Duration.ofHours(1), "test", 0))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("1000 networks");
        book.banManually(network(5), Duration.ofHours(2), "again", 0);
        book.banManually(network(2_000), Duration.ofHours(1), "room", 3_600_001);
        assertThat(book.all()).hasSize(2);
    }

    private static AddressRange network(int i) {
        return AddressRange.parse("10." + (i >> 8) + "." + (i & 255) + ".0/24");
    }
}
