package io.otedama.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.internal.Quota;
import io.otedama.metrics.RejectedLogin;
import io.otedama.testkit.Tags;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RejectedLoginsTest {
    private static final String FARM = "192.0.2.1";
    private static final String TYPO = "acmee.rig1";

    private final RejectedLogins logins = new RejectedLogins();
    private long now = 1_800_000_000_000L;

    private void reject(String user, int attempts, long gapMs) {
        for (int i = 0; i < attempts; i++) {
            now += gapMs;
            logins.onRejected(user, FARM, "unknown", now);
        }
    }

    private void guess(int names, IntFunction<String> address) {
        for (int i = 0; i < names; i++) {
            logins.onRejected("guess" + i, address.apply(i), "unknown", now);
        }
    }

    private List<String> listed() {
        return RejectedLogins.ranked(logins.list(now)).stream()
                .map(RejectedLogin::name)
                .toList();
    }

    @Test
    void onlyANameThatKeepsBeingRejectedIsListed() {
        reject("seldom", 5, RejectedLogins.LISTED_MS + 1);
        reject("burst", 30, 1_000);
        reject("twice", 2, 60_000);
        reject(TYPO, 3, 15_000);
        assertThat(logins.list(now))
                .containsExactly(new RejectedLogin(TYPO, "unknown", FARM, "", 3, now - 30_000, now, false));
    }

    @Test
    void aNameLeavesWhenItStopsAndIsTheSameAfterANight() {
        reject(TYPO, 3, 15_000);
        RejectedLogin.Id id = logins.list(now + RejectedLogins.LISTED_MS).get(0).id();
        assertThat(logins.list(now + RejectedLogins.LISTED_MS + 1)).isEmpty();
        reject(TYPO, 1, 12 * 3_600_000);
        assertThat(logins.list(now)).extracting(RejectedLogin::id).containsExactly(id);
    }

    @Test
    void guessesStayWithinTheQuotaAndDisplaceEachOther() {
        AtomicLong leased = new AtomicLong();
        int maxBytes = 256 * 1_024;
        logins.chargeTo(new Quota(maxBytes, bytes -> leased.getAndSet(bytes) >= 0, leased::set));
        reject(TYPO, 3, 15_000);

        guess(2_000, i -> "198.51.100.1");
        for (int i = 0; i < 2_000; i++) {
            logins.onAdmitted("acme.guess" + i, "198.51.100.1");
            logins.onMined("10." + (i >> 8) + "." + (i & 255) + ".1");
        }

        assertThat(leased.get()).isBetween(maxBytes * 9L / 10, (long) maxBytes);
        assertThat(listed()).containsExactly(TYPO);
    }

    @Test
    void aNameLeavesWhenItsMinerLogsIn() {
        reject(TYPO, 3, 15_000);
        logins.onAdmitted("acme.rig2", FARM);
        logins.onAdmitted("acme.rig1", "192.0.2.2");
        assertThat(listed()).containsExactly(TYPO);
        logins.onAdmitted("acme.rig1.password=secret", FARM);
        assertThat(listed()).isEmpty();
        reject(TYPO, 1, 0);
        assertThat(listed()).containsExactly(TYPO);
    }

    @Test
    void namesAreSafeToShow() {
        List.of("a.rig.password=secret", "b\r\n.k\u00fcche", "c".repeat(10_000), "")
                .forEach(user -> reject(user, 3, 15_000));
        assertThat(listed()).containsExactly("", "a.rig.password=***", "b??.k%C3%BCche", "c".repeat(256) + "...");
    }

    @Test
    @Tag(Tags.SLOW)
    void guessesFromTheSameAddressDisplaceEachOther() {
        reject(TYPO, 2, 15_000);
        guess(5 * RejectedLogins.MAX_ENTRIES, i -> FARM);
        reject(TYPO, 1, 15_000);
        assertThat(listed()).containsExactly(TYPO);
    }

    @Test
    void aMinerEntersATableFullOfPersistentGuessesAndIsShownEarly() {
        for (int round = 0; round < 6; round++) {
            guess(RejectedLogins.MAX_ENTRIES, i -> "203.0.113.7");
            now += 15_000;
            reject(TYPO, round / 3, 0);
        }
        assertThat(listed().size()).isBetween(RejectedLogins.MAX_ENTRIES / 2, RejectedLogins.MAX_ENTRIES);
        assertThat(listed().indexOf(TYPO)).isOne();
    }

    @Test
    @Tag(Tags.SLOW)
    void aKnownNetworkOutranksGuessesFromManyAddresses() {
        logins.onMined("192.0.2.99");
        for (int round = 0; round < 3; round++) {
            reject(TYPO, 1, 15_000);
            guess(2 * RejectedLogins.MAX_ENTRIES, i -> "2001:db8:" + Integer.toHexString(i) + "::1");
        }
        assertThat(listed()).first().isEqualTo(TYPO);
    }
}
